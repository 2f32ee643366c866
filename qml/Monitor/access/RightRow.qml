// SPDX-License-Identifier: GPL-3.0-or-later
//
// One right that a new token can have, in words, and the names that it applies to.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Ui

RowLayout {
    id: root

    /// The right's name in the API.
    required property string act
    required property string text
    /// Whether the right can be limited to some names.
    property bool named: true
    property alias checked: box.checked

    readonly property var names: field.text.split(",").map(name => name.trim()).filter(name => name !== "")
    /// "send:orders"; none while it is not chosen.
    readonly property var rights: {
        if (!root.checked)
            return [];
        return root.named && root.names.length > 0 ? root.names.map(name => root.act + ":" + name) : [root.act];
    }

    /// Return was pressed.
    signal accepted

    function clear(): void {
        root.checked = false;
        field.text = "";
    }

    Layout.fillWidth: true
    spacing: Theme.s3

    CheckRow {
        id: box

        Layout.fillWidth: true
        Layout.preferredWidth: 1
        text: root.text
    }
    Field {
        id: field

        Layout.fillWidth: true
        Layout.preferredWidth: 1
        enabled: root.checked
        name: qsTr("%1: names").arg(root.text)
        placeholder: qsTr("all names")
        visible: root.named

        onAccepted: root.accepted()
    }
}
