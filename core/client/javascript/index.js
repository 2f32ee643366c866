// SPDX-License-Identifier: MIT
//
// A client of dsmsg, a messaging system that loses no message, with the names of its HTTP API. index.d.ts describes it.
import { Cluster, Refused, Serialized, Unavailable, pause } from "./cluster.js";
import { named, newId } from "./ids.js";
import { JobQueue, listQueues } from "./queues.js";
import { messageJson } from "./wire.js";
import { workOn } from "./worker.js";

export { Refused, Unavailable } from "./cluster.js";
export { bodyOf } from "./wire.js";
export { Dead, Retry } from "./worker.js";

const waitSeconds = 5; // how long one long poll waits for new messages

/** @implements {import("./index.js").Client} */
export class Client extends Cluster {
    #lanes = Array(64).fill(Promise.resolve());
    #sent = 0;

    async send(payload, recipient, { ack, timeout, ...more } = {}) {
        // One message at a time in each lane: a program may send thousands without waiting, which would open as many connections.
        const lane = this.#sent++ % this.#lanes.length;
        const draft = { payload, recipient, ...more };
        const receipts = this.#lanes[lane].then(() => this.sendMany([draft], { ack, timeout }));
        this.#lanes[lane] = receipts.catch(() => {});
        return (await receipts)[0];
    }

    async sendMany(messages, { ack, timeout } = {}) {
        const path = ack ? `/send/batch?ack=${ack}` : "/send/batch";
        const drafts = await Promise.all(messages.map(async (draft) => named(draft, draft.msg_id ?? (await newId()))));
        const receipts = [];
        try {
            while (receipts.length < drafts.length) {
                const left = drafts.slice(receipts.length);
                const body = new Serialized(`{"messages":[${firstBatch(left).join()}]}`);
                const { results } = await this.request("POST", path, { body, timeout });
                for (const [index, result] of results.entries()) {
                    if (result.status === "bad_request") throw new Refused(result.reason, result.code ?? 400);
                    // This message and all after it are resent; each is stored once.
                    if (result.status === "error" && result.outcome !== "committed") {
                        await pause(200);
                        break;
                    }
                    receipts.push({ ...result, msg_id: left[index].msg_id });
                }
            }
            return receipts;
        } catch (error) {
            if (error instanceof Refused || error instanceof Unavailable) {
                error.drafts = drafts.slice(receipts.length);
                error.message = `message ${error.drafts[0].msg_id}: ${error.message}`;
            }
            throw error;
        }
    }

    async *subscribe(name = "", { after = 0, cluster_id = "", signal } = {}) {
        const only = name && `&recipient=${encodeURIComponent(name)}`;
        while (!signal?.aborted) {
            const path = `/messages?after=${after}&cluster_id=${cluster_id}&wait=${waitSeconds}${only}`;
            const page = await this.request("GET", path, { timeout: Infinity, signal });
            if (!page) return;
            for (const notice of [page.renumbered, page.gap, page.beyond_end]) if (notice) this.report(notice.text);
            ({ next_after: after, cluster_id } = page);
            for (const message of page.messages) {
                if (signal?.aborted) return;
                yield { ...message, cluster_id };
            }
        }
    }

    async *inbox(name, { signal } = {}) {
        const path = `/inbox/${encodeURIComponent(name)}`;
        while (!signal?.aborted) {
            const page = await this.request("GET", `${path}?wait=${waitSeconds}`, { timeout: Infinity, signal });
            for (const message of page?.messages ?? []) {
                if (signal?.aborted) return;
                const body = { seq: message.seq, cluster_id: page.cluster_id };
                yield { ...message, ...body };
                await this.request("POST", `${path}/ack`, { body, timeout: Infinity, signal });
            }
        }
    }

    async work(queue, handler, options = {}) {
        return workOn(this, queue, handler, options);
    }

    queue(name) {
        return new JobQueue(this, name);
    }

    queues(options = {}) {
        return listQueues(this, options);
    }
}

/** The JSON of the drafts that fit into one request, and at least of the first. */
function firstBatch(drafts) {
    const batch = [];
    let characters = 0;
    for (const draft of drafts.slice(0, 1000)) {
        const json = messageJson(draft);
        characters += json.length;
        if (batch.length > 0 && characters > 1 << 20) break; // nodes take 8 MiB
        batch.push(json);
    }
    return batch;
}
