// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bridges to other engines, a line each; nothing in a cluster that has none.
pragma ComponentBehavior: Bound

import QtQuick
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property ClusterMonitor cluster
    required property Shell shell
    property bool active: true

    /// The bridge's rate, or why it is stuck.
    function stateOf(bridge: var): string {
        if (!bridge.works)
            return bridge.trouble ?? qsTr("silent: is dsmsg-bridge running?");
        const rate = bridge.per_minute < 600 ? qsTr("%1/min").arg(Format.count(bridge.per_minute)) : qsTr("%1/s").arg(Format.si(bridge.per_minute / 60));
        const progress = qsTr("%1 behind, %2").arg(Format.count(bridge.lag)).arg(rate);
        return bridge.set_aside > 0 ? qsTr("%1 set aside, %2").arg(Format.count(bridge.set_aside)).arg(progress) : progress;
    }

    curl: list.curl
    title: qsTr("Bridges")
    visible: rows.count > 0

    ApiCall {
        id: list

        cluster: root.cluster
        route: "listBridges"
        repeatMs: root.active ? 5000 : 0
    }
    AnswerRows {
        id: rows

        call: list
        key: "name"
        list: "bridges"
    }
    Rows {
        id: lines

        Repeater {
            model: rows

            OverviewRow {
                id: line

                required property var entry

                Accessible.name: fact.Accessible.name
                implicitHeight: Theme.row
                width: lines.width

                onChosen: root.shell.select("bridge", line.entry.name)

                FactRow {
                    id: fact

                    Accessible.ignored: true
                    label: (line.entry.direction === "out" ? qsTr("%1, to %2") : qsTr("%1, from %2")).arg(line.entry.name.slice(0, 40)).arg(line.entry.engine.slice(0, 20))
                    severity: !line.entry.works ? StateLook.severity("stuck") : line.entry.set_aside > 0 ? "warning" : ""
                    value: root.stateOf(line.entry).slice(0, 200)
                }
            }
        }
    }
}
