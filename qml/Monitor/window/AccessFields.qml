// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a connection trusts the nodes, and how they trust it. A token that is kept is never shown again.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    property alias authority: authority.text
    property alias token: token.text
    /// The keyring has one for this profile.
    property bool tokenKept: false
    /// It will have one, because the connection has a name.
    property bool keepsToken: false

    function focusAuthority(): void {
        authority.focusInput();
    }

    function focusToken(): void {
        token.focusInput();
    }

    /// The kept one is not wanted any more.
    signal tokenForgotten

    spacing: Theme.s4

    FileChooser {
        id: files

        nameFilters: [qsTr("Certificates (*.pem *.crt *.cer)"), qsTr("All files (*)")]
        title: qsTr("Certificate of the cluster's authority")
        onAccepted: authority.text = decodeURIComponent(String(files.selectedFile).replace(/^file:\/\//, ""))
    }

    RowLayout {
        Layout.fillWidth: true
        spacing: Theme.s2

        Field {
            id: authority

            Layout.fillWidth: true
            hint: qsTr("Only for a cluster with TLS and an authority of its own.")
            label: qsTr("Certificate of the authority")
            placeholder: "ca.pem"
        }

        IconButton {
            Layout.alignment: Qt.AlignTop
            Layout.topMargin: Theme.s4 + Theme.s1
            iconName: "folder-open"
            text: qsTr("Choose the certificate")
            onClicked: files.open()
        }
    }

    RowLayout {
        Layout.fillWidth: true
        spacing: Theme.s2

        Field {
            id: token

            Layout.fillWidth: true
            echoMode: TextInput.Password
            hint: root.keepsToken ? qsTr("Kept in the desktop's keyring.") : qsTr("Forgotten when the program ends. Give the connection a name to keep it.")
            inputMethodHints: Qt.ImhHiddenText | Qt.ImhSensitiveData | Qt.ImhNoPredictiveText
            label: qsTr("Token")
            placeholder: root.tokenKept ? qsTr("the one in the keyring") : qsTr("leave empty if the cluster asks for none")
        }

        IconButton {
            Layout.alignment: Qt.AlignTop
            Layout.topMargin: Theme.s4 + Theme.s1
            iconName: "trash-2"
            text: qsTr("Forget the token in the keyring")
            visible: root.tokenKept
            onClicked: root.tokenForgotten()
        }
    }
}
