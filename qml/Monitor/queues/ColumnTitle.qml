// SPDX-License-Identifier: GPL-3.0-or-later
//
// The title of a column. While it is enabled, a click sorts by it.
import QtQuick
import QtQuick.Templates as T
import Dsmsg.Ui

T.AbstractButton {
    id: root

    required property bool sorted

    Accessible.checked: root.sorted
    Accessible.name: root.enabled ? qsTr("Sort by %1").arg(root.text) : root.text
    Accessible.role: root.enabled ? Accessible.Button : Accessible.ColumnHeader
    focusPolicy: Qt.StrongFocus
    implicitHeight: Theme.control
    implicitWidth: implicitContentWidth

    Keys.onReturnPressed: root.clicked()

    background: Item {
        FocusRing {
            gap: 0
            shown: root.visualFocus
        }
    }
    contentItem: Row {
        spacing: 2

        Icon {
            anchors.verticalCenter: parent.verticalCenter
            color: Theme.text
            name: "chevron-down"
            size: Theme.iconSmall
            visible: root.sorted
        }
        Label {
            Accessible.ignored: true
            anchors.verticalCenter: parent.verticalCenter
            color: root.sorted || (root.hovered && root.enabled) ? Theme.text : Theme.textDim
            font: Theme.smallStrong
            text: root.text
        }
    }
}
