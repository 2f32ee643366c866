// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a HoverTip shows.
import QtQuick
import QtQuick.Templates as T
import Dsmsg.Ui

Item {
    id: root

    required property HoverTip tip

    function place(): void {
        if (!root.tip.wanted || root.tip.Window.window === null)
            return;
        const corner = TipPlaces.find(root.tip, popup.width, popup.height);
        popup.x = corner.x;
        popup.y = corner.y;
    }

    T.ToolTip {
        id: popup

        bottomPadding: Theme.s1
        delay: 500
        font: Theme.small
        implicitHeight: contentItem.implicitHeight + topPadding + bottomPadding
        implicitWidth: Math.min(contentItem.implicitWidth + leftPadding + rightPadding, Theme.s6 * 16 * Theme.textScale)
        leftPadding: Theme.s2
        margins: Theme.s1
        parent: root.tip
        rightPadding: Theme.s2
        text: Format.bounded(root.tip.text)
        topPadding: Theme.s1
        visible: root.tip.wanted

        onAboutToShow: root.place()
        onHeightChanged: root.place()
        onWidthChanged: root.place()

        background: Rectangle {
            border.color: Theme.border
            border.width: Theme.line
            color: Theme.raised
            radius: Theme.radiusSmall
        }
        contentItem: Text {
            color: Theme.text
            elide: Text.ElideRight
            font: popup.font
            maximumLineCount: 12
            text: popup.text
            textFormat: Text.PlainText
            wrapMode: Text.Wrap
        }
    }
}
