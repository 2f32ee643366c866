// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages that share an id, to choose from: each with its id space, its sender and recipient, and its state as a job.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

TableList {
    id: root

    /// See IdSearch.
    required property var messages
    property real rowsMax: 4.5

    Accessible.name: qsTr("Messages with this id")
    Layout.fillHeight: false
    Layout.preferredHeight: Math.min(root.count, root.rowsMax) * Theme.control
    model: root.messages.length

    delegate: TableRow {
        id: row

        required property int index

        readonly property var message: root.messages[row.index] ?? ({})

        Accessible.name: `${number.text}, ${way.text}, ${space.text}, ${job.text}`
        current: ListView.isCurrentItem && root.activeFocus
        width: root.width

        onChosen: root.choose(row.index)

        RowLayout {
            anchors.fill: parent
            anchors.leftMargin: Theme.s3
            anchors.rightMargin: Theme.s3
            spacing: Theme.s3

            Label {
                id: number

                Accessible.ignored: true
                kind: "figure"
                text: "#" + Format.count(row.message.seq ?? NaN)
            }
            Label {
                id: space

                Accessible.ignored: true
                Layout.fillWidth: !way.visible
                Layout.preferredWidth: 6 * Theme.control
                kind: "small"
                text: row.message.id_space ? qsTr("id space %1").arg(QueueText.isolated(row.message.id_space)) : qsTr("common id space")
            }
            Label {
                id: way

                Accessible.ignored: true
                Layout.fillWidth: true
                font: Theme.small
                text: Format.route(row.message.sender ?? "", row.message.recipient ?? "")
                visible: row.width > Theme.drawer
            }
            JobTag {
                id: job

                Accessible.ignored: true
                message: row.message
            }
        }
    }
}
