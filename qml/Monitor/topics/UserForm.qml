// SPDX-License-Identifier: GPL-3.0-or-later
//
// Creates, changes or removes an MQTT user. One request both creates and changes, so the form first asks whether the name is in use.
// It sends only what differs.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property ClusterMonitor cluster
    required property Shell shell
    required property bool mayGenerate

    /// What begin() was given, until the form is filled.
    property var wanted: null
    /// As GET /mqtt/users shows it; null: a new one.
    property var user: null

    readonly property bool taken: root.user === null && root.wanted === null && root.userIn(lookup.answer) !== null
    readonly property bool gone: root.user !== null && lookup.ok && root.userIn(lookup.answer) === null
    readonly property var logins: ["password", "certificate", "either", "both"]
    readonly property var reaches: ["mqtt", "all"]
    readonly property bool hasPassword: name.text !== "" && login.currentIndex !== 1
    /// "keep", "generate" or "choose"
    readonly property string password: root.hasPassword ? ["generate", "choose", "keep"][how.currentIndex] ?? "keep" : "keep"
    readonly property var changes: {
        const changes = Object.assign({}, terms.changes);
        if (rights.differs(root.user?.allow ?? []))
            changes.allow = rights.mergedInto(root.userIn(lookup.answer)?.allow ?? [], root.user?.allow ?? []);
        if (name.text !== "" && root.logins[login.currentIndex] !== (root.user?.login ?? "password"))
            changes.login = root.logins[login.currentIndex];
        if (reach.currentIndex < root.reaches.length && root.reaches[reach.currentIndex] !== (root.user ? root.user.reach : "mqtt"))
            changes.reach = root.reaches[reach.currentIndex];
        if (root.password === "generate")
            changes.generate_password = true;
        // The curl line does not show the password.
        if (root.password === "choose")
            changes.password = "…";
        return changes;
    }
    readonly property bool complete: lookup.ok && (root.user !== null || !lookup.busy) && !root.taken && !root.gone && terms.valid && Object.keys(root.changes).length > 0 && (root.password !== "choose" || chosen.text !== "") && (root.password !== "generate" || root.mayGenerate)
    /// Set only while a request is put together: the further members of its user.
    property var sent: ({})

    signal closed
    signal generated(string name, string password)

    function userIn(answer: var): var {
        return Array.from(answer.users ?? []).find(one => one.name === name.text) ?? null;
    }

    /// {name, password, right}, all optional: the user, whether its password is at fault, and a right to add.
    function begin(wanted: var): void {
        root.wanted = wanted;
        root.user = null;
        name.text = wanted.name ?? "";
        change.clear();
        root.visible = true;
        lookup.run();
    }

    function fill(): void {
        const wanted = root.wanted;
        // A certificate without a user of its own has the rights of *.
        if (wanted.right !== undefined && root.userIn(lookup.answer) === null && name.text !== "*") {
            name.text = "*";
            lookup.run();
            return;
        }
        root.user = wanted.name === undefined ? null : root.userIn(lookup.answer);
        name.text = root.user?.name ?? wanted.name ?? "";
        const allow = Array.from(root.user?.allow ?? []);
        rights.show(wanted.right === undefined || allow.includes(wanted.right) ? allow : allow.concat(wanted.right));
        terms.show(root.user);
        login.currentIndex = Math.max(0, root.logins.indexOf(root.user?.login));
        reach.currentIndex = !root.user ? 0 : root.user.reach ? root.reaches.indexOf(root.user.reach) : root.reaches.length;
        how.currentIndex = wanted.password ? 1 : root.user ? 2 : 0;
        root.wanted = null;
        (root.password === "choose" ? chosen : name).focusInput();
    }

    function close(): void {
        lookup.cancel();
        chosen.text = "";
        root.visible = false;
        root.closed();
    }

    function save(): void {
        if (!root.complete || change.busy)
            return;
        root.sent = root.password === "choose" ? {
            password: chosen.text
        } : {};
        change.run();
        root.sent = {};
    }

    Layout.fillHeight: true
    title: root.wanted ? qsTr("User") : root.user ? qsTr("Change the user %1").arg(Format.isolated(words.userName(root.user.name))) : qsTr("New user")
    visible: false

    actions: ActionButton {
        iconName: "trash-2"
        kind: "danger"
        text: qsTr("Remove the user…")
        visible: root.user !== null

        onClicked: root.shell.confirmationWanted({
            title: qsTr("Remove the user %1?").arg(Format.isolated(words.userName(name.text))),
            text: qsTr("The user's clients are disconnected, and their sessions are deleted with all subscriptions and waiting messages."),
            action: qsTr("Remove it"),
            danger: true,
            curl: remove.curl,
            accept: () => remove.run()
        })
    }

    Keys.onEscapePressed: root.close()

    TopicWords {
        id: words
    }
    ApiCall {
        id: lookup

        cluster: root.cluster
        query: ({
                after: words.justBefore(name.text),
                limit: 5
            })
        repeatMs: root.visible && root.user !== null ? 1000 : 0
        route: "listUsers"

        onAnswered: {
            if (lookup.ok && root.wanted)
                root.fill();
        }
    }
    ApiCall {
        id: change

        body: ({
                users: [Object.assign({
                        name: name.text
                    }, root.changes, root.sent)]
            })
        cluster: root.cluster
        route: "changeUsers"

        onAnswered: {
            if (!change.ok)
                return;
            root.shell.noticeWanted(qsTr("The user is saved."), "good");
            root.close();
            for (const [user, password] of Object.entries(change.answer.passwords ?? {}))
                root.generated(user, password);
        }
    }
    ApiCall {
        id: remove

        body: ({
                users: [
                    {
                        name: name.text,
                        remove: true
                    }
                ]
            })
        cluster: root.cluster
        route: "changeUsers"

        onAnswered: {
            if (remove.ok || remove.error !== "")
                root.shell.noticeWanted(remove.error || qsTr("The user is removed."), remove.ok ? "good" : "critical");
            if (remove.ok)
                root.close();
        }
    }
    Notice {
        actionText: qsTr("Try again")
        severity: "critical"
        text: root.gone ? qsTr("This user was removed while the form was open.") : lookup.error

        onAction: lookup.run()
    }
    ScrollColumn {
        Layout.maximumHeight: implicitHeight
        spacing: Theme.s3
        visible: root.wanted === null

        GridLayout {
            columnSpacing: Theme.s3
            columns: 3
            rowSpacing: Theme.s2

            FormField {
                id: name

                error: root.taken && (name.text !== "" || rights.rights.length > 0) ? qsTr("This user exists. Choose it in the list.") : ""
                label: qsTr("User name")
                placeholder: qsTr("empty: anonymous clients")
                readOnly: root.user !== null

                onAccepted: root.save()
                onEdited: lookup.run()
            }
            Choice {
                id: login

                enabled: name.text !== ""
                label: qsTr("Logs in by")
                model: [qsTr("password"), qsTr("certificate"), qsTr("password or certificate"), qsTr("password and certificate")]
            }
            Choice {
                id: reach

                label: qsTr("A leading wildcard reaches")
                model: root.user && !root.user.reach ? [qsTr("only MQTT"), qsTr("all messages"), qsTr("not decided")] : [qsTr("only MQTT"), qsTr("all messages")]
            }
            Choice {
                id: how

                enabled: root.hasPassword
                label: qsTr("Password")
                model: root.user ? [qsTr("generate a new one"), qsTr("choose one"), qsTr("unchanged")] : [qsTr("generate one"), qsTr("choose one")]
            }
            FormField {
                id: chosen

                Layout.columnSpan: 2
                echoMode: TextInput.Password
                inputMethodHints: Qt.ImhHiddenText | Qt.ImhSensitiveData | Qt.ImhNoPredictiveText
                label: qsTr("Chosen password")
                placeholder: qsTr("the one that the device has")
                visible: root.password === "choose"

                onAccepted: root.save()
            }
        }
        TokenRights {
            id: rights

            ofUser: true

            onAccepted: root.save()
        }
        TokenTerms {
            id: terms

            ofUser: true
        }
    }
    Paragraph {
        kind: "dim"
        maximumLineCount: 2
        text: qsTr("The new rights: %1.").arg(root.changes.allow?.join(", ") || qsTr("none"))
        visible: "allow" in root.changes
    }
    Paragraph {
        color: Theme.warning
        text: qsTr("A new password disconnects all clients of this user. They need the new password to reconnect.")
        visible: root.user !== null && root.password !== "keep"
    }
    RequestRow {
        actionText: qsTr("Save the user")
        call: change
        complete: root.complete && root.wanted === null

        onAccepted: root.save()
        onCancelled: root.close()
    }
    Item {
        Layout.fillHeight: true
    }

    component Choice: SelectField {
        Layout.preferredWidth: 1
    }
}
