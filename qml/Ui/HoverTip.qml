// SPDX-License-Identifier: GPL-3.0-or-later
//
// A tooltip for the control under the pointer or with the keyboard focus. It hides once the control is used, so that it does not cover the
// result. The popup is made when it is first shown, by its
// address: Qt 6.4 makes no bound component in a loader of another file.
import QtQuick

Item {
    id: root

    property string text
    property bool shown: false
    /// Set this when the control is used; it is reset when the pointer leaves.
    property bool used: false

    readonly property bool wanted: root.shown && !root.used && root.text !== ""

    anchors.fill: parent
    onShownChanged: {
        if (!root.shown)
            root.used = false;
    }
    onWantedChanged: {
        if (root.wanted && bubble.status === Loader.Null)
            bubble.setSource(Qt.resolvedUrl("TipBubble.qml"), {
                tip: root
            });
    }

    Loader {
        id: bubble

        anchors.fill: parent
    }
}
