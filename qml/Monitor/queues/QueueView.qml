// SPDX-License-Identifier: GPL-3.0-or-later
//
// One queue: its activity, its jobs by state, its schedules and its settings. Or why it cannot be shown.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

FocusScope {
    id: root

    required property Session session
    required property Shell shell
    required property JobBatch batch
    required property string queue
    /// See QueueTabs.
    required property string tab

    readonly property var facts: open.facts
    readonly property bool known: root.facts.ready !== undefined
    readonly property bool forbidden: open.call.status === 403
    readonly property double jobs: words.unsettled(root.facts)
    readonly property bool missing: root.facts.exists === false && root.jobs === 0
    readonly property bool usable: root.known && !root.missing && !root.forbidden
    /// For screenshots: the first answer has arrived.
    readonly property bool settled: root.known || open.call.error !== ""
    readonly property string notice: {
        if (root.facts.exists === false)
            return qsTr("%1 job(s) wait(s) under this name, but no worker has ever asked for them.", "", root.jobs).arg(Format.count(root.jobs));
        if (root.facts.exists === undefined && root.jobs === 0)
            return qsTr("No job waits under this name. These nodes run an earlier version, which does not say whether the queue exists.");
        if (root.facts.ready_counted === false)
            return qsTr("The leader is still counting the jobs of this queue. The numbers are too low until then.");
        return "";
    }

    signal closed

    JobWords {
        id: words
    }
    OpenQueue {
        id: open

        batch: root.batch
        cluster: root.session.cluster
        name: root.queue
        seen: root.visible
        shell: root.shell
        tab: root.tab
    }
    ColumnLayout {
        anchors.fill: parent
        spacing: Theme.s3

        QueueHeader {
            id: header

            queue: open
            usable: root.usable

            onBack: root.closed()
        }
        Notice {
            severity: "warning"
            text: root.forbidden ? "" : QueueText.line(open.call.error || header.error, 500) || (root.usable ? root.notice : "")
            visible: text !== ""
        }
        ConsumeRight {
            cluster: open.cluster
            name: root.queue
            visible: root.forbidden
        }
        EmptyState {
            actionText: qsTr("Show all queues")
            iconName: "search"
            text: qsTr("No job waits under this name, and no worker has asked for it. Check the spelling, also the capital letters.")
            title: qsTr("The queue “%1” does not exist").arg(QueueText.isolated(root.queue))
            visible: root.missing && !root.forbidden

            onAction: root.shell.goTo("queues", {
                show: "worst"
            })
        }
        QueueTabs {
            current: root.tab
            facts: root.facts
            visible: root.usable

            onChosen: tab => root.tab = tab
        }
        Item {
            Layout.fillHeight: true
            Layout.fillWidth: true
            visible: !root.missing && !root.forbidden

            TabPlace {
                file: "QueueActivity.qml"
                queue: open
                shown: root.usable && root.tab === "activity"
            }
            TabPlace {
                file: "JobTable.qml"
                queue: open
                shown: root.usable && ["ready", "leased", "blocked", ...words.ended].includes(root.tab)
            }
            TabPlace {
                file: "DelayedPanel.qml"
                queue: open
                shown: root.usable && root.tab === "delayed"
            }
            TabPlace {
                file: "FailedPanel.qml"
                queue: open
                shown: root.usable && root.tab === "dead"
            }
            TabPlace {
                file: "SchedulesPanel.qml"
                queue: open
                shown: root.usable && root.tab === "schedules"
            }
            TabPlace {
                file: "QueueSettings.qml"
                queue: open
                shown: root.usable && root.tab === "settings"
            }
        }
    }
}
