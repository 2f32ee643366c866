// SPDX-License-Identifier: GPL-3.0-or-later
//
// The jobs of a queue that are in one state, except the dead and the retrying ones. More are read when the end comes into view.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property OpenQueue queue
    property string jobState: root.queue.tab

    /// The title of the column for what workers have reported; "": there is none.
    readonly property string reportTitle: ({
            leased: qsTr("Progress"),
            done: qsTr("Result"),
            delayed: qsTr("Reason"),
            failed: qsTr("Reason"),
            cancelled: qsTr("Reason")
        })[root.jobState] ?? ""
    readonly property bool ended: words.ended.includes(root.jobState)
    /// For screenshots: the first answer has arrived.
    readonly property bool settled: jobs.known || jobs.error !== ""

    function show(job: var): void {
        root.queue.showJob({
            seq: job.seq
        });
    }

    Accessible.name: words.title(root.jobState)
    padding: Theme.line
    spacing: 0

    JobWords {
        id: words
    }
    JobList {
        id: jobs

        active: root.visible
        cluster: root.queue.cluster
        jobState: root.jobState
        queue: root.queue.name
        steady: list.aimed

        onQuestionChanged: list.rewind()
    }
    Connections {
        function onJobsChanged(): void {
            jobs.refresh();
        }

        target: root.queue.shell
    }
    JobLine {
        Layout.fillWidth: true
        cells: [qsTr("Job"), qsTr("Id"), qsTr("Payload"), root.reportTitle, root.jobState === "leased" ? qsTr("Worker") : qsTr("Key"), qsTr("Attempts"), root.jobState === "leased" ? qsTr("Taken") : root.ended ? qsTr("Sent") : qsTr("Due")]
        heading: true
        reports: root.reportTitle !== ""
    }
    Divider {
    }
    TableList {
        id: list

        Accessible.name: words.title(root.jobState)
        model: jobs
        visible: jobs.known && jobs.count > 0

        onAtYEndChanged: {
            if (list.atYEnd && list.contentY > list.originY)
                jobs.readMore();
        }
        onChosen: row => root.show(jobs.get(row))

        delegate: JobLine {
            id: row

            required property int index
            required property double seq
            required property int attempts
            required property double time
            required property string key
            required property string worker
            required property string preview
            required property string msgId
            required property string report
            required property bool purged

            cells: ["#" + Format.count(row.seq), row.msgId, row.preview, row.purged ? qsTr("closed without a success") : row.report, root.jobState === "leased" ? row.worker : row.key, Format.count(row.attempts), Format.dateTime(row.time)]
            current: ListView.isCurrentItem && list.activeFocus
            reports: root.reportTitle !== ""
            width: list.width

            onChosen: list.choose(row.index)
        }
    }
    EmptyState {
        busy: !root.settled
        iconName: jobs.error !== "" ? "triangle-alert" : "inbox"
        text: QueueText.line(jobs.error, 500) || (!jobs.known ? "" : jobs.oldNodes ? qsTr("These nodes run an earlier version, which lists only dead jobs.") : jobs.more ? qsTr("Not all of this long queue was searched. Find a job by its id.") : root.jobState === "delayed" ? qsTr("Here are the jobs that were sent for later, rescheduled, or put off by a worker.") : words.meaning(root.jobState))
        title: jobs.error !== "" || jobs.oldNodes ? qsTr("The jobs cannot be listed") : jobs.more ? qsTr("No such job was found") : jobs.known ? qsTr("No job is in this state") : ""
        visible: !list.visible
    }
    Label {
        Layout.fillWidth: true
        Layout.margins: Theme.s2
        horizontalAlignment: Text.AlignHCenter
        kind: "faint"
        text: QueueText.line(jobs.error) || (jobs.cut ? (root.ended ? qsTr("These are the latest %1 jobs. Find any other one by its id.") : qsTr("These are the first %1 jobs. Find any other one by its id.")).arg(Format.count(jobs.count)) : "")
        visible: list.visible && text !== ""
    }
}
