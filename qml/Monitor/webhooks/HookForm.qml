// SPDX-License-Identifier: GPL-3.0-or-later
//
// Creates a hook, or changes its settings. It shows only the fields that the kind of source has.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

RequestForm {
    id: root

    readonly property bool creates: !root.subject
    readonly property string source: root.subject?.from ?? sources.currentText
    readonly property var traits: HookSources.traits(root.source)
    /// Stays the same if the request is repeated, so that a lost answer loses no secret.
    readonly property string madeSecret: root.creates ? root.desk.secretFor(root.source) : ""

    actionText: root.creates ? qsTr("Create the hook") : qsTr("Change the hook")
    body: {
        const values = {
            to: to.text.trim() || name.text.trim(),
            id_from: idFrom.text.trim(),
            key_from: keyFrom.text.trim(),
            header: root.traits.namesHeader ? header.text.trim() : "",
            url: root.traits.signsUrl ? url.text.trim() : "",
            exclusive: exclusive.checked,
            name: name.text.trim(),
            from: root.source
        };
        if (root.traits.namesHeader && (root.subject?.hash || hash.currentIndex > 0))
            values.hash = hash.currentText;
        if (endOverlap.checked)
            values.overlap = 0;
        return root.changesOf(values, {
            exclusive: true
        });
    }
    complete: root.creates ? name.text.trim() !== "" && root.secrets.secret !== "" : Object.keys(root.body).length + Object.keys(root.secrets).length > 0
    route: root.creates ? "createHook" : "changeHook"
    secrets: {
        const secrets = {};
        if (root.creates)
            secrets.secret = secret.text.trim() || root.madeSecret;
        if (root.traits.checksAddress && verifyToken.text !== "")
            secrets.verify_token = verifyToken.text;
        return secrets;
    }
    title: root.creates ? qsTr("New hook") : qsTr("Change the hook %1").arg(root.subject.name)

    Component.onCompleted: (root.creates ? name : to).focusInput()
    onDone: answer => root.desk.finish(root.creates ? qsTr("The hook is created.") : qsTr("The hook is changed."), "hook", answer.name, secret.text.trim() === "" ? root.madeSecret : "")

    GridLayout {
        columnSpacing: Theme.s4
        columns: 2
        rowSpacing: Theme.s3

        FormField {
            id: name

            hint: qsTr("The last part of the hook's address: letters, digits, - _ and dots.")
            label: qsTr("Name")
            maximumLength: 101
            text: root.subject?.name ?? ""
            visible: root.creates
        }
        SelectField {
            id: sources

            Layout.preferredWidth: 1
            currentIndex: Array.from(HookSources.names).indexOf("github")
            hint: qsTr("For a source that is not listed, choose standard or hmac.")
            label: qsTr("Source")
            model: HookSources.names
            visible: root.creates
        }
        FormField {
            id: secret

            echoMode: TextInput.Password
            hint: root.madeSecret !== "" ? qsTr("Leave it empty to get a random one.") : qsTr("Copy it from the webhook settings of the source.")
            label: root.traits.hasPublicKey ? qsTr("Public key of the source") : qsTr("Secret")
            visible: root.creates
        }
        FormField {
            id: to

            hint: qsTr("A queue or a topic. If empty, the name of the hook.")
            label: qsTr("Recipient of the events")
            text: root.subject?.to ?? ""
        }
        FormField {
            id: header

            label: qsTr("Header with the signature")
            placeholder: "X-Signature"
            text: root.subject?.header ?? ""
            visible: root.traits.namesHeader === true
        }
        SelectField {
            id: hash

            readonly property var names: ["sha256", "sha1", "sha512"]

            Layout.preferredWidth: 1
            currentIndex: Math.max(0, hash.names.indexOf(root.subject?.hash))
            label: qsTr("Hash")
            model: hash.names
            visible: header.visible
        }
        FormField {
            id: url

            hint: qsTr("The source signs this address. Needed if a proxy changes the host or the path.")
            label: qsTr("Public address")
            text: root.subject?.url ?? ""
            visible: root.traits.signsUrl === true
        }
        FormField {
            id: verifyToken

            hint: root.creates ? qsTr("A string of your choice. Enter the same string at the source.") : qsTr("Leave it empty to keep the current value.")
            label: qsTr("Verify token")
            visible: root.traits.checksAddress === true
        }
        FormField {
            id: idFrom

            hint: qsTr("header:NAME or body:PATH. If empty, the source's own id.")
            label: qsTr("Event id")
            text: root.subject?.id_from ?? ""
        }
        FormField {
            id: keyFrom

            hint: qsTr("header:NAME or body:PATH. Events with the same key stay in order.")
            label: qsTr("Event key")
            text: root.subject?.key_from ?? ""
        }
    }
    CheckRow {
        id: exclusive

        Layout.fillWidth: true
        checked: root.subject?.exclusive ?? true
        text: qsTr("Only hooks may send to the recipient")
    }
    CheckRow {
        id: endOverlap

        Layout.fillWidth: true
        text: qsTr("Refuse the previous secret from now on")
        visible: (root.subject?.overlap_ends ?? 0) > 0
    }
}
