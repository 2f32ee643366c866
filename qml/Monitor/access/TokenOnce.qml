// SPDX-License-Identifier: GPL-3.0-or-later
//
// A token that was just created. It is shown only once, until the user confirms having saved it.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property Session session
    required property Shell shell
    /// The cluster runs inside this monitor.
    required property bool embedded

    /// {name, token, allow}; null: there is none to show.
    property var made: null
    /// This monitor uses the token.
    property bool used: false

    readonly property string secret: root.made?.token ?? ""
    /// Without one of these rights the monitor could show nothing.
    readonly property bool usable: root.made?.allow.some(right => right === "observe" || right === "administer") ?? false
    readonly property Profiles profiles: root.session.profiles

    /// The user has saved the token.
    signal closed

    function show(token: var, used: bool): void {
        root.made = token;
        root.used = used;
        if (used)
            root.keep();
        copy.forceActiveFocus(Qt.TabFocusReason);
    }

    /// Stores the token in the keyring, for the next connection.
    function keep(): void {
        if (root.profiles.current >= 0)
            root.session.keepToken(root.profiles.current, root.secret);
    }

    function use(): void {
        root.used = true;
        root.keep();
        root.session.connectWith(root.session.currentUrls(), root.session.authority(), root.secret);
    }

    Layout.fillWidth: true
    title: qsTr("The new token of %1").arg(root.made?.name ?? "")
    visible: root.made !== null

    FileChooser {
        id: files

        nameFilters: [qsTr("Tokens (*.token)"), qsTr("All files (*)")]
        defaultSuffix: "token"
        saves: true
        title: qsTr("Save the token")

        onAccepted: {
            const problem = root.session.saveToken(files.selectedFile, root.secret);
            root.shell.noticeWanted(problem || qsTr("The token is saved. Only you can read the file."), problem ? "warning" : "good");
        }
    }
    Notice {
        severity: "warning"
        text: qsTr("It is shown only now. Copy it or save it before you go on; nobody can show it again.")
    }
    RowLayout {
        Layout.fillWidth: true
        spacing: Theme.s2

        Field {
            Layout.fillWidth: true
            mono: true
            name: qsTr("Token")
            readOnly: true
            text: root.secret
        }
        ActionButton {
            id: copy

            iconName: "copy"
            text: qsTr("Copy")

            onClicked: {
                Clipboard.copy(root.secret);
                root.shell.noticeWanted(qsTr("The token is in the clipboard."), "good");
            }
        }
        ActionButton {
            iconName: "save"
            text: qsTr("Save to a file…")

            onClicked: files.open()
        }
    }
    RowLayout {
        Layout.fillWidth: true
        spacing: Theme.s2

        Label {
            Layout.fillWidth: true
            kind: "dim"
            text: {
                if (!root.used)
                    return "";
                if (root.profiles.current >= 0)
                    return root.session.keyring.problem || qsTr("This monitor uses it now, and keeps it in the keyring for \"%1\".").arg(root.profiles.currentName);
                if (root.embedded)
                    return qsTr("This monitor uses it now. It can also enter its embedded cluster without it.");
                return qsTr("This monitor uses it now, and forgets it when it ends.");
            }
            wrapMode: Text.WordWrap
        }
        ActionButton {
            text: qsTr("Use it here")
            visible: root.usable && !root.used

            onClicked: root.use()
        }
        ActionButton {
            kind: "primary"
            text: qsTr("I have saved it")

            onClicked: {
                root.made = null;
                root.closed();
            }
        }
    }
}
