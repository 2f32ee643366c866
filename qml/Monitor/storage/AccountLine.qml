// SPDX-License-Identifier: GPL-3.0-or-later
//
// One account of the room: its size, how far back it reaches, and who holds its oldest message.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Ui

Column {
    id: root

    /// An element of `largest` in the answer of GET /cluster/room.
    required property var account

    readonly property string holder: {
        const name = Format.isolated(root.account.held_by?.name ?? "");
        const kind = root.account.held_by?.kind ?? "";
        switch (kind) {
        case "":
            return qsTr("needed by nobody");
        case "ordering":
            return qsTr("in the ordering window");
        case "bridge":
            return qsTr("held by the bridge %1").arg(name);
        case "queue":
            return qsTr("an open job of %1").arg(name);
        case "dead_job":
            return qsTr("a dead job of %1").arg(name);
        case "inbox":
            return qsTr("held by the inbox %1").arg(name);
        case "retained":
            return qsTr("a retained value");
        case "result":
            return qsTr("a job with a fresh result");
        case "unclaimed":
            return qsTr("waiting for a first consumer");
        default:
            return kind;
        }
    }

    topPadding: Theme.s2

    RowLayout {
        spacing: Theme.s2
        width: root.width

        Label {
            Layout.fillWidth: true
            elide: Text.ElideMiddle
            text: root.account.name ?? ""
        }
        Tag {
            severity: "warning"
            text: qsTr("refused")
            visible: root.account.refused === true
        }
        Label {
            kind: "figure"
            text: Format.bytes(root.account.bytes ?? NaN)
        }
    }
    Label {
        kind: "small"
        maximumLineCount: 3
        text: root.account.oldest ? qsTr("Oldest: %1, %2").arg(Format.dateTime(root.account.oldest)).arg(root.holder) : ""
        visible: text !== ""
        width: root.width
        wrapMode: Text.Wrap
    }
}
