// SPDX-License-Identifier: GPL-3.0-or-later
//
// One line of a JobTable, or its heading.
pragma ComponentBehavior: Bound

import QtQuick
import Dsmsg.Monitor
import Dsmsg.Ui

TableRow {
    id: root

    /// Texts: the seq, the payload, the key or the worker, the attempts, and a time.
    required property var cells
    property bool heading: false

    /// In heights of a control. The payload takes what the others leave.
    readonly property var widths: [3, (root.width - 2 * Theme.s4) / Theme.control - 15, 4.5, 2.3, 5.2]

    Accessible.name: root.cells.join(", ")
    Accessible.role: root.heading ? Accessible.ColumnHeader : Accessible.ListItem
    clickable: !root.heading

    Row {
        x: Theme.s4

        Repeater {
            model: 5

            Label {
                id: cell

                required property int index

                Accessible.ignored: true
                color: root.heading || cell.index > 2 ? Theme.textDim : Theme.text
                font: root.heading ? Theme.smallStrong : cell.index === 1 ? Theme.mono : cell.index === 2 ? Theme.body : Theme.figure
                height: Theme.control
                horizontalAlignment: cell.index > 2 ? Text.AlignRight : Text.AlignLeft
                rightPadding: cell.index > 2 ? 0 : Theme.s3
                text: root.cells[cell.index]
                width: Math.floor(root.widths[cell.index] * Theme.control)
            }
        }
    }
}
