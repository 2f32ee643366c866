// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends the messages of a file: read and checked first, sent when the person has seen what is in it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property DraftImport draftImport
    required property Publisher publisher

    readonly property DraftImport file: root.draftImport
    readonly property bool busy: root.file.state === DraftImport.Reading || root.file.state === DraftImport.Sending

    spacing: Theme.s3

    FileChooser {
        id: dialog

        nameFilters: [qsTr("Messages (*.ndjson *.jsonl *.json *.csv *.tsv *.txt)"), qsTr("All files (*)")]
        title: qsTr("Import messages")

        onAccepted: root.file.read(dialog.selectedFile)
    }
    Rectangle {
        Layout.fillHeight: true
        Layout.fillWidth: true
        border.color: drop.containsDrag ? Theme.accent : Theme.border
        border.width: drop.containsDrag ? Theme.focusLine : Theme.line
        color: drop.containsDrag ? Theme.accentSoft : "transparent"
        radius: Theme.radius
        visible: root.file.state === DraftImport.Empty || root.file.state === DraftImport.Failed

        DropArea {
            id: drop

            anchors.fill: parent
            keys: ["text/uri-list"]

            onDropped: drop => {
                if (drop.hasUrls)
                    root.file.read(drop.urls[0]);
            }
        }
        EmptyState {
            actionIcon: "folder-open"
            actionText: qsTr("Choose a file")
            anchors.fill: parent
            iconName: root.file.state === DraftImport.Failed ? "circle-alert" : "file-up"
            severity: root.file.state === DraftImport.Failed ? "critical" : ""
            text: root.file.state === DraftImport.Failed ? root.file.error : qsTr("Drop a file here: NDJSON or a JSON list, with the fields of POST /send such as payload, recipient, key and headers; CSV with these as columns; or an export of the Messages page. You see its messages before any is sent.")
            title: root.file.state === DraftImport.Failed ? qsTr("%1 cannot be imported").arg(root.file.fileName) : qsTr("Import messages from a file")

            onAction: dialog.open()
        }
    }
    ColumnLayout {
        Layout.fillHeight: true
        Layout.fillWidth: true
        spacing: Theme.s3
        visible: root.file.state !== DraftImport.Empty && root.file.state !== DraftImport.Failed

        RowLayout {
            Layout.fillWidth: true
            spacing: Theme.s2

            Icon {
                color: Theme.textDim
                name: "file-text"
                size: Theme.icon
            }
            Label {
                Layout.fillWidth: true
                elide: Text.ElideMiddle
                kind: "strong"
                text: root.file.fileName
            }
            Tag {
                text: root.file.format
                visible: text !== ""
            }
            IconButton {
                enabled: !root.busy
                iconName: "x"
                iconSize: Theme.iconSmall
                text: qsTr("Close the file")

                onClicked: root.file.clear()
            }
        }
        ProgressLine {
            name: root.file.state === DraftImport.Reading ? qsTr("Reading") : qsTr("Sending")
            value: root.file.progress
            visible: root.busy
        }
        Label {
            Accessible.role: Accessible.AlertMessage
            Layout.fillWidth: true
            text: {
                switch (root.file.state) {
                case DraftImport.Reading:
                    return qsTr("Reading…");
                case DraftImport.Ready:
                    return root.file.badLines === 0 ? qsTr("%1 messages, all well formed.").arg(Format.count(root.file.messages)) : qsTr("%1 messages; %2 lines are skipped.").arg(Format.count(root.file.messages)).arg(Format.count(root.file.badLines));
                default:
                    return root.file.summary + ".";
                }
            }
            wrapMode: Text.WordWrap
        }
        Paragraph {
            kind: "small"
            text: root.file.notes
            visible: root.file.state === DraftImport.Ready && text !== ""
        }
        ImportList {
            Layout.fillHeight: true
            Layout.fillWidth: true
            problems: root.file.problems
            samples: root.file.samples
        }
        Notice {
            id: unaddressed

            severity: "warning"
            text: qsTr("%1 of %2 messages name no recipient, and will be refused. Add the recipient to the file.").arg(Format.count(root.file.unaddressed)).arg(Format.count(root.file.messages))
            visible: root.file.state === DraftImport.Ready && root.file.unaddressed > 0
        }
        RowLayout {
            Layout.fillWidth: true
            spacing: Theme.s2

            Paragraph {
                kind: "faint"
                text: qsTr("Messages without an id get an id derived from the file. A message whose id the cluster already has is not stored again.")
                visible: root.file.state === DraftImport.Ready
            }
            Item {
                Layout.fillWidth: true
                visible: root.file.state !== DraftImport.Ready
            }
            ActionButton {
                text: qsTr("Cancel")
                visible: root.busy

                onClicked: root.file.cancel()
            }
            ActionButton {
                Accessible.description: unaddressed.visible ? unaddressed.text : ""
                iconName: "send"
                enabled: root.publisher.canSend && root.file.messages > 0
                kind: "primary"
                text: qsTr("Send %1").arg(Format.count(root.file.messages))
                visible: root.file.state === DraftImport.Ready

                onClicked: root.file.send()
            }
            ActionButton {
                iconName: "file-up"
                text: qsTr("Another file")
                visible: root.file.state === DraftImport.Done

                onClicked: dialog.open()
            }
        }
    }
}
