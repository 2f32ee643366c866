// SPDX-License-Identifier: GPL-3.0-or-later
//
// One job: its state, its whole reason, progress and result, what can be done with it, its attempts, and then its message.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

DrawerColumn {
    id: root

    required property Session session
    required property Shell shell
    /// {queue, seq} or {queue, id}. `listed` stands for the job where the nodes cannot be asked for it.
    required property var subject

    readonly property ClusterMonitor cluster: root.session.cluster
    readonly property bool listed: root.subject?.listed !== undefined
    readonly property var job: root.listed ? root.subject.listed : answer.facts
    readonly property bool known: root.job.state !== undefined
    readonly property bool dead: root.job.state === "dead"
    readonly property double seq: root.job.seq ?? 0
    /// For screenshots: the first answer has arrived.
    readonly property bool settled: root.namesakes.length > 1 || lookup.error !== "" || message.loaded || message.error !== ""
    /// The jobs of this queue that have the id, in whatever space.
    readonly property var namesakes: byId.messages.filter(message => message.recipient === root.subject?.queue || words.jobsOf(message).some(job => job.queue === root.subject?.queue))
    /// No job has the id, which is a number: it is tried as a seq.
    property bool idIsSeq: false

    function lookUp(): void {
        lookup.clear();
        if (root.subject && !root.listed && root.namesakes.length < 2)
            lookup.run();
    }

    function choose(message: var): void {
        root.shell.select("job", {
            queue: root.subject.queue,
            seq: message.seq
        });
    }

    onSubjectChanged: {
        root.idIsSeq = false;
        soon.restart();
    }

    IdSearch {
        id: byId

        cluster: root.cluster
        wanted: ""

        onAnswered: root.namesakes.length === 1 ? root.choose(root.namesakes[0]) : root.lookUp()
    }
    JobWords {
        id: words
    }
    ApiCall {
        id: lookup

        cluster: root.cluster
        route: "showJob"
        subject: root.subject?.queue ?? ""
        query: ({
                id: root.idIsSeq ? undefined : root.subject?.id,
                seq: root.idIsSeq ? root.subject?.id : root.subject?.seq?.toFixed(0)
            })
        repeatMs: root.listed || (lookup.status === 0 && lookup.error === "") || root.job.state === "done" || root.job.state === "cancelled" ? 0 : Math.max(2000, 50 * lookup.elapsedMs)

        onAnswered: {
            if (lookup.status === 404 && !root.idIsSeq && /^[1-9]\d{0,14}$/.test(root.subject?.id ?? "")) {
                root.idIsSeq = true;
                root.lookUp();
            }
        }
    }
    // Deferred, so that the request is updated for the new subject first.
    Timer {
        id: soon

        interval: 0

        onTriggered: {
            lookup.clear();
            byId.wanted = "";
            byId.wanted = root.subject?.id ?? "";
            if (byId.wanted === "")
                root.lookUp();
        }
    }
    AnswerFacts {
        id: answer

        call: lookup
        member: "job"
    }
    MessageDetail {
        id: message

        cluster: root.cluster
        subject: ({
                seq: root.seq
            })
    }
    Connections {
        function onJobsChanged(): void {
            if (root.listed)
                root.shell.deselect();
            else if (root.namesakes.length < 2)
                lookup.run();
        }

        target: root.shell
    }
    Notice {
        severity: "warning"
        text: lookup.status === 404 ? qsTr("This queue has no job “%1”. It was not sent to this queue, or its message has been removed.").arg(QueueText.isolated(root.subject?.id ?? "#" + Format.count(root.subject?.seq ?? NaN))) : QueueText.line(lookup.error, 500)
        visible: text !== ""
    }
    Label {
        Layout.fillWidth: true
        text: qsTr("%1 jobs of this queue have the id “%2”. Choose one.").arg(Format.count(root.namesakes.length)).arg(QueueText.isolated(byId.wanted))
        visible: choice.visible
        wrapMode: Text.WordWrap
    }
    FoundList {
        id: choice

        messages: root.namesakes.map(message => Object.assign({}, message, {
                jobs: words.jobsOf(message).filter(job => job.queue === root.subject?.queue),
                more_jobs: false
            }))
        rowsMax: 12.5
        visible: root.namesakes.length > 1

        onChosen: row => root.choose(root.namesakes[row])
    }
    ColumnLayout {
        spacing: Theme.s1
        visible: root.known

        RowLayout {
            Layout.bottomMargin: Theme.s1
            spacing: Theme.s2

            Label {
                font: Theme.display
                text: "#" + Format.count(root.seq)
            }
            JobTag {
                message: ({
                        jobs: [root.job]
                    })
            }
        }
        Label {
            Layout.fillWidth: true
            kind: "small"
            text: root.job.cancelling ? qsTr("It is cancelled, unless this attempt succeeds.") : words.stateOf(root.job) === "purged" ? words.meaning("purged") : ""
            visible: text !== ""
            wrapMode: Text.WordWrap
        }
        FactRow {
            copyable: true
            label: qsTr("Name")
            value: root.job.job?.name ?? ""
            visible: value !== ""
        }
        FactRow {
            copyable: true
            label: qsTr("Reference")
            value: root.job.job?.ref ?? ""
            visible: value !== ""
        }
        FactRow {
            label: qsTr("Attempts")
            value: Format.count(root.job.attempts ?? NaN)
            visible: words.stateOf(root.job) !== "purged"
        }
        FactRow {
            copyable: true
            label: qsTr("Key")
            value: root.job.key ?? ""
            visible: !!root.job.key
        }
        FactRow {
            label: qsTr("Worker")
            value: QueueText.line(root.job.worker ?? "")
            visible: root.job.state === "leased"
        }
        FactRow {
            readonly property var time: root.job.died ?? root.job.expires ?? root.job.due

            label: root.dead ? qsTr("Died") : root.job.state === "leased" ? qsTr("Lease ends") : root.job.retrying ? qsTr("Next attempt") : qsTr("Due")
            value: Format.dateTime(time ?? NaN)
            visible: typeof time === "number"
        }
    }
    TextBox {
        Layout.fillHeight: false
        Layout.fillWidth: true
        label: root.dead || root.job.failed || root.job.state === "cancelled" ? qsTr("Reason") : qsTr("Why the last attempt failed")
        // A long reason scrolls, so that the buttons stay in view.
        lines: Math.max(2, Math.min(input.lineCount + 1, Math.floor(2 * root.height / Theme.control) - 15))
        readOnly: true
        text: root.job.reason || qsTr("no reason was given")
        visible: root.dead || !!root.job.reason
    }
    Report {
        label: qsTr("Result")
        value: root.job.result
    }
    Report {
        label: root.job.state === "leased" ? qsTr("Progress") : qsTr("Last progress")
        value: root.job.progress
    }
    JobActions {
        cluster: root.cluster
        jobState: root.job.state ?? ""
        message: message
        oldNodes: root.listed
        queue: root.subject?.queue ?? ""
        seq: root.seq
        shell: root.shell
        visible: root.known
    }
    JobHistory {
        job: root.job
    }
    JobMessage {
        detail: message
        job: root.job
        queue: root.subject?.queue ?? ""
        shell: root.shell
        visible: root.known
    }
    CurlLine {
        text: lookup.curl
        visible: !root.listed
    }

    /// What a worker has reported.
    component Report: TextBox {
        id: box

        /// Undefined if the worker has reported nothing.
        required property var value

        Layout.fillHeight: false
        Layout.fillWidth: true
        lines: Math.min(8, box.input.lineCount + 1)
        readOnly: true
        text: box.value ?? ""
        visible: box.value !== undefined
    }
}
