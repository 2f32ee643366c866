// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the states of a job are called, and what they mean.
import QtQml

QtObject {
    readonly property var states: ["ready", "leased", "delayed", "blocked", "dead"]
    /// A queue with ready jobs lacks workers when none has asked for so long.
    readonly property int idleSeconds: 60

    function title(state: string): string {
        return {
            ready: qsTr("Ready"),
            leased: qsTr("At work"),
            delayed: qsTr("Delayed"),
            blocked: qsTr("Blocked"),
            dead: qsTr("Dead"),
            done: qsTr("Done"),
            cancelled: qsTr("Cancelled")
        }[state] ?? "";
    }

    function meaning(state: string): string {
        return {
            ready: qsTr("A ready job goes to the next worker that asks."),
            leased: qsTr("A job is at work while a worker has it."),
            delayed: qsTr("A delayed job was sent for later, or waits for its next attempt."),
            blocked: qsTr("A blocked job waits for an earlier job with the same key."),
            dead: qsTr("A job is dead when all its attempts have failed, or a worker has given it up.")
        }[state] ?? "";
    }

    /// All jobs that are not settled, of an answer about a queue.
    function unsettled(facts: var): real {
        return facts.ready + facts.leased + facts.delayed + facts.blocked + facts.dead;
    }

    /// Whether jobs are ready and no worker has asked for so long.
    function lacksWorkers(facts: var, idleSeconds: int): bool {
        return facts.ready > 0 && !facts.paused && facts.idle >= idleSeconds;
    }
}
