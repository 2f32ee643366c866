// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the place of a tip: beside its control, inside the window, and over no item that has a KeepClear.
pragma Singleton

import QtQuick

QtObject {
    id: root

    /// The KeepClear items of all windows.
    property var clear: []

    function overlap(a: rect, b: rect): real {
        return Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) * Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
    }

    function rectOf(item: Item): rect {
        return item.mapToItem(null, 0, 0, item.width, item.height);
    }

    /// Returns a position relative to `control`, preferably below it. If every position covers something, the smallest overlap wins.
    function find(control: Item, width: real, height: real): point {
        const window = control.Window.window;
        const own = root.rectOf(control);
        const kept = root.clear.filter(item => item.visible && item.Window.window === window).map(item => root.rectOf(item));
        const gap = Theme.s1;
        const xs = [own.x + (own.width - width) / 2, own.right - width, own.left];
        const beside = own.y + (own.height - height) / 2;
        const corners = [...xs.map(x => [x, own.bottom + gap]), ...xs.map(x => [x, own.top - gap - height]), [own.right + gap, beside], [own.left - gap - width, beside], ...kept.map(one => [xs[0], one.bottom + gap])];
        let best = null;
        for (const [x, y] of corners) {
            const place = Qt.rect(Math.max(gap, Math.min(x, window.width - gap - width)), Math.max(gap, Math.min(y, window.height - gap - height)), width, height);
            const covered = [own, ...kept].reduce((sum, one) => sum + root.overlap(place, one), 0);
            if (best === null || covered < best.covered)
                best = {
                    covered: covered,
                    x: place.x,
                    y: place.y
                };
        }
        return Qt.point(Math.round(best.x - own.x), Math.round(best.y - own.y));
    }
}
