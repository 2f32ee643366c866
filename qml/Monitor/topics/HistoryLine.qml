// SPDX-License-Identifier: GPL-3.0-or-later
//
// One value in the history of a topic.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Monitor
import Dsmsg.Ui

TableRow {
    id: root

    required property TopicWords words
    // The fields of TopicHistory
    required property double seq
    required property double at
    required property string preview
    required property string binaryType
    required property double size
    required property bool retained

    Accessible.name: time.text + ": " + value.text
    implicitHeight: Theme.row
    radius: Theme.radiusSmall

    RowLayout {
        anchors.fill: parent
        anchors.leftMargin: Theme.s2
        anchors.rightMargin: Theme.s3
        spacing: Theme.s2

        Label {
            id: time

            Accessible.ignored: true
            font: Theme.smallFigure
            kind: "small"
            text: root.words.moment(root.at)
        }
        Label {
            id: value

            Accessible.ignored: true
            Layout.fillWidth: true
            kind: "mono"
            text: root.words.value(root.preview, root.binaryType, root.size, root.retained)
        }
        Tag {
            text: qsTr("retained")
            visible: root.retained && root.size > 0
        }
    }
}
