// SPDX-License-Identifier: GPL-3.0-or-later
//
// The time axis of charts that begin when a view is opened. Its span grows when it is used up.
import Dsmsg.Ui

ChartCursor {
    id: root

    readonly property double began: Date.now() / 1000

    function advance(): void {
        root.now = Date.now() / 1000;
        while (root.span < Math.min(root.now - root.began, 40000))
            root.span *= 1.25;
    }

    span: 30
}
