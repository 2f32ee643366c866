// SPDX-License-Identifier: GPL-3.0-or-later
//
// The event of an attempt: what has become of it, its payload, and the buttons that send it again or give it up.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property Session session
    required property Shell shell
    required property string endpoint
    required property var attempt
    required property MessageDetail message

    readonly property var tag: words.eventTag(root.attempt)
    readonly property double seq: root.attempt.seq ?? 0

    signal replayed

    function askToGiveUp(): void {
        root.shell.confirmationWanted({
            title: qsTr("Discard this event?"),
            text: qsTr("The endpoint will not get this event. The next event with the same key can then be sent."),
            action: qsTr("Discard it"),
            danger: true,
            curl: cancel.curl,
            accept: () => cancel.run()
        });
    }

    spacing: Theme.s1

    onSeqChanged: {
        replay.clear();
        cancel.clear();
    }

    WebhookWords {
        id: words
    }
    ApiCall {
        id: replay

        body: "{\"seq\":%1}".arg(root.seq.toFixed(0))
        cluster: root.session.cluster
        route: "replayEvents"
        subject: root.endpoint

        onAnswered: {
            if (!replay.ok)
                return;
            root.shell.noticeWanted(qsTr("The event will be sent again."), "good");
            root.replayed();
            root.shell.jobsChanged();
        }
    }
    ApiCall {
        id: cancel

        body: "{\"do\":\"cancel\",\"seq\":%1}".arg(root.seq.toFixed(0))
        cluster: root.session.cluster
        route: "changeJob"
        subject: words.queuePrefix + root.endpoint

        onAnswered: {
            if (cancel.ok)
                root.shell.jobsChanged();
        }
    }
    Divider {
        Layout.bottomMargin: Theme.s2
    }
    RowLayout {
        spacing: Theme.s2

        Label {
            kind: "heading"
            text: qsTr("Event #%1").arg(Format.count(root.seq))
        }
        StateTag {
            stateName: root.tag.state
            text: root.tag.text
        }
    }
    FactRow {
        label: qsTr("Next attempt")
        value: Format.dateTime(root.attempt.due ?? NaN)
        visible: root.attempt.state === "delayed"
    }
    FactRow {
        label: qsTr("Topic")
        value: words.isTest(root.attempt) ? qsTr("test event") : QueueText.line(root.attempt.topic ?? "")
    }
    FactRow {
        copyable: true
        label: qsTr("Id")
        mono: true
        value: root.attempt.msg_id ?? ""
    }
    RowLayout {
        Layout.bottomMargin: Theme.s2
        Layout.topMargin: Theme.s1
        spacing: Theme.s2
        visible: !words.isTest(root.attempt)

        ActionButton {
            busy: replay.busy
            enabled: ["delayed", "dead", "done", "cancelled", "purged"].includes(root.attempt.state)
            iconName: "rotate-ccw"
            text: qsTr("Send it again")

            onClicked: replay.run()
        }
        ActionButton {
            busy: cancel.busy
            kind: "danger"
            text: qsTr("Discard…")
            visible: ["ready", "delayed", "blocked", "dead"].includes(root.attempt.state)

            onClicked: root.askToGiveUp()
        }
    }
    Notice {
        severity: "warning"
        // No right of a customer covers the recipient of a test event, whose payload the user has typed.
        text: QueueText.line(replay.error || cancel.error || (words.isTest(root.attempt) ? "" : root.message.error), 500)
    }
    PayloadView {
        Layout.fillWidth: true
        detail: root.message
        visible: root.message.loaded
    }
}
