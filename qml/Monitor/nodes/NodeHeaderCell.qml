// SPDX-License-Identifier: GPL-3.0-or-later
//
// The head of a node's column: its name, its role, how well it is heard, and what can be done with it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import QtQuick.Templates as T
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

T.AbstractButton {
    id: root

    required property NodeState node
    required property NodeActions actions

    /// Whether the role fits beside the name, which has priority.
    readonly property bool namesRole: root.width > Theme.rail * 0.9

    signal chosen

    Accessible.description: root.node.problem
    Accessible.name: qsTr("%1, %2, %3").arg(root.node.name).arg(root.node.roleText).arg(root.node.linkText)
    Accessible.role: Accessible.ColumnHeader
    focusPolicy: Qt.TabFocus
    leftPadding: Theme.s3
    rightPadding: Theme.s1

    Keys.onReturnPressed: root.chosen()
    onClicked: root.chosen()

    background: Rectangle {
        color: root.hovered ? Theme.hover : "transparent"

        FocusRing {
            gap: -2 * Theme.focusLine
            shown: root.visualFocus
        }
    }
    contentItem: ColumnLayout {
        spacing: 0

        RowLayout {
            Layout.fillWidth: true
            spacing: Theme.s2

            Label {
                Accessible.ignored: true
                Layout.maximumWidth: root.availableWidth - Theme.control - (root.namesRole ? Theme.rail / 2 : 0)
                elide: Text.ElideMiddle
                kind: "title"
                text: root.node.name
            }
            StateTag {
                Accessible.ignored: true
                stateName: root.node.leads ? "leader" : root.node.role === NodeState.Candidate ? "candidate" : ""
                text: root.node.roleText
                visible: root.node.role !== NodeState.Unknown && root.namesRole
            }
            Item {
                Layout.fillWidth: true
            }
            IconButton {
                iconName: "ellipsis-vertical"
                iconSize: Theme.iconSmall + 2
                text: qsTr("Actions for %1").arg(root.node.name)

                onClicked: root.actions.openMenu(root.node, root)
            }
        }
        RowLayout {
            Layout.fillWidth: true
            Layout.bottomMargin: Theme.s1
            spacing: Theme.s1

            Icon {
                color: Theme.severity(root.node.linkSeverity)
                name: root.node.linkSeverity === "" ? "circle-dashed" : Theme.severityIcon(root.node.linkSeverity)
                size: Theme.iconSmall
            }
            Label {
                Accessible.ignored: true
                Layout.fillWidth: true
                kind: "small"
                text: root.node.freshness === NodeState.Fresh ? root.node.linkText : qsTr("%1, %2").arg(root.node.linkText).arg(root.node.ageText)
            }
        }
    }

    HoverTip {
        shown: root.hovered && root.node.problem !== ""
        text: root.node.problem
    }
}
