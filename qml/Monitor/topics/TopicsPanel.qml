// SPDX-License-Identifier: GPL-3.0-or-later
//
// The topics that match a filter: those with a retained message, and those of the newest messages.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property ClusterMonitor cluster
    property bool active: true

    readonly property bool reads: root.active && root.cluster.identity.readRefusal === ""
    readonly property bool settled: newest.status !== 0 || newest.error !== "" || !root.reads
    readonly property var kept: retained.answer
    readonly property var latest: newest.answer
    property string filter: "#"

    curl: retained.curl
    iconName: "git-branch"
    title: qsTr("Last values")

    onKeptChanged: tree.take(root.kept.messages ?? [], true)
    onLatestChanged: tree.take(root.latest.messages ?? [], false)

    TopicTree {
        id: tree
    }
    ApiCall {
        id: retained

        cluster: root.cluster
        route: "listRetained"
        query: ({
                filter: root.filter,
                limit: 1000
            })
        repeatMs: root.reads ? 10000 : 0
    }
    ApiCall {
        id: newest

        cluster: root.cluster
        route: "readMessages"
        query: ({
                filter: root.filter,
                before: String(2 ** 53),
                limit: 100
            })
        repeatMs: root.reads ? 1000 : 0
    }
    MissingRight {
        text: root.cluster.identity.readRefusal
    }
    SearchField {
        Layout.fillWidth: true
        error: newest.error
        maximumLength: 256
        placeholder: qsTr("Filter, such as home/+/lamp or home/#")

        onSearched: text => {
            root.filter = text || "#";
            tree.clear();
            retained.run();
            newest.run();
        }
    }
    TableList {
        id: list

        Accessible.name: qsTr("Topics")
        model: tree.rows.length
        visible: list.count > 0

        delegate: TopicRow {
            required property int index

            current: ListView.isCurrentItem && list.activeFocus
            entry: tree.rows[index] ?? ({})
            width: list.width

            onChosen: list.choose(index)
        }

        onChosen: row => tree.toggle(tree.rows[row].topic)
    }
    Label {
        Layout.fillHeight: list.count === 0
        Layout.fillWidth: true
        kind: "dim"
        text: list.count === 0 ? qsTr("No message matches. Topics appear here when something is published to them.") : tree.full || root.kept.next ? qsTr("There are more topics. A narrower filter shows them.") : retained.error
        verticalAlignment: Text.AlignTop
        visible: text !== ""
        wrapMode: Text.Wrap
    }
}
