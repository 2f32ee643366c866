// SPDX-License-Identifier: GPL-3.0-or-later
//
// A button back to the list, and the name of the open queue or inbox. Its children follow in the same row.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

RowLayout {
    id: root

    required property string name
    required property string backText

    signal back

    Layout.fillWidth: true
    spacing: Theme.s2

    IconButton {
        focus: true
        iconName: "chevron-left"
        text: root.backText

        onClicked: root.back()
    }
    Label {
        id: title

        Accessible.role: Accessible.Heading
        Layout.fillWidth: true
        Layout.maximumWidth: Math.ceil(implicitWidth)
        Layout.preferredWidth: Math.ceil(implicitWidth)
        elide: Text.ElideMiddle
        font: Theme.display
        text: QueueText.line(root.name)

        HoverHandler {
            id: hover
        }
        HoverTip {
            shown: hover.hovered && title.truncated
            text: title.text
        }
    }
}
