// SPDX-License-Identifier: GPL-3.0-or-later
//
// The line above the failed jobs: it selects all of them, and says which ones are shown.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property FailedJobs jobs
    required property bool retries
    required property bool reruns
    required property bool mayManage
    /// The number of dead jobs in the queue.
    required property double dead

    readonly property string about: {
        if (root.jobs.selected > 0)
            return qsTr("%1 of %2 selected").arg(Format.count(root.jobs.selected)).arg(Format.count(root.jobs.count));
        const shown = (root.jobs.group >= 0 ? qsTr("%1 job(s) with this reason", "", root.jobs.count) : root.retries ? qsTr("%1 job(s), the next one first", "", root.jobs.count) : qsTr("%1 job(s), most recent failure first", "", root.jobs.count)).arg(Format.count(root.jobs.count));
        if (root.retries)
            return root.jobs.more ? qsTr("%1. Only the %2 that are due first are loaded.").arg(shown).arg(Format.count(root.jobs.total)) : shown;
        if (root.reruns)
            return root.jobs.more ? qsTr("%1. Only the %2 that were sent last are loaded.").arg(shown).arg(Format.count(root.jobs.total)) : shown;
        if (root.jobs.steady && !root.jobs.more && root.jobs.search === "" && root.jobs.total !== root.dead)
            return qsTr("%1. The list does not update while you point at it.").arg(shown);
        if (!root.jobs.more)
            return shown;
        const read = root.jobs.oldNodes ? qsTr("%1. Of %2 dead jobs, only the %3 that were sent first are loaded.") : qsTr("%1. Of %2 dead jobs, only the %3 that were sent last are loaded.");
        return read.arg(shown).arg(Format.count(root.dead)).arg(Format.count(root.jobs.total));
    }

    Layout.fillHeight: false
    Layout.fillWidth: true
    spacing: 0

    RowLayout {
        Layout.leftMargin: Theme.s4
        Layout.minimumHeight: Theme.control
        Layout.rightMargin: Theme.s2
        spacing: Theme.s1

        CheckRow {
            Accessible.name: qsTr("Select all")
            checkState: root.jobs.selected === 0 ? Qt.Unchecked : root.jobs.selected === root.jobs.count ? Qt.Checked : Qt.PartiallyChecked
            nextCheckState: () => checkState
            visible: root.mayManage

            onClicked: root.jobs.toggleAll()
        }
        Label {
            Layout.fillWidth: true
            kind: "small"
            text: root.about
        }
        ActionButton {
            font: Theme.smallStrong
            implicitHeight: Theme.row
            kind: "quiet"
            text: qsTr("Show all reasons")
            visible: root.jobs.group >= 0

            onClicked: root.jobs.group = -1
        }
        CurlLine {
            brief: true
            text: root.jobs.curl
        }
    }
    Divider {
    }
}
