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
        color: StateLook.ink("ready")
        fill: 0.12
        name: root.words.title("ready")
    }
    readonly property ChartSeries leased: ChartSeries {
        color: StateLook.ink("leased")
        name: root.words.title("leased")
    }
    readonly property ChartSeries delayed: ChartSeries {
        color: StateLook.ink("delayed")
        name: root.words.title("delayed")
    }
    readonly property ChartSeries blocked: ChartSeries {
        color: StateLook.ink("blocked")
        dashed: true
        name: root.words.title("blocked")
    }
    readonly property ChartSeries dead: ChartSeries {
        color: StateLook.ink("dead")
        name: root.words.title("dead")
    }
    readonly property ChartSeries sent: ChartSeries {
        color: StateLook.ink("ready")
        name: qsTr("Sent")
    }
    readonly property ChartSeries done: ChartSeries {
        color: StateLook.ink("done")
        fill: 0.12
        name: root.words.title("done")
    }
    readonly property ChartSeries retried: ChartSeries {
        color: StateLook.ink("retrying")
        name: qsTr("Retried")
    }
    readonly property ChartSeries died: ChartSeries {
        color: StateLook.ink("dead")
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
