// SPDX-License-Identifier: GPL-3.0-or-later
//
// The keys that work on every page and in every list.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    readonly property KeyTable keys: KeyTable {}

    hint: qsTr("F1 lists all of them")
    title: qsTr("Keys")

    KeyList {
        Layout.alignment: Qt.AlignTop
        groups: [root.keys.everywhere, root.keys.lists]
    }
}
