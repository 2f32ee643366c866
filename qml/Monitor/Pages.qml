// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of pages: their names, icons, keys and files, in the order of the rail. The keys count down the rail: ten with Ctrl, the others
// with Alt, because Shift turns a digit into another sign in each keyboard layout.
import QtQml

QtObject {
    id: root

    /// The names of the groups. The overview stands above them, without one.
    readonly property var groups: ["", "work", "cluster", "lab", "administration"]
    readonly property var groupTitles: ["", qsTr("Work"), qsTr("Cluster"), qsTr("Lab"), qsTr("Administration")]
    readonly property list<PageEntry> list: [
        PageEntry {
            name: "overview"
            about: qsTr("Is the cluster well, and is the work being done")
            title: qsTr("Overview")
            iconName: "layout-dashboard"
            keys: "Ctrl+1"
            file: "overview/OverviewPage.qml"
            group: ""
        },
        PageEntry {
            name: "queues"
            about: qsTr("Queues and inboxes, and what waits in them")
            title: qsTr("Queues")
            iconName: "inbox"
            keys: "Ctrl+2"
            file: "queues/QueuesPage.qml"
            group: "work"
        },
        PageEntry {
            name: "webhooks"
            about: qsTr("Hooks and endpoints: refusals, attempts, replay")
            title: qsTr("Webhooks")
            iconName: "webhook"
            keys: "Ctrl+3"
            file: "webhooks/WebhooksPage.qml"
            group: "work"
        },
        PageEntry {
            name: "messages"
            about: qsTr("Read, search and export the log")
            title: qsTr("Messages")
            iconName: "messages-square"
            keys: "Ctrl+4"
            file: "messages/MessagesPage.qml"
            group: "work"
        },
        PageEntry {
            name: "topics"
            about: qsTr("The last value of each topic, and the connected clients")
            title: qsTr("Topics")
            iconName: "radio"
            keys: "Ctrl+5"
            file: "topics/TopicsPage.qml"
            group: "work"
        },
        PageEntry {
            name: "publish"
            about: qsTr("Send, templates, import, load")
            title: qsTr("Publish")
            iconName: "send"
            keys: "Ctrl+6"
            file: "publish/PublishPage.qml"
            group: "work"
        },
        PageEntry {
            name: "nodes"
            about: qsTr("Every figure of every node")
            title: qsTr("Nodes")
            iconName: "server"
            keys: "Ctrl+7"
            file: "nodes/NodesPage.qml"
            group: "cluster"
        },
        PageEntry {
            name: "raft"
            about: qsTr("Leader, votes and logs, live and replayed")
            title: qsTr("Raft")
            iconName: "radar"
            keys: "Ctrl+8"
            file: "scope/RaftPage.qml"
            group: "cluster"
        },
        PageEntry {
            name: "timeline"
            about: qsTr("Throughput, latency, lag and clocks over time")
            title: qsTr("Timeline")
            iconName: "activity"
            keys: "Ctrl+9"
            file: "timeline/TimelinePage.qml"
            group: "cluster"
        },
        PageEntry {
            name: "clocks"
            about: qsTr("How well the clocks of the nodes agree")
            title: qsTr("Clocks")
            iconName: "clock"
            keys: "Ctrl+0"
            file: "clocks/ClocksPage.qml"
            group: "cluster"
        },
        PageEntry {
            name: "ordering"
            about: qsTr("Messages that wait for delivery")
            title: qsTr("Ordering")
            iconName: "list-ordered"
            keys: "Alt+1"
            file: "ordering/OrderingPage.qml"
            group: "cluster"
        },
        PageEntry {
            name: "faults"
            about: qsTr("Inject faults and check the result")
            title: qsTr("Faults")
            iconName: "zap"
            keys: "Alt+2"
            file: "faults/FaultsPage.qml"
            group: "lab"
        },
        PageEntry {
            name: "access"
            about: qsTr("Tokens, and what each of them allows")
            title: qsTr("Access")
            iconName: "shield-check"
            keys: "Alt+3"
            file: "access/AccessPage.qml"
        },
        PageEntry {
            name: "storage"
            about: qsTr("Retention, backup and disk space")
            title: qsTr("Storage")
            iconName: "hard-drive"
            keys: "Alt+4"
            file: "storage/StoragePage.qml"
        },
        PageEntry {
            name: "settings"
            about: qsTr("Look, behaviour, profiles")
            title: qsTr("Settings")
            iconName: "settings"
            keys: "Ctrl+,"
            file: "settings/SettingsPage.qml"
            needsCluster: false
        }
    ]

    function entriesOf(group: string): var {
        let entries = [];
        for (let row = 0; row < root.list.length; ++row)
            if (root.list[row].group === group)
                entries = [...entries, root.list[row]];
        return entries;
    }

    function entry(name: string): PageEntry {
        for (let row = 0; row < root.list.length; ++row)
            if (root.list[row].name === name)
                return root.list[row];
        return root.list[0];
    }
}
