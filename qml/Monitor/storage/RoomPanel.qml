// SPDX-License-Identifier: GPL-3.0-or-later
//
// The room of the cluster, and the accounts that take most of it.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    /// GET /cluster/room
    required property ApiCall call

    readonly property var answer: root.call.answer
    readonly property var largest: root.answer.largest ?? []
    readonly property string note: {
        if (root.call.status === 404)
            return qsTr("The room needs release 1.2 on every node.");
        if (!root.call.ok)
            return root.call.error;
        if (!root.answer.counted)
            return qsTr("The leader is still counting, so these figures are too low.");
        return root.answer.room ? "" : qsTr("This cluster has no room. To set one: dsmsg room SIZE");
    }

    iconName: "database"
    spacing: 0
    title: qsTr("Room")

    FactRow {
        label: qsTr("Used")
        tip: qsTr("When the room fills, the largest account loses its oldest messages that nobody needs.")
        value: root.answer.room ? qsTr("%1 of %2").arg(Format.bytes(root.answer.used)).arg(Format.bytes(root.answer.room)) : Format.bytes(root.answer.used ?? NaN)
        visible: root.call.ok
    }
    FactRow {
        label: qsTr("Refused accounts")
        severity: "warning"
        value: Format.count(root.answer.refused_accounts ?? NaN)
        visible: root.answer.refused_accounts > 0
    }
    Label {
        Layout.fillWidth: true
        kind: "small"
        text: root.note
        visible: root.note !== ""
        wrapMode: Text.Wrap
    }
    // No layout, for the reason given in DisksPanel.
    Column {
        id: rows

        Layout.fillWidth: true

        Repeater {
            model: root.largest.length

            delegate: AccountLine {
                required property int index

                account: root.largest[index] ?? ({})
                width: rows.width
            }
        }
    }
}
