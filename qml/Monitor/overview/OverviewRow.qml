// SPDX-License-Identifier: GPL-3.0-or-later
//
// A row of the overview that leads somewhere, by pointer, keyboard or screen reader. Its content is a RowLayout.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Ui

FocusScope {
    id: root

    property color paper: "transparent"
    /// False: the row only shows information, and leads nowhere.
    property bool leads: true
    default property alias content: row.data

    signal chosen

    Accessible.role: root.leads ? Accessible.Button : Accessible.StaticText
    activeFocusOnTab: root.leads
    implicitHeight: Math.max(Theme.row, row.implicitHeight + Theme.s3)

    Accessible.onPressAction: root.chosen()
    Keys.onEnterPressed: root.chosen()
    Keys.onReturnPressed: root.chosen()
    Keys.onSpacePressed: root.chosen()

    Rectangle {
        anchors.fill: parent
        color: hover.hovered ? Theme.hover : root.paper
        radius: Theme.radiusSmall
    }
    RowLayout {
        id: row

        anchors.left: parent.left
        anchors.leftMargin: Theme.s2
        anchors.right: parent.right
        anchors.rightMargin: Theme.s2
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.s2
    }
    FocusRing {
        gap: -Theme.line
        shown: root.activeFocus
    }
    HoverHandler {
        id: hover

        cursorShape: Qt.PointingHandCursor
        enabled: root.leads
    }
    TapHandler {
        enabled: root.leads

        onTapped: root.chosen()
    }
}
