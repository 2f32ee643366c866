// SPDX-License-Identifier: MIT
//
// A worker on a queue: takes messages, extends their leases while the handler runs, and settles them.
import { Refused, Serialized } from "./cluster.js";
import { named, newId, successorId } from "./ids.js";
import { messageJson, withMember } from "./wire.js";

export class Retry extends Error {
    constructor(reason, after) {
        super(reason);
        this.after = after;
    }
}

export class Dead extends Error {}

/** Runs until the signal aborts or the cluster refuses a request. */
export async function workOn(client, queue, handler, { jobs = 1, lease = 30, signal }) {
    const path = `/queue/${encodeURIComponent(queue)}`;
    const { process } = globalThis; // browsers have none
    const worker = process && `${process.env.HOSTNAME ?? "node"}-${process.pid}`; // shown by GET /queue/{name}
    let isOver = false;
    const lanes = Array.from({ length: jobs }, () => takeAll().finally(() => (isOver = true)));
    // When one lane fails, the others finish their current jobs.
    const failed = (await Promise.allSettled(lanes)).find((end) => end.status === "rejected");
    if (failed) throw failed.reason;

    async function takeAll() {
        while (!isOver && !signal?.aborted) {
            // The same take_id gives the same message: a lost answer costs no attempt.
            const body = { lease, wait: 5, take_id: await newId(), worker };
            const answer = await client.request("POST", `${path}/take`, { body, timeout: Infinity, signal });
            for (const message of answer?.messages ?? []) await work(message);
        }
    }

    async function work(message) {
        try {
            await settle(message, { do: "done" }, await handle(message));
        } catch (error) {
            // Without the right to send, every message would fail.
            if (error instanceof Refused && (error.status === 401 || error.status === 403)) {
                await settle(message, { do: "return" });
                throw error;
            }
            const reason = error instanceof Error ? error.message : String(error);
            client.report(`message ${message.msg_id} failed, attempt ${message.attempt}: ${reason}`);
            await settle(message, { do: error instanceof Dead ? "dead" : "retry", reason, after: error?.after });
        }
    }

    /** Runs the handler while the lease is extended. Returns the drafts to send. */
    async function handle(message) {
        const extend = () => settle(message, { do: "extend" }, [], lease / 3).catch(() => {});
        const extending = setInterval(extend, (lease / 3) * 1000);
        try {
            const returned = (await handler(message)) ?? [];
            return await Promise.all(
                [returned]
                    .flat()
                    .map(async (draft, index) =>
                        named(draft, draft.msg_id ?? (await successorId(message.msg_id, draft.recipient, index + 1))),
                    ),
            );
        } finally {
            clearInterval(extending);
        }
    }

    function settle(message, result, send = [], timeout = Infinity) {
        const fields = { results: [{ lease: message.lease, ...result }] };
        const body =
            send.length > 0 ? new Serialized(withMember(fields, "send", `[${send.map(messageJson).join()}]`)) : fields;
        return client.request("POST", `${path}/settle`, { body, timeout, signal });
    }
}
