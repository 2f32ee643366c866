// SPDX-License-Identifier: GPL-3.0-or-later
//
// One of the two questions of the overview, and its answer in a sentence.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Ui

Rectangle {
    id: root

    required property string question
    required property string answer
    /// "good", "warning", "critical" or "".
    required property string severity

    readonly property bool ill: root.severity === "warning" || root.severity === "critical"

    Layout.fillHeight: true
    Layout.fillWidth: true
    Layout.preferredWidth: 1
    border.color: !root.ill ? Theme.border : Theme.scheme === Theme.Contrast ? Theme.severity(root.severity) : Theme.alpha(Theme.severity(root.severity), 0.35)
    border.width: Theme.line
    color: root.ill ? Theme.severitySoft(root.severity) : Theme.surface
    implicitHeight: row.implicitHeight + 2 * Theme.s3
    radius: Theme.radius

    KeepClear {
    }
    RowLayout {
        id: row

        anchors.left: parent.left
        anchors.margins: Theme.s3
        anchors.right: parent.right
        anchors.top: parent.top
        spacing: Theme.s3

        Icon {
            Layout.alignment: Qt.AlignTop
            Layout.topMargin: Theme.s1
            color: Theme.severity(root.severity)
            name: root.severity === "" ? "circle-help" : Theme.severityIcon(root.severity)
            size: Theme.row
        }
        ColumnLayout {
            spacing: 0

            Label {
                Layout.fillWidth: true
                kind: "small"
                text: root.question
            }
            Label {
                Accessible.role: Accessible.Heading
                Layout.fillWidth: true
                kind: "heading"
                maximumLineCount: 8
                text: root.answer
                wrapMode: Text.Wrap
            }
        }
    }
}
