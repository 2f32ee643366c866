// SPDX-License-Identifier: GPL-3.0-or-later
//
// No tip covers its parent, which is not a layout. For verdicts: they are read while the pointer rests on a button.
import QtQuick

Item {
    id: root

    anchors.fill: parent

    Component.onCompleted: TipPlaces.clear.push(root)
    Component.onDestruction: TipPlaces.clear = TipPlaces.clear.filter(item => item !== root)
}
