// SPDX-License-Identifier: GPL-3.0-or-later
//
// A dead job: its identity, reason and time, and a button to revive it. A click on its box selects it; with Shift, all up to it.
import QtQuick
import Dsmsg.Monitor
import Dsmsg.Ui

TableRow {
    id: root

    required property double seq
    required property int attempts
    required property double time
    required property string line
    required property bool selected
    required property bool busy

    signal toggled
    signal extended
    signal revived

    Accessible.name: `${number.text}, ${reason.text}, ${when.text}`

    CheckRow {
        id: box

        Accessible.name: qsTr("Select %1").arg(number.text)
        checked: root.selected
        focusPolicy: Qt.NoFocus
        height: parent.height
        x: Theme.s4

        Accessible.onToggleAction: root.toggled()
    }
    MouseArea {
        height: parent.height
        width: number.x

        onClicked: mouse => mouse.modifiers & Qt.ShiftModifier ? root.extended() : root.toggled()
    }
    Label {
        id: number

        Accessible.ignored: true
        anchors.left: box.right
        anchors.leftMargin: Theme.s1
        height: parent.height
        kind: "figure"
        text: "#" + Format.count(root.seq)
        width: Math.max(implicitWidth + Theme.s2, 3.15 * Theme.control)
    }
    Label {
        id: reason

        Accessible.ignored: true
        anchors.left: number.right
        anchors.right: when.left
        anchors.rightMargin: Theme.s3
        height: parent.height
        horizontalAlignment: Text.AlignLeft // in every script
        text: root.line || qsTr("no reason was given")
    }
    Label {
        id: when

        Accessible.ignored: true
        anchors.right: revive.left
        anchors.rightMargin: Theme.s2
        height: parent.height
        kind: "small"
        text: qsTr("%n attempt(s)", "", root.attempts) + ", " + Format.dateTime(root.time)
    }
    IconButton {
        id: revive

        anchors.right: parent.right
        anchors.rightMargin: Theme.s2
        enabled: !root.busy
        focusPolicy: Qt.NoFocus
        iconName: "rotate-ccw"
        iconSize: Theme.iconSmall + 2
        text: qsTr("Revive %1").arg(number.text)

        onClicked: root.revived()
    }
}
