// SPDX-License-Identifier: GPL-3.0-or-later
//
// What needs attention, the worst first. A click leads to the cause.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property Session session
    required property Shell shell

    function open(place: string, details: var): void {
        if (place === "node")
            root.shell.select("node", root.session.cluster.nodes.byId(details.name));
        else if (place === "bridge")
            root.shell.select("bridge", details.name);
        else if (place !== "")
            root.shell.goTo(place, details);
    }

    Accessible.name: qsTr("What needs attention")
    padding: Theme.s1
    visible: root.session.work.concerns.count > 0

    Rows {
        id: rows

        // A layout without any height gives its items no width, and rows without a width have no height.
        Layout.minimumHeight: Math.max(Theme.row, implicitHeight)

        Repeater {
            model: root.session.work.concerns

            OverviewRow {
                id: row

                required property string text
                required property string detail
                required property string severity
                required property string iconName
                required property string place
                required property var placeArguments

                Accessible.description: row.detail
                Accessible.name: row.text
                leads: row.place !== ""
                width: rows.width

                onChosen: root.open(row.place, row.placeArguments)

                Icon {
                    color: row.iconName === StateLook.icon("dead") ? StateLook.ink("dead") : Theme.severity(row.severity)
                    name: row.iconName
                    size: Theme.icon
                }
                ColumnLayout {
                    spacing: 0

                    Label {
                        Accessible.ignored: true
                        Layout.fillWidth: true
                        horizontalAlignment: Text.AlignLeft
                        kind: row.detail === "" ? "body" : "strong"
                        text: row.text
                        wrapMode: Text.Wrap
                    }
                    Label {
                        Accessible.ignored: true
                        Layout.fillWidth: true
                        horizontalAlignment: Text.AlignLeft
                        kind: "small"
                        maximumLineCount: row.leads ? 1 : 3
                        text: row.detail
                        visible: text !== ""
                        wrapMode: Text.Wrap
                    }
                }
                Icon {
                    color: Theme.textDim
                    name: "chevron-right"
                    size: Theme.iconSmall
                    visible: row.leads
                }
            }
        }
    }
}
