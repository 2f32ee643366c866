// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps tooltips from covering its parent, which must not be a layout. For results that are read while the pointer rests on a button.
import QtQuick

Item {
    id: root

    anchors.fill: parent

    Component.onCompleted: TipPlaces.clear.push(root)
    Component.onDestruction: TipPlaces.clear = TipPlaces.clear.filter(item => item !== root)
}
