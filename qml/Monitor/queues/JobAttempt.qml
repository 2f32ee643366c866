// SPDX-License-Identifier: GPL-3.0-or-later
//
// One attempt of a job: how it ended, who ran it, when and for how long, and why it failed.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    /// An element of a job's `history`. One that still runs has the outcome "leased", and no end.
    required property var attempt

    readonly property string reason: (root.attempt.reason ?? "").trim()
    readonly property string failure: QueueText.failure(root.reason)
    property bool unfolded: false

    /// Its state for StateLook, and its name.
    readonly property var outcome: ({
            done: ["done", qsTr("Done")],
            failed: ["failed", qsTr("Failed")],
            timed_out: ["failed", qsTr("Ran too long")],
            lease_ended: ["failed", qsTr("Lease ended")],
            postponed: ["delayed", qsTr("Postponed")],
            cancelled: ["cancelled", qsTr("Cancelled")],
            leased: ["leased", qsTr("Leased")]
        })[root.attempt.outcome] ?? ["", root.attempt.outcome ?? ""]

    Layout.fillWidth: true
    spacing: Theme.s1 / 2

    RowLayout {
        spacing: Theme.s2

        Label {
            kind: "strong"
            text: qsTr("Attempt %1").arg(Format.count(root.attempt.attempt ?? NaN))
        }
        StateTag {
            stateName: root.outcome[0]
            text: root.outcome[1]
        }
        Label {
            Layout.fillWidth: true
            horizontalAlignment: Text.AlignRight
            kind: "small"
            text: root.attempt.ended === undefined ? "" : Format.seconds(Math.max(0, root.attempt.ended - root.attempt.began))
        }
    }
    Label {
        Layout.fillWidth: true
        kind: "small"
        text: Format.dateTime(root.attempt.began ?? NaN) + (root.attempt.worker ? ", " + QueueText.isolated(root.attempt.worker) : "")
        wrapMode: Text.Wrap
    }
    Label {
        Layout.fillWidth: true
        horizontalAlignment: Text.AlignLeft // also for right-to-left text
        kind: "mono"
        text: root.failure
        visible: text !== "" && !root.unfolded
        wrapMode: Text.Wrap
    }
    ActionButton {
        kind: "quiet"
        text: qsTr("Show the whole reason")
        visible: root.failure !== root.reason && !root.unfolded

        onClicked: root.unfolded = true
    }
    TextBox {
        Layout.fillHeight: false
        Layout.fillWidth: true
        lines: Math.min(input.lineCount + 1, 12)
        name: qsTr("Reason")
        readOnly: true
        text: root.unfolded ? root.reason : ""
        visible: root.unfolded
    }
}
