// SPDX-License-Identifier: GPL-3.0-or-later
//
// Above the list: the search, the conditions that a node is asked for, and the order.
import QtQuick
import Dsmsg.Model
import Dsmsg.Ui

Flow {
    id: root

    required property MessageBrowser browser
    readonly property bool compact: root.width < Theme.control * 20

    /// An arrow key or Return was pressed in the search field: move by this many matches.
    signal stepped(int rows)

    function focusSearch(): void {
        field.focusInput();
    }

    spacing: Theme.s2

    SearchField {
        id: field

        placeholder: qsTr("Search all messages   /")
        text: root.browser.searchText
        width: Theme.control * (root.compact ? 6 : 7.5)

        Keys.onDownPressed: root.stepped(1)
        Keys.onUpPressed: root.stepped(-1)
        onAccepted: root.stepped(1)
        onSearched: text => root.browser.searchText = text
    }
    NameChip {
        browser: root.browser
        compact: root.compact
        iconName: "user"
        label: qsTr("From")
        value: root.browser.sender

        onApplied: name => root.browser.apply({
            sender: name
        })
    }
    NameChip {
        browser: root.browser
        compact: root.compact
        iconName: "inbox"
        label: qsTr("To")
        recipients: true
        value: root.browser.recipient

        onApplied: name => root.browser.apply({
            recipient: name
        })
    }
    TimeChip {
        browser: root.browser
        compact: root.compact
    }
    PlaceChip {
        browser: root.browser
    }
    FilterChip {
        iconName: "tag"
        label: qsTr("Id")
        value: root.browser.msgId
        visible: root.browser.msgId !== ""

        onCleared: root.browser.apply({
            msgId: ""
        })
    }
    ActionButton {
        iconName: "rotate-ccw"
        kind: "quiet"
        text: qsTr("Reset")
        visible: root.browser.filtered || root.browser.searchText !== ""

        onClicked: root.browser.reset()
    }
}
