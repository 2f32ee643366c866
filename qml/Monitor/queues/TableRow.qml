// SPDX-License-Identifier: GPL-3.0-or-later
//
// The background of a row in a TableList.
import QtQuick
import Dsmsg.Ui

Rectangle {
    id: root

    property bool current: false
    property bool clickable: true
    readonly property bool hovered: hover.hovered

    signal chosen

    Accessible.role: Accessible.ListItem
    Accessible.selected: root.current
    color: root.current ? Theme.accentSoft : root.hovered ? Theme.hover : "transparent"
    implicitHeight: Theme.control

    Accessible.onPressAction: root.chosen()

    HoverHandler {
        id: hover

        enabled: root.clickable
    }
    MouseArea {
        anchors.fill: parent
        enabled: root.clickable

        onClicked: root.chosen()
    }
}
