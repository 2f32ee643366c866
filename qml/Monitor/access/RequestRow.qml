// SPDX-License-Identifier: GPL-3.0-or-later
//
// The last row of a form that makes one request: its curl line or its error, and the buttons.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

RowLayout {
    id: root

    required property ApiCall call
    required property string actionText
    property bool complete: true
    /// A warning that the request may have been carried out. The request has a secret then, and can only be repeated.
    property string doubt: ""

    signal accepted
    signal cancelled

    Layout.fillWidth: true
    spacing: Theme.s2

    // Only one of the next three items is visible at a time, so that the buttons do not move.
    CurlLine {
        id: line

        text: root.call.curl
        visible: root.doubt === "" && !problem.visible
    }
    Notice {
        id: problem

        severity: "critical"
        text: (root.call.error + " " + root.doubt).trim()
        visible: text !== "" && !root.call.busy
    }
    Item {
        Layout.fillWidth: true
        visible: !line.visible && !problem.visible
    }
    ActionButton {
        Layout.alignment: Qt.AlignTop
        enabled: root.doubt === ""
        text: qsTr("Cancel")

        onClicked: root.cancelled()
    }
    ActionButton {
        Layout.alignment: Qt.AlignTop
        busy: root.call.busy
        enabled: root.complete && !root.call.busy
        kind: "primary"
        text: root.doubt === "" || root.call.busy ? root.actionText : qsTr("Try again")

        onClicked: root.accepted()
    }
}
