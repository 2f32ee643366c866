// SPDX-License-Identifier: GPL-3.0-or-later
//
// One row for each clock on a common axis: its offset and the uncertainty of that. The tooltip has the details.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Layouts
import QtQuick.Templates as T
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property ClockRows rows

    readonly property int nameWidth: Theme.control * 2
    readonly property int figureWidth: Theme.control * 5

    /// A clock was clicked: its NodeState or PeerState.
    signal chosen(var clock)

    spacing: 0

    BandAxis {
        Layout.leftMargin: Theme.s2 + root.nameWidth + Theme.s3
        Layout.rightMargin: Theme.s2 + root.figureWidth + Theme.s3
        reach: root.rows.reachMs
    }
    Rows {
        id: lines

        Repeater {
            model: root.rows

            T.AbstractButton {
                id: row

                required property int index
                required property string name
                required property QtObject clock
                required property double offsetMs
                required property double boundMs
                required property double drift
                required property double delayMs
                required property double agoS
                required property string exchanges
                required property int freshness

                readonly property color tone: Theme.series(row.index)

                Accessible.description: tip.text
                Accessible.name: qsTr("%1: %2, to within %3").arg(row.name).arg(Format.signedMs(row.offsetMs)).arg(Format.ms(row.boundMs))
                Accessible.role: Accessible.Button
                focusPolicy: Qt.StrongFocus
                implicitHeight: Theme.control
                leftPadding: Theme.s2
                rightPadding: Theme.s2
                width: lines.width

                onClicked: root.chosen(row.clock)

                background: Rectangle {
                    color: row.down ? Theme.pressed : row.hovered ? Theme.hover : "transparent"
                    radius: Theme.radiusSmall

                    FocusRing {
                        gap: -2
                        shown: row.visualFocus
                    }
                }
                contentItem: RowLayout {
                    opacity: row.freshness > 0 ? 0.6 : 1
                    spacing: Theme.s3

                    Rectangle {
                        color: row.tone
                        implicitHeight: Theme.s2
                        implicitWidth: Theme.s2
                        radius: width / 2
                    }
                    Label {
                        Layout.preferredWidth: root.nameWidth - Theme.s2 - Theme.s3
                        kind: "strong"
                        text: row.name
                    }
                    BandTrack {
                        Layout.fillHeight: true
                        bound: row.boundMs
                        color: row.tone
                        faded: row.freshness > 1
                        reach: root.rows.reachMs
                        value: row.offsetMs

                        Hatch {
                            anchors.fill: parent
                            color: Theme.alpha(Theme.textFaint, 0.4)
                            visible: row.freshness >= 2
                        }
                    }
                    Label {
                        Layout.preferredWidth: root.figureWidth
                        horizontalAlignment: Text.AlignRight
                        kind: "figure"
                        text: Format.signedMs(row.offsetMs) + (isNaN(row.boundMs) ? "" : " ± " + Format.ms(row.boundMs))
                    }
                }
                HoverTip {
                    id: tip

                    shown: row.hovered || row.visualFocus
                    text: qsTr("Drift %1, round trip %2.").arg(Format.ppm(row.drift)).arg(Format.ms(row.delayMs)) + (isNaN(row.agoS) ? "" : " " + qsTr("Asked %1.").arg(Format.age(row.agoS * 1000))) + (row.exchanges === "" ? "" : " " + qsTr("%1 exchanges succeeded.").arg(row.exchanges))
                }
            }
        }
    }
}
