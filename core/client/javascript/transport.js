// SPDX-License-Identifier: MIT
//
// One HTTP request to one node, in Node or in a browser. A slow answer does not show that a node hangs, because long
// polls and elections take time. So the client probes a silent node with a second request.
import { onAbort, pause, startTimer, stopTimer } from "./time.js";

/**
 * @typedef {{method: string, headers: Record<string, string>, body?: string, signal?: AbortSignal}} Init
 * @typedef {{status: number, retryAfter?: string | null, clusterId?: string | null, text: string}} Answer
 * @typedef {(url: string, init: Init, onRedirect?: (node: string) => void) => Promise<Answer>} Ask
 * @typedef {{ask: Ask, close(): void}} Transport
 */

const probePeriodMs = 1000;

/** A node has answered neither a request nor a probe. */
export class Hung extends Error {
    /** @param {string} node */
    constructor(node) {
        super("the node is not responding");
        this.node = node;
    }
}

/** @param {string} [ca] @returns {Promise<Transport>} */
export async function openTransport(ca) {
    // A bundler for browsers replaces node.js by an empty module.
    const node = globalThis.process?.versions?.node ? await import("./node.js") : undefined;
    return node?.openConnections?.(ca) ?? { ask: askByFetch, close() {} };
}

/** @type {Ask} */
async function askByFetch(url, init, onRedirect) {
    const response = await fetch(url, init);
    if (response.redirected) onRedirect?.(new URL(response.url).origin);
    const retryAfter = response.status === 429 ? response.headers.get("retry-after") : null;
    const clusterId = response.headers.get("x-dsmsg-cluster-id");
    return { status: response.status, retryAfter, clusterId, text: await response.text() };
}

/**
 * Gives up after `ms`, or when `cancel` aborts. After `quietMs`, a node that says nothing for `hangMs` counts as hung.
 * The answer names the node that gave it, which is another one after a redirect.
 * @param {Transport} transport @param {string} node @param {string} path @param {Init} init
 * @param {{ms: number, quietMs: number, hangMs: number, cancel?: AbortSignal}} limits
 */
export async function askNode(transport, node, path, init, { ms, quietMs, hangMs, cancel }) {
    const end = new AbortController();
    const giveUp = () => end.abort(new Error("no response in time"));
    const deadline = startTimer(giveUp, ms);
    const forget = onAbort([cancel], giveUp);
    let isOver = false;
    let asked = node;
    let watch = startTimer(probe, quietMs + hangMs / 2);
    async function probe() {
        const isAlive = await answersWithin(transport, asked, hangMs / 2);
        if (isOver) return;
        if (isAlive) watch = startTimer(probe, probePeriodMs);
        else end.abort(new Hung(asked));
    }
    try {
        const answer = await transport.ask(node + path, { ...init, signal: end.signal }, (next) => (asked = next));
        return { ...answer, node: asked };
    } catch (error) {
        throw end.signal.aborted ? end.signal.reason : error;
    } finally {
        isOver = true;
        stopTimer(deadline);
        stopTimer(watch);
        forget();
    }
}

/** A refused probe counts as an answer: a node that shuts down may still finish the request. */
async function answersWithin(transport, node, ms) {
    const end = new AbortController();
    let hasAnswered = false;
    const hear = () => {
        hasAnswered = true;
        end.abort();
    };
    transport.ask(`${node}/livez`, { method: "GET", headers: {}, signal: end.signal }).then(hear, hear);
    // In steps, so that time in which the program blocks its event loop does not count against the node.
    for (let step = 0; step < 5; ++step) await pause(ms / 5, end.signal);
    const isAlive = hasAnswered;
    end.abort();
    return isAlive;
}
