// SPDX-License-Identifier: GPL-3.0-or-later
//
// The jobs of a queue that are ready, leased, delayed or blocked. More are read when the end comes into view.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property OpenQueue queue

    readonly property string jobState: root.queue.tab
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
        cells: [qsTr("Job"), qsTr("Payload"), root.jobState === "leased" ? qsTr("Worker") : qsTr("Key"), qsTr("Attempts"), root.jobState === "leased" ? qsTr("Taken") : qsTr("Due")]
        heading: true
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

            cells: ["#" + Format.count(row.seq), row.preview, root.jobState === "leased" ? row.worker : row.key, Format.count(row.attempts), Format.dateTime(row.time)]
            current: ListView.isCurrentItem && list.activeFocus
            width: list.width

            onChosen: list.choose(row.index)
        }
    }
    EmptyState {
        busy: !root.settled
        iconName: jobs.error !== "" ? "triangle-alert" : "inbox"
        text: QueueText.line(jobs.error, 500) || (!jobs.known ? "" : jobs.oldNodes ? qsTr("These nodes run an earlier version, which lists only dead jobs.") : words.meaning(root.jobState))
        title: jobs.error !== "" || jobs.oldNodes ? qsTr("The jobs cannot be listed") : jobs.known ? qsTr("No job is in this state") : ""
        visible: !list.visible
    }
    Label {
        Layout.fillWidth: true
        Layout.margins: Theme.s2
        horizontalAlignment: Text.AlignHCenter
        kind: "faint"
        text: QueueText.line(jobs.error) || (jobs.more && jobs.count >= jobs.most ? qsTr("These are the first %1 jobs. Find any other one by its id.").arg(Format.count(jobs.count)) : "")
        visible: list.visible && text !== ""
    }
}
