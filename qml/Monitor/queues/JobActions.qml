// SPDX-License-Identifier: GPL-3.0-or-later
//
// What can be done with one job in its state: run it now, later or again, cancel it, or send a changed copy.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property ClusterMonitor cluster
    required property Shell shell
    required property MessageDetail message
    required property string queue
    required property double seq
    /// A state of the API, or "failed".
    required property string jobState
    /// It waits for a predecessor that has ended without success.
    required property bool held
    /// By Celery, whose workers discard it.
    required property bool revoked
    /// The nodes run an earlier version, which can only revive a job.
    required property bool oldNodes

    readonly property bool dead: root.jobState === "dead"
    readonly property bool changeable: !root.oldNodes && /^(ready|delayed|blocked|dead)$/.test(root.jobState)
    readonly property double delay: amount.value * [60, 3600, 86400][unit.currentIndex]
    readonly property bool mayManage: root.cluster.identity.rights === "" || root.cluster.identity.mayManage(root.queue)
    readonly property var sent: root.message.message
    property bool timing: false
    /// The text to show when the change has succeeded.
    property string success: ""

    function prepare(what: string, success: string): void {
        root.success = success.arg(Format.count(root.seq));
        change.route = what === "revive" ? "reviveJobs" : "changeJob";
        const body = {
            seq: root.seq,
            "do": what
        };
        if (what === "reschedule")
            body.delay = root.delay;
        if (what === "cancel" && root.jobState === "leased")
            body.running = true;
        change.body = what === "revive" ? {
            seqs: [root.seq]
        } : body;
    }

    function run(): void {
        root.prepare(root.dead ? "revive" : "run", root.dead ? qsTr("Job #%1 is revived.") : root.held ? qsTr("Job #%1 is no longer held.") : qsTr("Job #%1 is due now."));
        change.run();
    }

    function askToRerun(): void {
        root.prepare("rerun", qsTr("Job #%1 runs again."));
        root.shell.confirmationWanted({
            title: qsTr("Run job #%1 again?").arg(Format.count(root.seq)),
            text: qsTr("A worker gets the job again, and its attempt count starts over."),
            action: qsTr("Run it again"),
            curl: change.curl,
            accept: () => change.run()
        });
    }

    function reschedule(): void {
        if (amount.error !== "")
            return;
        root.prepare("reschedule", qsTr("Job #%1 is rescheduled."));
        change.run();
    }

    function report(answer: var): void {
        const missed = answer.revived === 0;
        root.timing = false;
        root.shell.noticeWanted(missed ? qsTr("The job was no longer dead.") : root.success, missed ? "warning" : "good");
        root.shell.jobsChanged();
    }

    function cancel(wasDead: bool): void {
        if (wasDead && !root.dead)
            root.shell.noticeWanted(qsTr("The job was no longer dead."), "warning");
        else
            change.run();
    }

    function askToCancel(): void {
        const wasDead = root.dead;
        root.prepare("cancel", root.dead ? qsTr("Job #%1 is discarded.") : root.jobState === "leased" ? qsTr("The worker of job #%1 is told to stop.") : qsTr("Job #%1 is cancelled."));
        root.shell.confirmationWanted({
            title: (root.dead ? qsTr("Discard 1 dead job, #%1?") : qsTr("Cancel 1 job, #%1?")).arg(Format.count(root.seq)),
            text: root.sent.celery && !root.revoked && !root.dead && root.jobState !== "failed" ? qsTr("No worker will get this job, but Celery is not told: a task that has started keeps running, and any other task stays PENDING. To cancel the task in Celery too, use revoke().") : root.jobState === "leased" ? qsTr("The worker is told to stop. If the attempt succeeds anyway, the job is done.") : qsTr("No worker will get this job. Its message stays in the log and in the inbox."),
            action: root.dead ? qsTr("Discard for good") : qsTr("Cancel the job"),
            danger: true,
            curl: change.curl,
            accept: () => root.cancel(wasDead)
        });
    }

    Layout.fillHeight: false
    Layout.fillWidth: true
    spacing: Theme.s2

    ApiCall {
        id: change

        cluster: root.cluster
        subject: root.queue

        onAnswered: {
            if (change.ok)
                root.report(change.answer);
        }
    }
    Flow {
        Layout.fillWidth: true
        enabled: !change.busy
        spacing: Theme.s2

        ActionButton {
            iconName: root.dead ? "rotate-ccw" : "play"
            kind: root.held ? "plain" : "primary"
            text: root.dead ? qsTr("Revive") : root.held ? qsTr("Ignore failed predecessors") : qsTr("Run now")
            visible: root.mayManage && !root.revoked && (root.dead || root.held || root.jobState === "delayed")

            onClicked: root.run()
        }
        ActionButton {
            iconName: "rotate-ccw"
            kind: root.jobState === "failed" ? "primary" : "plain"
            text: qsTr("Run again…")
            visible: root.mayManage && /^(done|failed|cancelled|purged)$/.test(root.jobState)

            onClicked: root.askToRerun()
        }
        ActionButton {
            iconName: "clock"
            text: qsTr("Reschedule…")
            visible: root.mayManage && root.changeable

            onClicked: {
                root.timing = !root.timing;
                if (root.timing)
                    amount.focusInput();
            }
        }
        ActionButton {
            iconName: "trash-2"
            text: root.dead ? qsTr("Discard…") : qsTr("Cancel…")
            visible: root.mayManage && (root.changeable || root.jobState === "leased" || root.jobState === "failed")

            onClicked: root.askToCancel()
        }
        ActionButton {
            iconName: "pencil"
            text: qsTr("Edit and send again")
            tip: qsTr("Opens a copy as a draft. This job stays as it is.")
            visible: root.cluster.identity.sendRefusal === "" && root.message.loaded && !root.sent.isTask

            onClicked: root.shell.goTo("publish", root.message.draft)
        }
    }
    RowLayout {
        Layout.maximumWidth: Theme.drawer
        spacing: Theme.s2
        visible: root.timing && root.changeable

        NumberField {
            id: amount

            label: qsTr("Run it in")
            to: 100000
            value: 10

            onAccepted: root.reschedule()
        }
        Segmented {
            id: unit

            Layout.alignment: Qt.AlignBottom
            model: [qsTr("min"), qsTr("h"), qsTr("days")]
            name: qsTr("Time unit")
        }
        ActionButton {
            Layout.alignment: Qt.AlignBottom
            enabled: amount.error === "" && !change.busy
            text: qsTr("Set")

            onClicked: root.reschedule()
        }
    }
    Notice {
        severity: "critical"
        text: QueueText.line(change.error, 500)
    }
}
