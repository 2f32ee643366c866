<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>BusyKeysPanel</name>
    <message numerus="yes">
        <source>%1 wait(s) for #%2</source>
        <translation>
            <numerusform>%1 waits for #%2</numerusform>
            <numerusform>%1 wait for #%2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EventLane</name>
    <message numerus="yes">
        <source>and %n more at this moment</source>
        <translation>
            <numerusform>and %n more at this moment</numerusform>
            <numerusform>and %n more at this moment</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FailedActions</name>
    <message numerus="yes">
        <source>Run %1 failed job(s) again?</source>
        <translation>
            <numerusform>Run %1 failed job again?</numerusform>
            <numerusform>Run %1 failed jobs again?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) will run again.</source>
        <translation>
            <numerusform>%1 job will run again.</numerusform>
            <numerusform>%1 jobs will run again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Run %1 job(s) now?</source>
        <translation>
            <numerusform>Run %1 job now?</numerusform>
            <numerusform>Run %1 jobs now?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Revive %1 dead job(s)?</source>
        <translation>
            <numerusform>Revive %1 dead job?</numerusform>
            <numerusform>Revive %1 dead jobs?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discard %1 dead job(s)?</source>
        <translation>
            <numerusform>Discard %1 dead job?</numerusform>
            <numerusform>Discard %1 dead jobs?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) discarded.</source>
        <translation>
            <numerusform>%1 job discarded.</numerusform>
            <numerusform>%1 jobs discarded.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) due now.</source>
        <translation>
            <numerusform>%1 job due now.</numerusform>
            <numerusform>%1 jobs due now.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) revived.</source>
        <translation>
            <numerusform>%1 job revived.</numerusform>
            <numerusform>%1 jobs revived.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FailedHeading</name>
    <message numerus="yes">
        <source>%1 job(s) with this reason</source>
        <translation>
            <numerusform>%1 job with this reason</numerusform>
            <numerusform>%1 jobs with this reason</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s), the next one first</source>
        <translation>
            <numerusform>%1 job</numerusform>
            <numerusform>%1 jobs, the next one first</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s), most recent failure first</source>
        <translation>
            <numerusform>%1 job</numerusform>
            <numerusform>%1 jobs, most recent failure first</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FailedRow</name>
    <message numerus="yes">
        <source>%n attempt(s)</source>
        <translation>
            <numerusform>%n attempt</numerusform>
            <numerusform>%n attempts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>InboxView</name>
    <message numerus="yes">
        <source>Skip %1 unread message(s)?</source>
        <translation>
            <numerusform>Skip %1 unread message?</numerusform>
            <numerusform>Skip %1 unread messages?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MatchList</name>
    <message numerus="yes">
        <source>%1 message(s) with this id</source>
        <translation>
            <numerusform>%1 message with this id</numerusform>
            <numerusform>%1 messages with this id</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NameBrowser</name>
    <message numerus="yes">
        <source>%1 name(s)</source>
        <translation>
            <numerusform>%1 name</numerusform>
            <numerusform>%1 names</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 inbox(es)</source>
        <translation>
            <numerusform>%1 inbox</numerusform>
            <numerusform>%1 inboxes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 queue(s)</source>
        <translation>
            <numerusform>%1 queue</numerusform>
            <numerusform>%1 queues</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NoNames</name>
    <message numerus="yes">
        <source>%1 job(s) wait(s) under this name, but no worker has ever asked for them.</source>
        <translation>
            <numerusform>%1 job waits under this name, but no worker has ever asked for it.</numerusform>
            <numerusform>%1 jobs wait under this name, but no worker has ever asked for them.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>NodesPage</name>
    <message numerus="yes">
        <source>%n field(s) differ</source>
        <translation>
            <numerusform>%n field differs</numerusform>
            <numerusform>%n fields differ</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QueueHeader</name>
    <message numerus="yes">
        <source>Purge all %1 job(s) from this queue?</source>
        <translation>
            <numerusform>Purge %1 job from this queue?</numerusform>
            <numerusform>Purge all %1 jobs from this queue?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QueueView</name>
    <message numerus="yes">
        <source>%1 job(s) wait(s) under this name, but no worker has ever asked for them.</source>
        <translation>
            <numerusform>%1 job waits under this name, but no worker has ever asked for it.</numerusform>
            <numerusform>%1 jobs wait under this name, but no worker has ever asked for them.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QueuesPage</name>
    <message numerus="yes">
        <source>%1 job(s) will run again.</source>
        <translation>
            <numerusform>%1 job will run again.</numerusform>
            <numerusform>%1 jobs will run again.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) discarded.</source>
        <translation>
            <numerusform>%1 job discarded.</numerusform>
            <numerusform>%1 jobs discarded.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) revived.</source>
        <translation>
            <numerusform>%1 job revived.</numerusform>
            <numerusform>%1 jobs revived.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) due now.</source>
        <translation>
            <numerusform>%1 job due now.</numerusform>
            <numerusform>%1 jobs due now.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RuleLine</name>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicPanel</name>
    <message numerus="yes">
        <source>History: %1 value(s)</source>
        <translation>
            <numerusform>History: %1 value</numerusform>
            <numerusform>History: %1 values</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicRow</name>
    <message numerus="yes">
        <source>%1 topic(s)</source>
        <translation>
            <numerusform>%1 topic</numerusform>
            <numerusform>%1 topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicsPage</name>
    <message numerus="yes">
        <source>Delete %1 retained value(s)?</source>
        <translation>
            <numerusform>Delete %1 retained value?</numerusform>
            <numerusform>Delete %1 retained values?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 retained value(s) deleted.</source>
        <translation>
            <numerusform>%1 retained value deleted.</numerusform>
            <numerusform>%1 retained values deleted.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TopicsPanel</name>
    <message numerus="yes">
        <source>%1 topic(s)</source>
        <translation>
            <numerusform>%1 topic</numerusform>
            <numerusform>%1 topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>WorkersPanel</name>
    <message numerus="yes">
        <source>%1 job(s) for %2</source>
        <translation>
            <numerusform>%1 job for %2</numerusform>
            <numerusform>%1 jobs for %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::MessageBrowser</name>
    <message numerus="yes">
        <source>%n message(s) were removed by retention before they could be shown.</source>
        <translation>
            <numerusform>%n message was removed by retention before it could be shown.</numerusform>
            <numerusform>%n messages were removed by retention before they could be shown.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ScopeNodes</name>
    <message numerus="yes">
        <source>, %n fault(s) injected</source>
        <translation>
            <numerusform>, %n fault injected</numerusform>
            <numerusform>, %n faults injected</numerusform>
        </translation>
    </message>
</context>
</TS>
