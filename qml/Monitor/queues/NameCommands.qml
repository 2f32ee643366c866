// SPDX-License-Identifier: GPL-3.0-or-later
//
// The entries of the command palette for queues, inboxes and the ids of messages. The cluster searches them while the user types.
import QtQml
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

QtObject {
    id: root

    required property ClusterMonitor cluster
    required property Shell shell
    /// What was typed; "" asks for nothing.
    required property string query

    readonly property int most: 8
    readonly property NameList queues: NameList {
        active: root.searched !== "" && root.cluster.connected
        cluster: root.cluster
        search: root.searched
    }
    readonly property NameList inboxes: NameList {
        active: root.queues.active
        cluster: root.cluster
        inboxes: true
        search: root.searched
    }
    readonly property IdSearch byId: IdSearch {
        cluster: root.cluster
        wanted: root.queues.active ? root.searched : ""

        onAnswered: root.offer()
    }
    readonly property JobWords words: JobWords {
    }
    readonly property Timer pause: Timer {
        interval: 120

        onTriggered: root.searched = root.query
    }
    readonly property int answers: Number(root.queues.known) + Number(root.inboxes.known)
    property int answersBefore: 0
    property string searched: ""

    /// These commands replace those of the previous search.
    signal offered(var commands)

    function offer(): void {
        const messages = root.byId.messages.slice(0, root.most).map(message => root.showing(message));
        const given = {
            msgId: root.searched
        };
        if (root.byId.messages.length > root.most)
            messages.push({
                title: qsTr("List all messages with the id %1").arg(QueueText.line(root.searched)),
                iconName: "search",
                run: () => root.shell.goTo("messages", given)
            });
        root.offered(root.found(root.queues).concat(root.found(root.inboxes), messages));
    }

    /// A message that is a job of exactly one queue opens in the job drawer, any other in the message drawer.
    function showing(message: var): var {
        const jobs = root.words.jobsOf(message);
        return {
            title: QueueText.line(root.searched),
            hint: ["#" + Format.count(message.seq), Format.route(message.sender, message.recipient), root.words.summary(message)].filter(part => part !== "").join(", "),
            group: jobs.length === 1 ? qsTr("Job") : qsTr("Message"),
            iconName: "tag",
            run: () => root.shell.select(jobs.length === 1 ? "job" : "message", {
                    queue: jobs[0]?.queue,
                    seq: message.seq
                })
        };
    }

    /// Commands in the form of Commands.all(): the exact match, the worst of the other matches, and a link to the rest.
    function found(names: NameList): var {
        if (!names.known)
            return [];
        const exact = names.rowOf(root.searched);
        const rows = exact >= 0 ? [exact] : [];
        for (let row = 0; row < names.count && rows.length < root.most; ++row)
            if (row !== exact)
                rows.push(row);
        const commands = rows.map(row => root.opening(names.get(row)));
        if (names.count > root.most)
            commands.push(root.listing(names));
        return commands;
    }

    function opening(row: var): var {
        const entry = row.entry;
        const inbox = entry.lag !== undefined;
        return {
            title: QueueText.line(entry.name),
            hint: inbox ? qsTr("%1 unread").arg(Format.count(entry.lag)) : qsTr("%1 ready, %2 dead").arg(Format.count(entry.ready)).arg(Format.count(entry.dead)),
            group: inbox ? qsTr("Inbox") : qsTr("Queue"),
            iconName: inbox ? "inbox" : "layers",
            run: () => root.shell.goTo("queues", {
                    [inbox ? "inbox" : "queue"]: entry.name
                })
        };
    }

    function listing(names: NameList): var {
        const given = {
            show: names.inboxes ? "inboxes" : "worst",
            search: root.searched
        };
        return {
            title: (names.inboxes ? qsTr("List all %1 inboxes that match") : qsTr("List all %1 queues that match")).arg(Format.count(names.count)),
            hint: QueueText.line(root.searched),
            iconName: "search",
            run: () => root.shell.goTo("queues", given)
        };
    }

    onAnswersChanged: {
        if (root.answers > root.answersBefore)
            root.offer();
        root.answersBefore = root.answers;
    }
    onQueryChanged: {
        if (root.query === "" && root.searched !== "") {
            root.searched = "";
            root.offered([]);
        }
        root.pause.restart();
    }
}
