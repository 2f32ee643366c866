// SPDX-License-Identifier: GPL-3.0-or-later
//
// The clients of one node: their numbers by protocol, and the first that match a search.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property ClusterMonitor cluster
    required property NodeState node
    required property string search
    required property bool active

    readonly property var answer: call.answer
    readonly property var clients: root.answer.clients ?? []
    readonly property int leftOut: (root.answer.matching ?? 0) - root.clients.length

    spacing: 0

    ApiCall {
        id: call

        cluster: root.cluster
        node: root.node
        route: "listClients"
        query: ({
                search: root.search,
                limit: 20
            })
        repeatMs: root.active ? 2000 : 0
    }
    Label {
        Layout.fillWidth: true
        kind: "strong"
        text: root.answer.node_id ?? ""
    }
    Label {
        readonly property var counts: root.answer.counts

        Layout.fillWidth: true
        kind: "small"
        text: counts ? qsTr("MQTT: %1, WebSocket: %2, event streams: %3, HTTP: %4").arg(Format.count(counts.mqtt)).arg(Format.count(counts.websocket)).arg(Format.count(counts.events)).arg(Format.count(counts.http)) : call.error
        wrapMode: Text.Wrap
    }
    Rows {
        id: lines

        Repeater {
            model: root.clients.length

            FactRow {
                required property int index
                readonly property var client: root.clients[index] ?? ({})

                label: [client.client_id?.slice(0, 60), client.address].filter(Boolean).join(", ")
                value: [client.protocol, client.version, client.tls ? "TLS" : ""].filter(Boolean).join(" ")
                width: lines.width
            }
        }
    }
    Label {
        Layout.fillWidth: true
        kind: "dim"
        text: qsTr("Further clients: %1. A search finds them.").arg(Format.count(root.leftOut))
        visible: root.leftOut > 0
        wrapMode: Text.Wrap
    }
}
