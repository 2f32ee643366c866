// SPDX-License-Identifier: MIT
//
// Extends the leases of the jobs whose handlers run, and tells a handler when its lease is lost.
import { Batcher } from "./batcher.js";
import { now, startTimer, stopTimer } from "./time.js";

const extension = { do: "extend" };

export class Leases {
    #cluster;
    #path;
    #seconds;
    #batcher = new Batcher((batch) => this.#extend(batch));
    #ended = new AbortController();

    /** @param {import("./cluster.js").Cluster} cluster @param {string} path of the queue @param {number} seconds */
    constructor(cluster, path, seconds) {
        this.#cluster = cluster;
        this.#path = path;
        this.#seconds = seconds;
    }

    /** Extends the lease until the returned function is called. `message.signal` aborts if the lease ends first. */
    keep(message) {
        const { lease, msg_id } = message;
        /** @type {any} */
        const held = { lease, msg_id, settlement: extension, isDone: false };
        // Not enumerable, so that a handler can still copy and serialize the message. A signal is costly to make.
        Object.defineProperty(message, "signal", {
            get: () => held.replaced ?? (held.lost ??= new AbortController()).signal,
            set: (signal) => (held.replaced = signal),
        });
        this.#note(held, message.expires_in);
        return () => {
            held.isDone = true;
            stopTimer(held.timer);
        };
    }

    end() {
        this.#ended.abort();
    }

    #note(held, left) {
        held.endsAt = now() + left * 1000;
        this.#plan(held, left);
    }

    /** The queue's max_time cuts a lease short. Then the next request is made at its end. */
    #plan(held, left) {
        held.timer = startTimer(() => this.#batcher.add(held), Math.min(this.#seconds / 3, left + 0.05) * 1000);
    }

    async #extend(waiting) {
        const batch = waiting.filter((held) => !held.isDone);
        if (batch.length === 0) return;
        const body = { results: batch.map(({ lease }) => ({ lease, ...extension })) };
        const asking = { body, timeout: this.#seconds / 3, cancel: this.#ended.signal };
        const answer = await this.#cluster.request("POST", `${this.#path}/settle`, asking).catch(() => undefined);
        for (const [index, held] of batch.entries()) {
            if (held.isDone) continue;
            const outcome = answer?.results[index];
            if (outcome?.status === "lost") this.#lose(held, outcome.reason);
            else if (outcome?.expires_in !== undefined) this.#note(held, outcome.expires_in);
            else this.#miss(held);
        }
    }

    /** The next request follows soon, also after the lease's time: a change of leader may have made it longer. */
    #miss(held) {
        if (now() > held.endsAt) this.#lose(held, "no node has extended it");
        this.#plan(held, 1);
    }

    #lose(held, reason) {
        if (held.lost?.signal.aborted) return;
        const sentence = `the lease of message ${held.msg_id} has ended: ${reason}`;
        this.#cluster.report(sentence);
        (held.lost ??= new AbortController()).abort(new Error(sentence));
    }
}
