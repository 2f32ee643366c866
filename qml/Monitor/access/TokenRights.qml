// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the rights of a token. The user need not know their syntax.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Monitor
import Dsmsg.Ui

ColumnLayout {
    id: root

    /// ["observe", "send:orders"]
    readonly property var rights: administer.checked ? administer.rights : observe.rights.concat(send.rights, sendAs.rights, read.rights, consume.rights)

    /// Return was pressed.
    signal accepted

    function clear(): void {
        for (const row of [administer, observe, send, sendAs, read, consume])
            row.clear();
    }

    Layout.fillWidth: true
    spacing: Theme.s1

    Label {
        kind: "small"
        text: qsTr("It allows")
    }
    RightRow {
        id: administer

        act: "administer"
        named: false
        text: qsTr("everything, also to create tokens")
    }
    ColumnLayout {
        Layout.fillWidth: true
        enabled: !administer.checked
        spacing: Theme.s1

        RightRow {
            id: observe

            act: "observe"
            named: false
            text: qsTr("to see status and metrics, as this monitor does")
        }
        RightRow {
            id: send

            act: "send"
            text: qsTr("to send messages to")

            onAccepted: root.accepted()
        }
        RightRow {
            id: sendAs

            act: "as"
            text: qsTr("to send under the names")

            onAccepted: root.accepted()
        }
        RightRow {
            id: read

            act: "read"
            text: qsTr("to read messages to")

            onAccepted: root.accepted()
        }
        RightRow {
            id: consume

            act: "consume"
            text: qsTr("to work on the queues and inboxes of")

            onAccepted: root.accepted()
        }
    }
    Label {
        Layout.fillWidth: true
        kind: "faint"
        text: qsTr("Separate names by commas. orders* stands for all names that begin with orders.")
        wrapMode: Text.WordWrap
    }
}
