// SPDX-License-Identifier: MIT
//
// Jobs that a worker has prefetched. Quick handlers would otherwise spend their time waiting for the cluster. Such jobs
// are given back soon if no handler begins them, so their leases need no extension.
import { now, startTimer, stopTimer } from "./time.js";

const quickMs = 2;
const jobsPerSlot = 16;
const heldMsMax = 500;

export class Advance {
    /** The jobs in their order, each with the time at which it is given back. */
    #held = [];
    /** A moving average of the handlers' durations. */
    #paceMs = 5 * quickMs;
    #timer;
    #giveBack;

    /** @param {(message: any) => void} giveBack */
    constructor(giveBack) {
        this.#giveBack = giveBack;
    }

    /** How many jobs to take for each free slot. */
    get depth() {
        return this.#paceMs < quickMs ? jobsPerSlot : 1;
    }

    /** @param {number} ms how long a handler took */
    notePace(ms) {
        this.#paceMs += (ms - this.#paceMs) / 16;
    }

    /** @param {any[]} messages */
    hold(messages) {
        if (messages.length === 0) return;
        const ms = Math.min(heldMsMax, (messages[0].expires_in * 1000) / 3);
        const until = now() + ms;
        if (this.#held.length === 0) {
            stopTimer(this.#timer);
            this.#timer = startTimer(() => this.clear(), ms);
        }
        for (const message of messages) this.#held.push({ message, until });
    }

    /** The next job, if there is one. A handler that blocks the event loop delays the timer, so this checks the time. */
    next() {
        if (this.#held[0]?.until < now()) this.clear();
        return this.#held.shift()?.message;
    }

    /** Gives all jobs back. */
    clear() {
        stopTimer(this.#timer);
        if (this.#held.length > 0) this.#paceMs = 5 * quickMs;
        for (const { message } of this.#held.splice(0)) this.#giveBack(message);
    }
}
