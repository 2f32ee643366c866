// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the states of a job are called, and what they mean.
import QtQml
import Dsmsg.Monitor

QtObject {
    id: root

    /// The states in which a queue counts its jobs.
    readonly property var states: ["ready", "leased", "delayed", "blocked", "dead"]
    readonly property var ended: ["done", "failed", "cancelled", "purged"]
    /// A queue with ready jobs lacks workers when none has polled it for this long.
    readonly property int idleSeconds: 60

    /// The job's state as in the API, but "failed", "retrying" if it awaits a retry, and "purged" also if an earlier release has recorded no success. "": no job.
    function stateOf(job: var): string {
        return job?.failed ? "failed" : job?.retrying ? "retrying" : job?.state === "done" && job.attempts === 0 ? "purged" : job?.state ?? "";
    }

    /// The jobs of a message from GET /find. The one that most needs attention comes first.
    function jobsOf(message: var): var {
        const order = ["dead", "failed", "retrying", "blocked", "delayed", "ready", "leased", "cancelled", "purged", "done"];
        return Array.from(message?.jobs ?? []).sort((one, other) => order.indexOf(root.stateOf(one)) - order.indexOf(root.stateOf(other)));
    }

    /// "Dead", or "Dead +2" for a message that is a job of three queues; "" for one that is no job.
    function summary(message: var): string {
        const jobs = root.jobsOf(message);
        return root.title(root.stateOf(jobs[0])) + (jobs.length > 1 ? " +" + (jobs.length - 1) : "") + (message?.more_jobs ? "…" : "");
    }

    function title(state: string): string {
        return {
            ready: qsTr("Ready"),
            leased: qsTr("Leased"),
            delayed: qsTr("Delayed"),
            retrying: qsTr("Retrying"),
            blocked: qsTr("Blocked"),
            dead: qsTr("Dead"),
            done: qsTr("Done"),
            failed: qsTr("Failed"),
            purged: qsTr("Purged"),
            cancelled: qsTr("Cancelled"),
            open: qsTr("Open"),
            removed: qsTr("Removed"),
            all: qsTr("All")
        }[state] ?? "";
    }

    function meaning(state: string): string {
        return {
            ready: qsTr("A ready job goes to the next worker that asks."),
            leased: qsTr("A job is leased while a worker has it."),
            delayed: qsTr("A delayed job was sent for later, or waits for its next attempt."),
            blocked: qsTr("A blocked job waits for an earlier job with the same key, or for its predecessors."),
            dead: qsTr("A job is dead when all its attempts have failed, or when a worker has declared it dead."),
            retrying: qsTr("After a failed attempt, a job waits for its next attempt."),
            done: qsTr("A done job is listed as long as its message is kept."),
            failed: qsTr("A failed job is not retried by the queue, because its worker has its own retry rules. You can run it again for a week."),
            purged: qsTr("The job was purged: discarded without running again. A job that was done under release 1.0 looks the same, because that release recorded no attempts."),
            cancelled: qsTr("A job is cancelled by a person, by its worker, by a newer job with the same unique name, or when its time to live ends.")
        }[state] ?? "";
    }

    function groupLimit(limit: string): string {
        return {
            paused: qsTr("The group is paused."),
            put_off: qsTr("A worker has postponed the group."),
            concurrency: qsTr("The group has reached its concurrency limit."),
            rate: qsTr("The group has reached its rate limit.")
        }[limit] ?? "";
    }

    /// Opens a hit of a JobSearch.
    function open(shell: Shell, hit: var): void {
        if (hit.stored)
            shell.select("message", {
                seq: hit.seq
            });
        else
            shell.goTo("queues", hit.seq === undefined ? hit : {
                job: hit
            });
    }

    function unsettled(facts: var): real {
        return facts.ready + facts.leased + facts.delayed + facts.blocked + facts.dead;
    }

    function lacksWorkers(facts: var, idleSeconds: int): bool {
        return facts.ready > 0 && !facts.paused && facts.idle >= idleSeconds;
    }
}
