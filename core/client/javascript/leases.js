// SPDX-License-Identifier: MIT
//
// Watches the jobs whose handlers run: extends their leases, reports their progress, and tells a handler to stop.
// If it has not ended after a grace period, the worker goes on without it. Until the handler ends, the cluster is told that
// it is stopping, so that its job keeps a key or a place in a limit of concurrency.
import { Batcher } from "./batcher.js";
import { Serialized } from "./cluster.js";
import { now, startTimer, stopTimer } from "./time.js";
import { actionJson, valueJson } from "./wire.js";

const checkMs = 1000; // between two checks for cancellation
const progressMs = 100; // between two reports of a job's progress
const progressBytesMax = 4096;
const stopGraceMs = 10_000; // after a job is cancelled or over its max_time
const deadlineGraceMs = 1000; // after the timeout of stop()

const heldKey = Symbol("held");
// A signal is costly to make, so a getter makes it. Messages share the getter: V8 would collect one of their own only late.
/** @type {PropertyDescriptor & ThisType<any>} */
const signalProperty = {
    get() {
        const held = this[heldKey];
        return held.replaced ?? (held.lost ??= new AbortController()).signal;
    },
    set(signal) {
        this[heldKey].replaced = signal;
    },
};

export class Leases {
    /** Whether all nodes support checks, progress, results and prefetching. */
    acceptsReports = false;
    /** Whether all nodes know `sends` and `stopping`. */
    knowsFlows = false;
    #cluster;
    #path;
    #seconds;
    #held = new Set();
    /** @type {Batcher<any>} */
    #batcher = new Batcher((batch) => this.#extend(batch));
    #ended = new AbortController();
    #checks;

    /** @param {import("./cluster.js").Cluster} cluster @param {string} path of the queue @param {number} [seconds] */
    constructor(cluster, path, seconds) {
        this.#cluster = cluster;
        this.#path = path;
        this.#seconds = seconds;
    }

    /**
     * Extends the lease until release(). `message.signal` aborts if the handler should stop. If the job was stopped,
     * `stopped` of the returned object says how it is settled, and `onOverdue` is called after the grace period.
     */
    keep(message, onOverdue) {
        const { lease, msg_id, expires_in, time_left } = message;
        /** @type {any} */
        const held = { lease, msg_id, onOverdue, seconds: this.#seconds ?? Math.max(expires_in, 0.1) };
        // Not enumerable, so that a handler can still copy and serialize the message.
        Object.defineProperty(message, heldKey, { value: held });
        Object.defineProperty(message, "signal", signalProperty);
        Object.defineProperty(message, "reportProgress", { value: (value) => this.#report(held, value) });
        this.#held.add(held);
        this.#note(held, expires_in);
        if (time_left !== undefined)
            held.limit = startTimer(() => this.#stop(held, "the attempt reached its max_time"), time_left * 1000);
        this.#checks ??= startTimer(() => this.#check(), checkMs);
        return held;
    }

    /** The handler has ended, and its large output is on its way. The lease is still extended, but nothing is stopped. */
    handOver(held) {
        held.isHandedOver = true;
        stopTimer(held.grace);
    }

    release(held) {
        this.#held.delete(held);
        for (const timer of [held.timer, held.limit, held.progressTimer, held.grace]) stopTimer(timer);
    }

    /** The timeout of stop() is over. */
    stopAll() {
        for (const held of this.#held) this.#stop(held, "its worker is stopping", { do: "return" }, deadlineGraceMs);
    }

    end() {
        stopTimer(this.#checks);
        this.#ended.abort();
    }

    #report(held, value) {
        held.progress = valueJson("progress", value, progressBytesMax, this.#cluster.encode);
        if (this.acceptsReports && this.#held.has(held))
            held.progressTimer ??= startTimer(() => this.#ask(held, "extend"), progressMs);
    }

    #check() {
        this.#checks = this.#held.size > 0 ? startTimer(() => this.#check(), checkMs) : undefined;
        for (const held of this.#held) if (!held.timer) this.#arm(held);
        for (const held of this.acceptsReports ? this.#held : []) this.#ask(held, "check");
    }

    /** A job is in one request at a time. */
    #ask(held, action) {
        if (held.isOver || (held.stopped && action === "check")) return;
        if (held.settlement) return void (held.isDue ||= action === "extend");
        held.settlement = held.stopped ? { do: "stopping", after: held.seconds } : { do: action };
        if (action === "extend") {
            stopTimer(held.progressTimer);
            held.progressTimer = undefined;
            if (this.acceptsReports && held.progress !== held.reported) held.settlement.progress = held.progress;
        }
        this.#batcher.add(held);
    }

    #note(held, left) {
        held.endsAt = now() + left * 1000;
        this.#plan(held, left);
    }

    /**
     * A max_time cuts a lease short. Then the next request is made at its end.
     * Most jobs end before the next check, so it is that which starts the timer of a late request.
     */
    #plan(held, left) {
        stopTimer(held.timer);
        held.timer = undefined;
        const ms = Math.min(held.seconds / 3, left + 0.05) * 1000;
        held.extendsAt = now() + ms;
        if (ms < 2 * checkMs) this.#arm(held);
    }

    #arm(held) {
        held.timer = startTimer(() => this.#ask(held, "extend"), held.extendsAt - now());
    }

    async #extend(waiting) {
        const batch = waiting.filter((held) => this.#held.has(held));
        if (batch.length === 0) return;
        const body = new Serialized(`{"results":[${batch.map((held) => actionJson(held.lease, held.settlement))}]}`);
        const asking = { body, timeout: Math.min(batch[0].seconds / 3, 10), cancel: this.#ended.signal };
        const answer = await this.#cluster.request("POST", `${this.#path}/settle`, asking).catch(() => undefined);
        for (const [index, held] of batch.entries()) {
            if (!this.#held.has(held)) continue;
            const { settlement, isDue } = held;
            held.settlement = held.isDue = undefined;
            this.#conclude(held, settlement, answer?.results[index]);
            if (isDue) this.#ask(held, "extend");
        }
    }

    #conclude(held, settlement, outcome) {
        if (held.stopped && settlement.do !== "stopping") return; // it was stopped while the request was in flight
        if (outcome?.reason_code === "job_cancelled") {
            held.isOver = true;
            this.#stop(held, "it was cancelled");
        } else if (outcome?.status === "lost") {
            held.isOver = true;
            this.#abort(held, `the lease of job ${held.msg_id} has ended: ${outcome.reason}`);
        } else if (settlement.do !== "check" && outcome?.expires_in !== undefined) {
            held.reported = settlement.progress ?? held.reported;
            this.#note(held, outcome.expires_in);
        } else if (settlement.do !== "check") {
            // The next request follows soon, also after the lease's time: a change of leader may have made it longer.
            if (now() > held.endsAt) this.#abort(held, `the lease of job ${held.msg_id} has ended: no node extended it`);
            this.#plan(held, 1);
        }
    }

    /** @param {any} held @param {string} reason @param {import("./settlements.js").Settlement} settlement */
    #stop(held, reason, settlement = { do: "retry", reason }, graceMs = stopGraceMs) {
        if (held.isHandedOver || (held.stopped && graceMs === stopGraceMs)) return;
        held.stopped ??= settlement;
        held.isOver = !this.knowsFlows || graceMs !== stopGraceMs;
        this.#ask(held, "extend");
        stopTimer(held.grace);
        held.grace = startTimer(() => {
            held.isOverdue = true;
            held.onOverdue();
        }, graceMs);
        this.#abort(held, `job ${held.msg_id} was stopped: ${reason}`);
    }

    #abort(held, sentence) {
        if (held.isHandedOver || held.lost?.signal.aborted) return;
        this.#cluster.report(sentence);
        (held.lost ??= new AbortController()).abort(new Error(sentence));
    }
}
