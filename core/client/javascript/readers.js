// SPDX-License-Identifier: MIT
//
// Subscriptions and inboxes: long polls that go on at another node when theirs dies.
import { nameInUrl } from "./errors.js";
import { check, checkOptions, flag, signal, text, whole } from "./options.js";
import { onAbort, withGrace } from "./time.js";

const waitSeconds = 5; // how long one long poll waits for new messages
const paging = `wait=${waitSeconds}&limit=200`;

/** @typedef {import("./cluster.js").Cluster} Cluster */

/**
 * @param {Cluster} cluster @param {AbortSignal} stopped the client's @param {string} name @param {any} options
 * @param {string[]} notices the members of a page that are reported
 */
export async function* subscribe(cluster, stopped, name, options, notices = ["renumbered", "gap", "beyond_end"]) {
    check("the name", name, text);
    checkOptions(options, { after: whole, cluster_id: text, filter: text, local: flag, signal });
    let { after = 0, cluster_id = "" } = options;
    const only =
        (name && `&recipient=${nameInUrl(name)}`) +
        (options.filter ? `&filter=${encodeURIComponent(options.filter)}` : "") +
        (options.local ? "&consistency=local" : "");
    const end = new AbortController();
    const forget = onAbort([stopped, options.signal], () => end.abort());
    try {
        while (!end.signal.aborted) {
            const path = `/messages?after=${after}&cluster_id=${cluster_id}&${paging}${only}`;
            const page = await cluster.request("GET", path, { timeout: Infinity, cancel: end.signal });
            if (!page) return;
            for (const notice of notices) if (page[notice]) cluster.report(page[notice].text);
            ({ next_after: after, cluster_id } = page);
            for (const message of page.messages) {
                if (end.signal.aborted) return;
                yield { ...message, cluster_id };
            }
        }
    } finally {
        forget();
    }
}

/**
 * @param {Cluster} cluster @param {AbortSignal} stopped the client's @param {string} name @param {any} options
 * @param {(acknowledging: Promise<void>) => void} track makes the client wait for this when it stops
 */
export async function* inbox(cluster, stopped, name, options, track) {
    checkOptions(options, { signal });
    const path = `/inbox/${nameInUrl(name)}`;
    const end = new AbortController();
    const forget = onAbort([stopped, options.signal], () => end.abort());
    const cursor = new Cursor(cluster, path, end.signal, track);
    try {
        while (!end.signal.aborted) {
            const page = await cluster.request("GET", `${path}?${paging}`, { timeout: Infinity, cancel: end.signal });
            for (const message of page?.messages ?? []) {
                if (end.signal.aborted) return;
                const position = { seq: message.seq, cluster_id: page.cluster_id };
                yield { ...message, ...position };
                cursor.advance(position);
            }
            await cursor.flush(); // the next page begins at the cursor
        }
    } finally {
        forget();
        end.abort();
        await cursor.flush();
    }
}

/** Acknowledges in the background. One request covers all messages that were finished during the one before it. */
class Cursor {
    #acknowledge;
    #track;
    #next;
    #running;
    #error;

    constructor(cluster, path, stop, track) {
        this.#track = track;
        this.#acknowledge = async (body) => {
            const ask = (cancel) => cluster.request("POST", `${path}/ack`, { body, timeout: Infinity, cancel });
            if (await withGrace(stop, ask)) return;
            this.#next = undefined;
            cluster.report(`messages of ${path} may be delivered again: no node confirmed their acknowledgement`);
        };
    }

    advance(position) {
        if (this.#error) throw this.#error;
        this.#next = position;
        if (!this.#running) this.#track((this.#running = this.#run()));
    }

    async flush() {
        await this.#running;
        if (this.#error) throw this.#error;
    }

    async #run() {
        while (this.#next && !this.#error) {
            const position = this.#next;
            this.#next = undefined;
            await this.#acknowledge(position).catch((error) => (this.#error = error));
        }
        this.#running = undefined;
    }
}
