// SPDX-License-Identifier: GPL-3.0-or-later
//
// The waiting jobs of all queues in the last five minutes. The nodes keep no such history, so it begins when the
// overview is first opened.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Ui

ColumnLayout {
    id: root

    required property Session session

    readonly property var totals: root.session.work.totals

    spacing: Theme.s1

    onTotalsChanged: pause.restart()

    // Answers that come shortly after each other make one point.
    Timer {
        id: pause

        interval: 500

        onTriggered: {
            const now = root.session.cluster.clusterTs;
            if (isNaN(now))
                return;
            waiting.append(now, root.totals.waiting);
            cursor.now = now;
        }
    }
    Connections {
        function onConnectedAnew(): void {
            waiting.clear();
        }

        target: root.session.cluster
    }
    ChartSeries {
        id: waiting

        color: StateLook.ink("ready")
        fill: 0.28
        name: qsTr("waiting")
    }
    Label {
        id: title

        Layout.fillWidth: true
        Layout.leftMargin: Theme.s2
        kind: "small"
        text: qsTr("Waiting jobs, the last five minutes")
    }
    Chart {
        atLeast: 10
        gap: 60
        name: title.text
        series: [waiting]

        cursor: ChartCursor {
            id: cursor

            span: 300
        }
    }
}
