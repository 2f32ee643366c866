// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of an open queue: "activity", "all" while one name is chosen, each state of its jobs, the open ones with their number, "schedules" and "settings".
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import QtQuick.Templates as T
import Dsmsg.Monitor
import Dsmsg.Ui

Item {
    id: root

    required property string current
    /// The answer about the queue.
    required property var facts
    required property bool named

    signal chosen(string tab)

    Accessible.name: qsTr("Views of the queue")
    Accessible.role: Accessible.PageTabList
    Layout.fillWidth: true
    implicitHeight: flow.height

    JobWords {
        id: words
    }
    Divider {
        anchors.bottom: parent.bottom
        width: parent.width
    }
    Flow {
        id: flow

        width: parent.width

        Repeater {
            model: ["activity", "all", ...words.states, ...words.ended, "schedules", "settings"]

            T.AbstractButton {
                id: tab

                required property string modelData

                readonly property bool open: root.current === tab.modelData
                readonly property bool counts: words.states.includes(tab.modelData)
                readonly property double jobs: tab.counts ? root.facts[tab.modelData] ?? NaN : NaN

                Accessible.checked: tab.open
                Accessible.description: words.meaning(tab.modelData)
                Accessible.name: tab.counts ? tab.text + ": " + Format.count(tab.jobs) : tab.text
                Accessible.role: Accessible.PageTab
                focusPolicy: Qt.StrongFocus
                implicitHeight: Theme.control + Theme.s1
                implicitWidth: implicitContentWidth + leftPadding + rightPadding
                leftPadding: Theme.s2 + 2
                rightPadding: Theme.s2 + 2
                visible: tab.modelData === "all" ? root.named : tab.modelData === "purged" ? tab.open || (!root.named && root.facts.totals?.dropped > 0) : tab.modelData !== "failed" || tab.open || root.facts.totals?.failed > 0
                text: words.title(tab.modelData) || (tab.modelData === "activity" ? qsTr("Activity") : tab.modelData === "schedules" ? qsTr("Schedules") : qsTr("Settings"))

                Keys.onReturnPressed: tab.clicked()
                onClicked: root.chosen(tab.modelData)

                background: Rectangle {
                    color: tab.hovered ? Theme.hover : "transparent"
                    radius: Theme.radiusSmall

                    Rectangle {
                        anchors.bottom: parent.bottom
                        color: Theme.accent
                        height: Theme.focusLine
                        visible: tab.open
                        width: parent.width
                    }
                    FocusRing {
                        gap: -Theme.focusLine
                        shown: tab.visualFocus
                    }
                }
                contentItem: Row {
                    spacing: Theme.s1 + 2

                    Label {
                        Accessible.ignored: true
                        anchors.verticalCenter: parent.verticalCenter
                        color: tab.open ? Theme.text : Theme.textDim
                        font: Theme.bodyStrong
                        text: tab.text
                    }
                    Label {
                        Accessible.ignored: true
                        anchors.verticalCenter: parent.verticalCenter
                        color: tab.jobs === 0 ? Theme.textDim : tab.modelData === "dead" ? StateLook.ink("dead") : Theme.text
                        font: Theme.figure
                        text: Format.count(tab.jobs)
                        visible: tab.counts
                    }
                }
            }
        }
    }
}
