// SPDX-License-Identifier: GPL-3.0-or-later
//
// The hooks, with the counts of all nodes and the last refusal of each; nothing in a cluster that has none.
pragma ComponentBehavior: Bound

import QtQml
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property ClusterMonitor cluster
    property bool active: true

    readonly property int shownMax: 10
    readonly property var answer: list.answer
    readonly property int known: root.answer.hooks?.length ?? 0
    /// Those with the latest refusals come first.
    property var hooks: []

    function addUp() {
        const sums = new Map((root.answer.hooks ?? []).map(hook => [hook.name, {
                        name: hook.name,
                        from: hook.from,
                        stored: 0,
                        repeated: 0,
                        refused: 0,
                        storedAt: 0,
                        refusedAt: 0,
                        reason: ""
                    }]));
        for (let i = 0; i < counts.count; ++i) {
            for (const hook of (counts.objectAt(i) as ApiCall)?.answer.hooks ?? []) {
                const sum = sums.get(hook.name);
                if (!sum)
                    continue;
                for (const count of ["stored", "repeated", "refused"])
                    sum[count] += hook[count];
                sum.storedAt = Math.max(sum.storedAt, hook.last_stored ?? 0);
                if ((hook.last_refusal?.at ?? 0) > sum.refusedAt) {
                    sum.refusedAt = hook.last_refusal.at;
                    sum.reason = hook.last_refusal.reason;
                }
            }
        }
        root.hooks = Array.from(sums.values()).sort((a, b) => b.refusedAt - a.refusedAt || a.name.localeCompare(b.name)).slice(0, root.shownMax);
    }

    curl: list.curl
    title: qsTr("Hooks")
    visible: root.hooks.length > 0

    ApiCall {
        id: list

        cluster: root.cluster
        route: "listHooks"
        repeatMs: root.active ? 5000 : 0

        onAnswered: root.addUp()
    }
    Instantiator {
        id: counts

        model: root.known > 0 ? root.cluster.nodes : null

        delegate: ApiCall {
            required node

            cluster: root.cluster
            route: list.route
            repeatMs: list.repeatMs

            onAnswered: root.addUp()
        }
    }
    Rows {
        id: lines

        Layout.leftMargin: Theme.s2
        Layout.rightMargin: Theme.s2

        Repeater {
            model: root.hooks.length

            ColumnLayout {
                id: line

                required property int index
                readonly property var hook: root.hooks[line.index] ?? ({})

                spacing: 0
                width: lines.width

                FactRow {
                    label: qsTr("%1, from %2").arg(line.hook.name?.slice(0, 40) ?? "").arg(line.hook.from ?? "")
                    severity: line.hook.refusedAt > line.hook.storedAt ? "warning" : ""
                    value: qsTr("%1 stored, %2 repeated, %3 refused").arg(Format.count(line.hook.stored ?? NaN)).arg(Format.count(line.hook.repeated ?? NaN)).arg(Format.count(line.hook.refused ?? NaN))
                }
                Label {
                    Layout.fillWidth: true
                    kind: "dim"
                    text: qsTr("Last refusal at %1: %2").arg(Format.dateTime(line.hook.refusedAt ?? NaN)).arg(line.hook.reason?.slice(0, 400) ?? "")
                    visible: line.hook.refusedAt > 0
                    wrapMode: Text.Wrap
                }
            }
        }
    }
    Label {
        Layout.fillWidth: true
        Layout.leftMargin: Theme.s2
        kind: "dim"
        text: qsTr("dsmsg hook list shows all %1.").arg(Format.count(root.known))
        visible: root.known > root.shownMax
    }
}
