// SPDX-License-Identifier: MIT
//
// Gathers a worker's results, or its extensions of leases, into requests of which one is in flight at a time.
import { endOfTurn } from "./time.js";

const resultsMax = 1000; // also the limit on follow-up messages
const charactersMax = 1 << 20;
const reportedMax = (256 << 10) / 3; // characters of results and progress; each has up to three bytes

/** Whether the messages of a settlement need a request of their own. @param {import("./settlements.js").Settlement} settlement */
export function isLarge({ send = [] }) {
    return send.length > resultsMax || send.reduce((sum, json) => sum + json.length, 0) > charactersMax;
}

/** @template {{settlement: import("./settlements.js").Settlement}} Entry */
export class Batcher {
    /** @type {Promise<void> | undefined} */
    running;
    /** @type {Entry[]} */
    waiting = [];
    #send;

    /** @param {(batch: Entry[]) => Promise<void>} send never rejects */
    constructor(send) {
        this.#send = send;
    }

    /** @param {Entry} entry */
    add(entry) {
        this.waiting.push(entry);
        this.running ??= this.#run();
    }

    async #run() {
        for (await endOfTurn(); this.waiting.length > 0; await endOfTurn())
            await this.#send(this.waiting.splice(0, this.#fitting()));
        this.running = undefined;
    }

    /** How many entries fit into one request; at least one. */
    #fitting() {
        let messages = 0;
        let characters = 0;
        let reported = 0;
        const end = this.waiting.findIndex(({ settlement: { send = [], reason = "", result = "", progress = "" } }, index) => {
            messages += send.length;
            characters += send.reduce((sum, json) => sum + json.length, reason.length);
            reported += result.length + progress.length;
            const isFull = index === resultsMax || messages > resultsMax || characters > charactersMax || reported > reportedMax;
            return index > 0 && isFull;
        });
        return end < 0 ? this.waiting.length : end;
    }
}
