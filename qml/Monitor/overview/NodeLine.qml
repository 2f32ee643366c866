// SPDX-License-Identifier: GPL-3.0-or-later
//
// One node on the overview: its role, how far it has come and how well its clock is known, or why it does not answer.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

OverviewRow {
    id: root

    required property NodeState node

    readonly property bool known: root.node.freshness !== NodeState.Freshness.Never
    readonly property bool fresh: root.node.freshness === NodeState.Freshness.Fresh
    readonly property bool ill: root.node.problem !== "" && root.node.link !== NodeState.Link.Polling
    readonly property string look: root.ill ? (root.node.link === NodeState.Link.Down ? "down" : "silent") : root.node.leads ? "leader" : root.node.role === NodeState.Candidate ? "candidate" : ""
    readonly property color ink: StateLook.ink(root.look)
    readonly property string stateText: root.ill || !root.known ? root.node.linkText : root.node.roleText
    readonly property string facts: {
        // The drawer has the details of the problem, and advice.
        if (root.ill)
            return root.node.problem.split(". ")[0];
        if (!root.known)
            return "";
        const lag = root.node.lag < 0 ? Format.dash() : Format.count(root.node.lag);
        return qsTr("commit %1, lag %2, clock ±%3").arg(Format.count(root.node.commit)).arg(lag).arg(Format.ms(root.node.boundMs));
    }

    Accessible.name: `${root.node.name}, ${root.stateText}, ${root.facts}, ${root.node.ageText}`
    paper: root.look === "" ? "transparent" : StateLook.paper(root.look)

    Icon {
        color: root.ink
        name: StateLook.icon(root.look) || (root.node.role === NodeState.Learner ? "eye" : "circle-dot")
        size: Theme.iconSmall + 2
    }
    Label {
        Accessible.ignored: true
        Layout.maximumWidth: root.width * 0.35
        elide: Text.ElideMiddle
        font: Theme.figure
        text: root.node.name
    }
    Label {
        Accessible.ignored: true
        color: root.ink
        font: Theme.smallStrong
        text: root.stateText
    }
    Label {
        id: facts

        Accessible.ignored: true
        Layout.fillWidth: true
        Layout.preferredWidth: 1
        font: Theme.smallFigure
        horizontalAlignment: Text.AlignRight
        kind: "small"

        // Behind another page it waits, or the window would be painted for it.
        Binding on text {
            restoreMode: Binding.RestoreNone
            value: root.known && !root.fresh ? qsTr("%1: %2").arg(root.node.ageText).arg(root.facts) : root.facts
            when: facts.visible
        }
    }
}
