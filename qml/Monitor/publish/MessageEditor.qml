// SPDX-License-Identifier: GPL-3.0-or-later
//
// The form of a message: from, to, payload, options folded away, and what comes of sending it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui
import Dsmsg.Monitor

Panel {
    id: root

    required property Session session
    required property Shell shell

    readonly property Publisher publisher: root.session.publisher
    readonly property MessageForm form: root.publisher.form
    readonly property bool inPayload: root.form.problemIn === MessageForm.Payload

    /// The form asks once before it sends an empty message.
    property bool emptyMeant: false

    function send(): void {
        const asks = root.form.text === "" && !root.emptyMeant;
        root.emptyMeant = asks;
        if (!asks)
            root.publisher.send(root.form);
    }

    function insert(text: string): void {
        payload.input.forceActiveFocus();
        payload.insert(text);
    }

    function focusPayload(): void {
        payload.input.forceActiveFocus();
    }

    curl: root.form.curl
    iconName: "send"
    title: qsTr("Message")

    actions: [
        Tag {
            iconName: "triangle-alert"
            severity: "warning"
            text: qsTr("acknowledged before majority")
            visible: root.session.cluster.acknowledgesBeforeMajority && root.form.ack !== MessageForm.Quorum && root.form.ack !== MessageForm.All
        },
        IconButton {
            iconName: "rotate-ccw"
            text: qsTr("Clear the form")

            onClicked: root.form.clear()
        }
    ]

    RowLayout {
        Layout.fillHeight: false
        Layout.fillWidth: true
        spacing: Theme.s2

        Field {
            id: sender

            Layout.preferredWidth: 1
            label: qsTr("From")
            placeholder: qsTr("unknown")
            text: root.form.sender

            onEdited: root.form.sender = sender.text
        }
        Icon {
            Layout.alignment: Qt.AlignBottom
            Layout.bottomMargin: (Theme.control - Theme.iconSmall) / 2
            color: Theme.textFaint
            name: "arrow-right"
            size: Theme.iconSmall
        }
        Field {
            id: recipient

            Layout.preferredWidth: 1
            label: qsTr("To")
            placeholder: qsTr("Recipient")
            text: root.form.recipient

            onEdited: root.form.recipient = recipient.text
        }
    }
    RowLayout {
        Layout.fillHeight: false
        Layout.fillWidth: true
        Layout.topMargin: Theme.s1
        spacing: Theme.s1

        Label {
            Layout.fillWidth: true
            kind: "small"
            text: qsTr("Payload")
        }
        IconButton {
            enabled: root.form.json && root.form.ok && !payload.cut
            iconName: "wand-sparkles"
            iconSize: Theme.iconSmall + 2
            text: qsTr("Indent the JSON")
            visible: root.form.json

            onClicked: root.form.text = root.form.prettyText()
        }
        VariableButton {
            enabled: !root.form.literal && !payload.cut
            form: root.form

            onChosen: text => root.insert(text)
        }
        Segmented {
            id: format

            implicitHeight: Theme.row
            model: [qsTr("Text"), qsTr("JSON")]
            name: qsTr("Kind of payload")

            onActivated: index => root.form.json = index === 1

            Binding {
                property: "currentIndex"
                target: format
                value: root.form.json ? 1 : 0
            }
        }
    }
    TextBox {
        id: payload

        Layout.fillHeight: false
        // A fixed height, or "Send" would move away from the pointer when its receipt appears.
        lines: 8
        name: qsTr("Payload")
        placeholder: root.form.json ? "{\"hello\": \"world\"}" : qsTr("Hello, number {{n}}")
        text: root.form.text

        onEdited: {
            root.form.text = payload.text;
            root.emptyMeant = false;
        }
    }
    RowLayout {
        Layout.fillHeight: false
        Layout.fillWidth: true
        spacing: Theme.s2

        Icon {
            color: root.form.ok ? Theme.good : Theme.critical
            name: root.form.ok ? "check" : "circle-alert"
            size: Theme.iconSmall
        }
        Label {
            Accessible.role: root.form.ok ? Accessible.StaticText : Accessible.AlertMessage
            Layout.fillWidth: true
            color: root.form.ok ? Theme.textFaint : Theme.critical
            font: root.form.ok && root.form.hasVariables ? Theme.mono : Theme.small
            kind: "faint"
            maximumLineCount: root.form.ok ? 1 : 3
            text: {
                if (!root.form.ok)
                    return root.form.problem;
                if (root.form.hasVariables)
                    return qsTr("Next: %1").arg(root.form.preview.replace(/\s*\n\s*/g, " "));
                if (root.form.literal)
                    return qsTr("Sent as it is, with variables off");
                if (root.form.contentType !== "")
                    return qsTr("Sent as %1").arg(root.form.contentType);
                return root.form.json ? qsTr("Valid JSON") : qsTr("Sent as a JSON string");
            }
            wrapMode: root.form.ok ? Text.NoWrap : Text.WordWrap
        }
        ActionButton {
            implicitHeight: Theme.row - Theme.s1
            kind: "quiet"
            text: qsTr("Go there")
            visible: root.inPayload && root.form.problemPosition >= 0 && root.form.problemPosition <= payload.input.length

            onClicked: {
                payload.input.forceActiveFocus();
                payload.input.cursorPosition = root.form.problemPosition;
            }
        }
        Label {
            elide: Text.ElideNone
            kind: "faint"
            font: Theme.smallFigure
            text: Format.bytes(root.form.previewBytes)
            visible: root.form.ok
        }
    }
    MessageOptions {
        Layout.fillHeight: false
        Layout.fillWidth: true
        form: root.form
    }
    RowLayout {
        Layout.fillHeight: false
        Layout.fillWidth: true
        spacing: Theme.s3

        ActionButton {
            Layout.fillWidth: true
            busy: root.form.receipt.state === Receipt.Sending
            enabled: root.publisher.canSend && root.form.ok
            iconName: "send"
            implicitHeight: Theme.control + Theme.s2
            kind: "primary"
            text: root.emptyMeant ? qsTr("Send it empty") : qsTr("Send")

            onClicked: root.send()
        }
        KeyHint {
            keys: qsTr("Ctrl+Enter")
        }
    }
    Notice {
        severity: "warning"
        text: root.emptyMeant ? qsTr("The message is empty. Send it anyway?") : root.publisher.situation
    }
    ReceiptCard {
        Layout.fillWidth: true
        cluster: root.session.cluster
        receipt: root.form.receipt
        shell: root.shell
        visible: root.form.receipt.state !== Receipt.None

        onCancelled: root.publisher.cancel()
        onRepeated: root.publisher.repeat(root.form)
    }
    Item {
        Layout.fillHeight: true
    }
}
