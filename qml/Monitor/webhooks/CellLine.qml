// SPDX-License-Identifier: GPL-3.0-or-later
//
// One line of a CellTable, or its heading.
pragma ComponentBehavior: Bound

import QtQuick
import Dsmsg.Monitor
import Dsmsg.Ui

TableRow {
    id: root

    required property int index
    /// Each {title, kind, width}, or {title, kind, share} for a share of the remaining width. Widths are in units of Theme.control.
    /// The kind is "text", "mono", "figure", or for one of them "tag".
    required property var columns
    /// For each column a text, or {text, state} with a state of StateLook.
    required property var cells

    readonly property TableList view: root.ListView.view as TableList
    readonly property bool heading: root.index < 0
    readonly property int tagColumn: root.heading ? -1 : root.columns.findIndex(column => column.kind === "tag")
    readonly property var widths: {
        const sum = field => root.columns.reduce((all, column) => all + (column[field] ?? 0), 0);
        const share = Math.max(0, root.width - 2 * Theme.s4 - sum("width") * Theme.control) / sum("share");
        return root.columns.map(column => Math.floor(column.share ? column.share * share : column.width * Theme.control));
    }

    Accessible.name: root.cells.map((cell, at) => root.heading ? cell : root.columns[at].title + ": " + (cell.text ?? cell)).join(", ")
    Accessible.role: root.heading ? Accessible.ColumnHeader : Accessible.ListItem
    clickable: !root.heading
    current: root.view !== null && root.view.currentIndex === root.index && root.view.activeFocus
    width: (root.view ?? root.parent)?.width ?? 0

    // A line that waits to be reused asks for nothing, and is not read out.
    ListView.onPooled: root.visible = false
    ListView.onReused: root.visible = true
    onChosen: root.view.choose(root.index)

    Row {
        x: Theme.s4

        Repeater {
            model: root.columns.length

            Label {
                id: cell

                required property int index
                readonly property string form: root.columns[cell.index]?.kind ?? "text"
                readonly property var content: cell.index === root.tagColumn ? "" : root.cells[cell.index] ?? ""
                /// A copy, because the theme may change while a removed line awaits its deletion, and `root` is null then.
                readonly property bool heading: root.heading
                readonly property bool figure: cell.form === "figure"

                Accessible.ignored: true
                color: cell.heading ? Theme.textDim : cell.content.state ? StateLook.ink(cell.content.state) : cell.content.text === "0" ? Theme.textDim : Theme.text
                font: cell.heading ? Theme.smallStrong : cell.figure ? Theme.figure : cell.form === "mono" ? Theme.mono : Theme.body
                height: Theme.control
                horizontalAlignment: cell.figure ? Text.AlignRight : Text.AlignLeft
                // A figure stands at the right, so the text after it needs a gap.
                leftPadding: !cell.figure && root.columns[cell.index - 1]?.kind === "figure" ? Theme.s4 : 0
                rightPadding: cell.figure ? 0 : Theme.s3
                text: cell.content.text ?? cell.content
                width: root.widths[cell.index] ?? 0
            }
        }
    }
    StateTag {
        Accessible.ignored: true
        anchors.verticalCenter: parent.verticalCenter
        stateName: root.cells[root.tagColumn]?.state ?? ""
        text: root.cells[root.tagColumn]?.text ?? ""
        visible: root.tagColumn >= 0
        x: root.widths.slice(0, Math.max(0, root.tagColumn)).reduce((all, width) => all + width, Theme.s4)
    }
}
