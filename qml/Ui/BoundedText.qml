// SPDX-License-Identifier: GPL-3.0-or-later
//
// Plain text of any length: only its beginning reaches the layout. It begins at the left in every script, so that
// columns stay in line.
import QtQuick
import Dsmsg.Ui

Text {
    id: root

    property string whole

    Accessible.name: root.text
    horizontalAlignment: Text.AlignLeft
    text: Format.bounded(root.whole)
    textFormat: Text.PlainText
}
