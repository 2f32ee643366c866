// SPDX-License-Identifier: GPL-3.0-or-later
//
// One line of the table of names: a queue, an inbox, a branch of the tree, or the sums of all.
pragma ComponentBehavior: Bound

import QtQuick
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

TableRow {
    id: root

    /// The `entry` of a row of a NameList or a NameTree.
    required property var entry
    /// See NameColumns.
    required property var columns
    property string label: QueueText.line(root.entry.label ?? root.entry.name ?? "")
    property bool summing: false
    property bool unserved: false

    readonly property string kind: root.entry.kind ?? ""
    readonly property string mark: {
        if (root.kind === "branch")
            return Format.count(root.entry.names);
        if (root.kind === "inbox")
            return qsTr("Inbox");
        return root.entry.paused ? qsTr("Paused") : root.unserved ? qsTr("No worker") : "";
    }
    readonly property string severity: StateLook.severity(root.unserved ? "unserved" : root.entry.paused ? "paused" : "")
    readonly property var figures: root.columns.map(column => root.textOf(column.field))

    function textOf(field: string): string {
        const value = root.entry[field];
        // In the tree, a queue has no unread messages, and an inbox no jobs.
        if (value === undefined || root.kind === (field === "lag" ? "queue" : "inbox"))
            return "";
        if (field === "oldest_age")
            return Format.seconds(value ?? NaN);
        return Format.count(value) + (field === "ready" && root.entry.ready_counted === false ? "+" : "");
    }

    Accessible.name: root.columns.reduce((said, column, at) => root.figures[at] ? `${said}, ${column.title} ${root.figures[at]}` : said, root.mark === "" ? root.label : `${root.label}, ${root.mark}`)
    clickable: !root.summing

    Rectangle {
        anchors.fill: parent
        color: Theme.sunken
        visible: root.summing
    }
    Icon {
        id: sign

        anchors.verticalCenter: parent.verticalCenter
        color: Theme.textDim
        name: root.kind === "branch" ? (root.entry.open ? "chevron-down" : "chevron-right") : root.kind === "inbox" ? "inbox" : "layers"
        size: Theme.iconSmall
        visible: root.kind !== ""
        x: Theme.s4 + Math.min(root.entry.depth ?? 0, 8) * Theme.s5
    }
    Label {
        id: name

        Accessible.ignored: true
        anchors.verticalCenter: parent.verticalCenter
        elide: Text.ElideMiddle
        font: root.summing ? Theme.smallStrong : Theme.body
        horizontalAlignment: Text.AlignLeft // also for right-to-left text
        text: root.label
        width: Math.min(implicitWidth, cells.x - x - (tag.visible ? tag.width + Theme.s2 : 0))
        x: sign.visible ? sign.x + sign.width + Theme.s2 : Theme.s4

        HoverTip {
            shown: root.hovered && name.truncated
            text: root.label
        }
    }
    // Tag and Label would be too slow here: thirty rows are created in one event.
    Rectangle {
        id: tag

        anchors.left: name.right
        anchors.leftMargin: Theme.s2
        anchors.verticalCenter: parent.verticalCenter
        color: Theme.severitySoft(root.severity)
        height: Math.round(Theme.row * 0.75)
        radius: height / 2
        visible: root.mark !== ""
        width: word.implicitWidth + 2 * Theme.s2

        Text {
            id: word

            anchors.centerIn: parent
            color: root.severity === "" ? Theme.textDim : Theme.severity(root.severity)
            font: Theme.smallStrong
            text: root.mark
            textFormat: Text.PlainText
        }
    }
    Row {
        id: cells

        anchors.right: parent.right
        anchors.rightMargin: Theme.s4

        Repeater {
            model: root.columns.length

            Text {
                id: cell

                required property int index
                readonly property var column: root.columns[cell.index]

                color: cell.text === "0" ? Theme.textDim : cell.column?.field === "dead" ? StateLook.ink("dead") : Theme.text
                font: Theme.figure
                height: Theme.control
                horizontalAlignment: Text.AlignRight
                text: root.figures[cell.index] ?? ""
                textFormat: Text.PlainText
                verticalAlignment: Text.AlignVCenter
                width: Math.round((cell.column?.width ?? 0) * Theme.control)
            }
        }
    }
}
