// SPDX-License-Identifier: GPL-3.0-or-later
//
// One line of a JobTable, or its heading.
pragma ComponentBehavior: Bound

import QtQuick
import Dsmsg.Monitor
import Dsmsg.Ui

TableRow {
    id: root

    /// Texts: the seq, the id, the payload, what was reported, the key or the worker, the attempts, and a time.
    required property var cells
    /// Whether the jobs can have a progress, a result or a reason.
    required property bool reports
    property bool heading: false

    /// Column widths, in units of Theme.control. The payload and the report share the remaining width; a narrow table omits columns.
    readonly property var widths: {
        const room = (root.width - 2 * Theme.s4) / Theme.control;
        const id = room > 22 ? 4 : 0;
        const who = room > (root.reports ? 26 : 16) ? 4 : 0;
        const rest = room - 10 - id - who;
        const report = !root.reports ? 0 : rest > 9 ? rest / 2 : rest;
        return [2.5, id, rest - report, report, who, 2.3, 5.2];
    }

    Accessible.name: root.cells.filter(text => text !== "").join(", ")
    Accessible.role: root.heading ? Accessible.ColumnHeader : Accessible.ListItem
    clickable: !root.heading

    Row {
        x: Theme.s4

        Repeater {
            model: 7

            Label {
                id: cell

                required property int index

                Accessible.ignored: true
                color: root.heading || cell.index > 4 ? Theme.textDim : Theme.text
                font: root.heading ? Theme.smallStrong : cell.index >= 1 && cell.index <= 3 ? Theme.mono : cell.index === 4 ? Theme.body : Theme.figure
                height: Theme.control
                horizontalAlignment: cell.index > 4 ? Text.AlignRight : Text.AlignLeft
                rightPadding: cell.index > 4 ? 0 : Theme.s3
                text: root.cells[cell.index]
                visible: cell.width > 0
                width: Math.floor(root.widths[cell.index] * Theme.control)
            }
        }
    }
}
