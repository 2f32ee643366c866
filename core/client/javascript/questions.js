// SPDX-License-Identifier: MIT
//
// Questions and answers are ordinary messages whose ids and addresses fit together (API.md, Questions and answers).
import { Refused, Unavailable } from "./errors.js";
import { byteLength, newId, sha256 } from "./ids.js";
import { subscribe } from "./readers.js";
import { now, onAbort, startTimer, stopTimer } from "./time.js";
import { isBytes } from "./wire.js";

const addressBytesMax = 256;
const questionIdBytesMax = 250;

/**
 * Sends the question, and returns the answer.
 * @param {import("./cluster.js").Cluster} cluster @param {import("./outbox.js").Outbox} outbox
 * @param {import("./drafts.js").Encoded} question @param {AbortSignal} closed
 * @param {import("./index.js").SendOptions} options
 */
export async function ask(cluster, outbox, question, closed, { ack, timeout = 30, signal }) {
    const id = String((question.msg_id ??= newId()));
    if (byteLength(id) > questionIdBytesMax || id.startsWith("re:"))
        throw new TypeError(`a question id must fit in ${questionIdBytesMax} bytes and not begin with "re:"`);
    const end = new AbortController();
    const deadline = now() + timeout * 1000;
    const timer = startTimer(() => end.abort(), timeout * 1000);
    const forget = onAbort([closed, signal], () => end.abort());
    try {
        const token = await whoami(cluster, { timeout: Infinity, urgency: timeout, cancel: end.signal });
        if (!end.signal.aborted) {
            question.sender = await addressOf(id, token);
            const left = (deadline - now()) / 1000;
            const [receipt] = await outbox.send([question], { ack, timeout: left, signal });
            const isAnswered = async () => {
                const path = `/messages?after=${receipt.seq}&recipient=${encodeURIComponent(String(question.sender))}`;
                const page = await cluster.request("GET", path, { timeout: Infinity, cancel: end.signal });
                return !page || page.messages.some((/** @type {any} */ message) => message.msg_id === `re:${id}`);
            };
            if (receipt.content_differs || (receipt["expired"] && !(await isAnswered())))
                throw new Refused(`the id ${id} belongs to another question, or to an expired question`, 409, "conflict");
            // A node reports a position beyond its end until the question is committed.
            for await (const message of subscribe(cluster, end.signal, question.sender, { after: receipt.seq }, []))
                if (message.msg_id === `re:${id}`) return message;
        }
    } finally {
        stopTimer(timer);
        forget();
    }
    signal?.throwIfAborted();
    throw new Unavailable(`question ${id} has no answer yet; to keep waiting, ask again with this msg_id`);
}

/** Nodes of earlier versions may not know the route. */
async function whoami(cluster, asking) {
    try {
        return await cluster.request("GET", "/whoami", asking);
    } catch (error) {
        if (!(error instanceof Refused && error.status === 404)) throw error;
    }
}

/** The token's private address if its rights cover that, else the shared one. */
async function addressOf(id, token) {
    if (typeof token?.name !== "string") return `reply.${id}`;
    const prefix = `reply.@${token.name}:`;
    // The last colon ends the token's name. Questions may share a tag, because the answer's id tells them apart.
    const room = addressBytesMax - byteLength(prefix);
    const fits = !id.includes(":") && byteLength(id) <= room;
    const address = prefix + (fits ? id : (await sha256(id)).slice(0, Math.min(Math.max(room, 1), 32)));
    const may = (act) => (token.allow ?? []).some((right) => covers(right, `${act}:${address}`));
    return room > 0 && may("as") && (may("read") || may("consume")) ? address : `reply.${id}`;
}

function covers(right, wanted) {
    if (right === "administer" || right === wanted || wanted.startsWith(`${right}:`)) return true;
    return right.endsWith("*") && wanted.startsWith(right.slice(0, -1));
}

/** A worker's handler that sends what `handler` returns as the answer. @param {string} name */
export function answering(name, handler) {
    return async (question) => {
        const { sender, msg_id, ttl } = question;
        const payload = (await handler(question)) ?? null;
        // Two programs that answer each other's answers would never stop.
        if (!sender || sender === "unknown" || msg_id.startsWith("re:") || byteLength(msg_id) > questionIdBytesMax)
            return undefined;
        const content_type = isBytes(payload) ? "application/octet-stream" : undefined;
        // A question that is handled twice may get another answer.
        return { payload, content_type, recipient: sender, sender: name, msg_id: `re:${msg_id}`, keep_first: true, ttl };
    };
}
