// SPDX-License-Identifier: GPL-3.0-or-later
//
// Loads one tab of a queue when it is first shown, and then keeps it, with its selection and its input.
import QtQuick
import Dsmsg.Monitor

Loader {
    id: root

    required property OpenQueue queue
    required property string file
    required property bool shown

    /// For screenshots: the tab is loaded.
    readonly property bool settled: root.status !== Loader.Loading

    function make(): void {
        if (root.shown && root.status === Loader.Null)
            root.setSource(Qt.resolvedUrl(root.file), {
                queue: root.queue
            });
    }

    anchors.fill: parent
    visible: root.shown

    onShownChanged: root.make()
}
