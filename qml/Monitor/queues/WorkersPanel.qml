// SPDX-License-Identifier: GPL-3.0-or-later
//
// The workers of a queue, their leased jobs, and for how long. The list scrolls inside the panel: workers come and go all the time, and the
// panels below must not move.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import QtQuick.Templates as T
import Dsmsg.Model
import Dsmsg.Ui

Panel {
    id: root

    required property ApiCall call
    /// Cluster time; NaN: not known.
    required property double now

    iconName: "users"
    title: qsTr("Workers")

    AnswerRows {
        id: workers

        call: root.call
        key: "worker"
        list: "workers"
    }
    Label {
        Layout.fillWidth: true
        kind: "faint"
        text: qsTr("No worker has a job now.")
        visible: workers.known && workers.count === 0
        wrapMode: Text.WordWrap
    }
    ItemList {
        id: list

        Accessible.name: root.title
        Accessible.role: Accessible.List
        Layout.fillHeight: true
        Layout.fillWidth: true
        activeFocusOnTab: interactive
        interactive: contentHeight > height
        model: workers
        spacing: Theme.s1

        T.ScrollBar.vertical: SlimScrollBar {
        }
        delegate: ColumnLayout {
            id: row

            required property var entry

            readonly property var messages: row.entry.messages
            readonly property real since: Math.min(...row.messages.map(message => message.since))
            readonly property real expires: Math.min(...row.messages.map(message => message.expires))

            spacing: 0
            width: list.width - Theme.s2

            RowLayout {
                Layout.fillWidth: true
                spacing: Theme.s3

                Label {
                    Layout.fillWidth: true
                    elide: Text.ElideMiddle
                    horizontalAlignment: Text.AlignLeft // also for right-to-left text
                    text: row.entry.worker !== "" ? QueueText.line(row.entry.worker) : qsTr("without a name")
                }
                Label {
                    kind: "figure"
                    text: qsTr("%1 job(s) for %2", "", row.entry.leased).arg(Format.count(row.entry.leased)).arg(Format.seconds(Math.max(0, root.now - row.since)))
                }
            }
            Label {
                Layout.fillWidth: true
                kind: "faint"
                text: qsTr("%1; the first lease ends in %2").arg(row.messages.slice(0, 3).map(message => "#" + Format.count(message.seq)).join(", ")).arg(Format.seconds(Math.max(0, row.expires - root.now)))
            }
        }
    }
}
