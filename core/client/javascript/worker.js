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
export async function workOn(client, queue, handler, { jobs = 1, lease = 30, worker = "", signal }) {
    const path = `/queue/${encodeURIComponent(queue)}`;
    worker ||= await newWorkerName();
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
        let outcome;
        try {
            outcome = await settle(message, { do: "done" }, await handle(message));
        } catch (error) {
            // Without the right to send, every message would fail.
            if (error instanceof Refused && (error.status === 401 || error.status === 403)) {
                await settle(message, { do: "return" });
                throw error;
            }
            const said = error instanceof Error ? error.message : String(error);
            client.report(`message ${message.msg_id} failed, attempt ${message.attempt}: ${said}`);
            const reason = sendable(error instanceof Retry || error instanceof Dead ? said : traceOf(error));
            const result = { do: error instanceof Dead ? "dead" : "retry", reason, after: error?.after };
            outcome = await settle(message, result);
        }
        if (outcome?.status === "lost")
            client.report(`the result of message ${message.msg_id} does not count: ${outcome.reason}`);
    }

    /** Runs the handler while the lease is extended. Returns the drafts to send. */
    async function handle(message) {
        const stopExtending = keepLease(message);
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
            stopExtending();
        }
    }

    /** Extends the lease until the returned function is called. `message.signal` aborts if the lease ends first. */
    function keepLease(message) {
        const lost = new AbortController();
        // Not enumerable, so that a handler can still copy and serialize the message.
        Object.defineProperty(message, "signal", { value: lost.signal, writable: true });
        let timer;
        let isDone = false;
        // The queue's max_time cuts a lease short. Then the next request is made at its end.
        const plan = (left) => (timer = setTimeout(extend, Math.min(lease / 3, left + 0.05) * 1000));
        async function extend() {
            const outcome = await settle(message, { do: "extend" }, [], lease / 3).catch(() => undefined);
            if (isDone) return;
            // Without an answer the lease is running out, so the next request follows soon.
            if (outcome?.status !== "lost") return plan(outcome?.expires_in ?? 1);
            const sentence = `the lease of message ${message.msg_id} has ended: ${outcome.reason}`;
            client.report(sentence);
            lost.abort(new Error(sentence));
        }
        plan(message.expires_in);
        return () => {
            isDone = true;
            clearTimeout(timer);
        };
    }

    async function settle(message, result, send = [], timeout = Infinity) {
        const fields = { results: [{ lease: message.lease, ...result }] };
        const body =
            send.length > 0 ? new Serialized(withMember(fields, "send", `[${send.map(messageJson).join()}]`)) : fields;
        return (await client.request("POST", `${path}/settle`, { body, timeout, signal }))?.results[0];
    }
}

/** Pages have no process id, and containers can have the same host name and process id. */
async function newWorkerName() {
    const { process } = globalThis;
    const place = process ? `${process.env.HOSTNAME ?? "node"}-${process.pid}` : "page";
    return `${place}-${(await newId()).slice(0, 6)}`;
}

/** An error with its stack and its causes. In some browsers a stack lacks the error's own text. */
function traceOf(error, causesMax = 5) {
    const text = String(error);
    if (!(error instanceof Error)) return text;
    const stack = error.stack ?? "";
    const trace = stack.includes(text) ? stack : `${text}\n${stack}`;
    return error.cause && causesMax > 0 ? `${trace}\ncaused by ${traceOf(error.cause, causesMax - 1)}` : trace;
}

/** Nodes keep 4 KiB of both ends of a reason. They refuse a very long one, and one with half a surrogate pair. */
function sendable(reason) {
    const short = reason.length > 8192 ? `${reason.slice(0, 4096)}...${reason.slice(-4096)}` : reason;
    return short.replace(/\p{Surrogate}/gu, "\ufffd");
}
