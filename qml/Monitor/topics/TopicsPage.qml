// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tree of topics with their last values, beside the clients that are connected.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Page {
    id: root

    required property Session session
    required property Shell shell

    /// For screenshots: the first answer has arrived.
    readonly property bool settled: topics.settled

    subtitle: qsTr("The last value of each topic, and the connected clients.")
    title: qsTr("Topics")

    RowLayout {
        Layout.fillHeight: true
        Layout.fillWidth: true
        spacing: Theme.s4

        TopicsPanel {
            id: topics

            Layout.fillHeight: true
            Layout.fillWidth: true
            Layout.preferredWidth: 60
            active: root.visible
            cluster: root.session.cluster
        }
        ClientsPanel {
            Layout.fillHeight: true
            Layout.fillWidth: true
            Layout.preferredWidth: 40
            active: root.visible
            cluster: root.session.cluster
        }
    }
}
