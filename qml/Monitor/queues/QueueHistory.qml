// SPDX-License-Identifier: GPL-3.0-or-later
//
// The depth of a queue and its rates since it was opened. The rates are the growth of its totals between two answers.
import QtQml
import Dsmsg.Monitor
import Dsmsg.Ui

QtObject {
    id: root

    readonly property JobWords words: JobWords {
    }
    readonly property var depths: [root.ready, root.leased, root.delayed, root.blocked, root.dead]
    readonly property var rates: [root.sent, root.done, root.retried, root.died]
    readonly property var rated: ["sent", "done", "retried", "dead"]
    readonly property GrowingCursor cursor: GrowingCursor {
    }
    /// The totals of the previous answer.
    property var totals: undefined

    readonly property ChartSeries ready: ChartSeries {
        fill: 0.12
        name: root.words.title("ready")
        tone: 0
    }
    readonly property ChartSeries leased: ChartSeries {
        name: root.words.title("leased")
        tone: 2
    }
    readonly property ChartSeries delayed: ChartSeries {
        name: root.words.title("delayed")
        tone: 1
    }
    readonly property ChartSeries blocked: ChartSeries {
        name: root.words.title("blocked")
        tone: 7
    }
    readonly property ChartSeries dead: ChartSeries {
        color: Theme.critical
        name: root.words.title("dead")
    }
    readonly property ChartSeries sent: ChartSeries {
        name: qsTr("Sent")
        tone: 0
    }
    readonly property ChartSeries done: ChartSeries {
        fill: 0.12
        name: root.words.title("done")
        tone: 2
    }
    readonly property ChartSeries retried: ChartSeries {
        name: qsTr("Retried")
        tone: 1
    }
    readonly property ChartSeries died: ChartSeries {
        color: Theme.critical
        name: qsTr("Died")
    }

    function note(facts: var): void {
        const seconds = Date.now() / 1000 - root.cursor.now;
        // An answer right after an action would give a rate of a few milliseconds.
        if (seconds >= 0 && seconds < 1)
            return;
        root.cursor.advance();
        const now = root.cursor.now;
        root.words.states.forEach((state, at) => root.depths[at].append(now, facts[state]));
        if (root.totals !== undefined && facts.totals !== undefined)
            root.rated.forEach((total, at) => root.rates[at].append(now, Math.max(0, facts.totals[total] - root.totals[total]) / seconds));
        root.totals = facts.totals;
    }
}
