// SPDX-License-Identifier: GPL-3.0-or-later
//
// Blocks pointer events for the items behind its parent. A popup alone does not: when a TapHandler in it has seen a press, Qt 6.4 offers
// that press to all other handlers below the pointer, until one of them grabs it.
import QtQuick

MouseArea {
    acceptedButtons: Qt.AllButtons
    anchors.fill: parent
    hoverEnabled: true

    onWheel: wheel => wheel.accepted = true

    TapHandler {
        acceptedButtons: Qt.AllButtons
        gesturePolicy: TapHandler.ReleaseWithinBounds
    }
}
