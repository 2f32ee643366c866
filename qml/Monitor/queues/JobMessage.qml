// SPDX-License-Identifier: GPL-3.0-or-later
//
// The message of a job: its payload, its headers, and what it was sent with.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property Shell shell
    required property MessageDetail detail
    required property var job
    required property string queue

    readonly property var message: root.detail.message
    readonly property var headers: Object.entries(root.job.headers ?? {}).reduce((all, [name, texts]) => all.concat((typeof texts === "string" ? [texts] : Array.from(texts)).map(text => [name, text])), [])

    Layout.fillWidth: true
    spacing: Theme.s1

    Divider {
        Layout.bottomMargin: Theme.s2
    }
    Notice {
        severity: "warning"
        text: QueueText.line(root.detail.error, 500)
        visible: text !== ""
    }
    PayloadView {
        Layout.bottomMargin: Theme.s2
        Layout.fillWidth: true
        detail: root.detail
    }
    TextBox {
        Layout.bottomMargin: Theme.s2
        Layout.fillHeight: false
        Layout.fillWidth: true
        label: qsTr("Headers")
        lines: Math.min(8, input.lineCount + 1)
        readOnly: true
        text: root.headers.slice(0, 64).map(header => QueueText.line(header[0] + ": " + header[1], 500)).join("\n")
        visible: root.headers.length > 0
    }
    FactRow {
        label: qsTr("Queue")
        value: QueueText.line(root.queue)
    }
    FactRow {
        copyable: true
        label: qsTr("Id")
        mono: true
        value: root.message.msgId ?? ""
    }
    FactRow {
        label: qsTr("Sender")
        value: QueueText.line(root.message.sender ?? "")
    }
    FactRow {
        label: qsTr("Sent")
        value: Format.dateTime(root.message.receiveTs ?? NaN)
    }
    FactRow {
        label: qsTr("Priority")
        value: Format.count(root.job.priority ?? 0)
        visible: !!root.job.priority
    }
    FactRow {
        label: qsTr("Group")
        value: QueueText.line(root.job.group ?? "")
        visible: !!root.job.group
    }
    ActionButton {
        Layout.topMargin: Theme.s2
        iconName: "messages-square"
        text: qsTr("Show the message")

        onClicked: root.shell.select("message", {
            seq: root.job.seq
        })
    }
}
