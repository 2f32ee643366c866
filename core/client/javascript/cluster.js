// SPDX-License-Identifier: MIT
//
// Asks the nodes of a cluster until one of them answers. Every request can be repeated: messages have ids, and all other
// requests are idempotent.
import { readNodes } from "./addresses.js";
import { noRoom, Refused, Unavailable } from "./errors.js";
import { fromJson, toJson } from "./json.js";
import { now, pause } from "./time.js";
import { askNode, Hung, openTransport } from "./transport.js";

const answerMs = 10_000; // more than nodes take to store a message, or to wait for one
const charactersPerMs = 100; // on a slow line
const pauseSecondsMax = 86_400;
const hangMsMax = 1000;
const reportedMax = 100;
const roundsWithoutHung = 3; // after these, a request also tries the nodes that have hung

/** A node has answered 429, and asks for a pause. */
class Limited extends Unavailable {
    constructor(reason, retryAfter) {
        super(reason, 429, "over_limit");
        this.ms = 1000 * (/^\d+$/.test(retryAfter) ? Math.min(Number(retryAfter), pauseSecondsMax) : 1);
    }
}

/** The body of a request that is JSON already. A function is called anew for each attempt. */
export class Serialized {
    /** @param {string | (() => string)} json */
    constructor(json) {
        this.json = json;
    }
}

/** Why a request has no answer so far. */
export class Trouble {
    /** The first failure reason of each node, or its latest 429. */
    said = new Map();
    /** How often each node has hung. */
    hangs = new Map();
    /** @type {number | undefined} */
    status;
    /** @type {string | undefined} */
    code;

    toError() {
        const reasons = [...this.said.values()].join("; ") || "no node responded in time";
        return new Unavailable(`no definite response, retry: ${reasons}`, this.status, this.code);
    }
}

/**
 * @typedef {object} Asking
 * @property {unknown} [body]
 * @property {number} [timeout] seconds
 * @property {AbortSignal} [signal] ends the repeating; the answer is undefined then
 * @property {AbortSignal} [cancel] also aborts the attempt that is in flight
 * @property {number} [urgency] seconds; a hung node may use up a third of them; by default the timeout
 * @property {number} [quietMs] how long a healthy node may be silent
 * @property {boolean} [wantsResults] a refusal that has `results` is returned, not thrown
 * @property {Trouble} [trouble]
 */

export class Cluster {
    /** Counts the attempts that have failed. */
    failures = 0;
    #nodes;
    #hung = new Set();
    #options;
    #transport;
    /** The id of the cluster that answered first, or of its restore. Other clusters refuse the requests. */
    #clusterId = "";
    #reported = new Set();
    #lastToken = "";
    #isTokenFailing = false;

    /** @param {string | readonly string[] | undefined} nodes @param {import("./index.js").ClientOptions} options */
    constructor(nodes, options) {
        const { token = setting("DSMSG_TOKEN"), ca = setting("DSMSG_CA") } = options;
        const addresses = String(nodes || "") || setting("DSMSG_NODES") || "8000,8001,8002";
        this.#nodes = readNodes(addresses, { hasCa: Boolean(ca), hasToken: Boolean(token) });
        this.#options = { ...options, token, ca };
        this.encode = options.encode;
    }

    /** @param {string} method @param {string} path @param {Asking} asking @returns {Promise<any>} */
    async request(method, path, asking = {}) {
        const { body, timeout = 30, signal, cancel, trouble = new Trouble() } = asking;
        const json = body instanceof Serialized ? body.json : body === undefined ? body : toJson(body, this.encode);
        const end = now() + timeout * 1000;
        for (let round = 0; round === 0 || !signal?.aborted; ++round) {
            for (const node of this.#nodesOf(round)) {
                if (cancel?.aborted) return undefined;
                if (trouble.said.size > 0 && now() >= end) throw trouble.toError();
                try {
                    return await this.#attempt(node, path, { method, json, end }, { ...asking, trouble });
                } catch (error) {
                    if (!(error instanceof Unavailable)) throw error;
                    if (cancel?.aborted) return undefined;
                    this.#note(node, error, trouble);
                    if (!(error instanceof Limited)) continue;
                    await pause(Math.min(error.ms, end - now() + 1), signal, cancel);
                    if (signal?.aborted) return undefined;
                }
            }
            await pause(Math.min(200 + 800 * Math.random(), end - now() + 1), signal, cancel);
        }
    }

    /** Reports a programming mistake once, although every call repeats it. */
    reportOnce(sentence) {
        if (this.#reported.has(sentence) || this.#reported.size >= reportedMax) return;
        this.#reported.add(sentence);
        this.report(sentence);
    }

    /**
     * Reports a problem that the program need not act on. Control characters of messages do not reach a terminal, and further
     * lines are indented, so that none passes for an entry of the log.
     */
    report(sentence) {
        const printable = sentence.replace(/[^\P{Cc}\n\t]|[\u2028\u2029]/gu, "\ufffd").replaceAll("\n", "\n    ");
        const tell = async () => (this.#options.onProblem ?? console.warn)(printable);
        tell().catch((error) => console.warn(printable, error));
    }

    async close() {
        (await this.#transport?.catch(() => undefined))?.close();
    }

    #nodesOf(round) {
        const healthy = this.#nodes.filter((node) => !this.#hung.has(node));
        return round < roundsWithoutHung && healthy.length > 0 ? healthy : this.#nodes;
    }

    #note(node, error, trouble) {
        ++this.failures;
        this.report(`${error.message}; retrying`);
        if (!trouble.said.has(node) || error instanceof Limited) trouble.said.set(node, error.message);
        if (error instanceof Limited) trouble.status = error.status;
        trouble.code = error.code ?? trouble.code;
    }

    async #attempt(node, path, { method, json, end }, asking) {
        const transport = await (this.#transport ??= openTransport(this.#options.ca));
        const token = await this.#token(end, asking.cancel);
        const body = typeof json === "function" ? json() : json;
        /** @type {Record<string, string>} */
        const headers = {};
        if (body) headers["Content-Type"] = "application/json";
        if (token) headers.Authorization = `Bearer ${token}`;
        const expected = this.#clusterId;
        // A page is told the id unasked. Its header would cost a preflight, which a node before release 2.0
        // refuses.
        if (expected || globalThis.process?.versions?.node) headers["X-Dsmsg-Expected-Cluster"] = expected || "any";
        const ms = Math.min(answerMs + (body?.length ?? 0) / charactersPerMs, end - now());
        const limits = { ms, hangMs: this.#hangMs(node, asking), quietMs: asking.quietMs ?? 0, cancel: asking.cancel };
        const began = now();
        let response, answer;
        try {
            response = await askNode(transport, node, path, { method, headers, body }, limits);
            answer = this.#parse(response.text);
        } catch (error) {
            if (error instanceof Hung) {
                this.#hung.add(error.node);
                asking.trouble.hangs.set(node, (asking.trouble.hangs.get(node) ?? 0) + 1);
            }
            // A request that is cancelled early says nothing about its node.
            if (!asking.cancel?.aborted || now() - began > limits.hangMs)
                this.#nodes = [...this.#nodes.filter((other) => other !== node), node];
            const { message, code } = error.cause ?? error; // fetch() itself says only that it failed
            const advice = /^(EPROTO|ERR_SSL_)/.test(code) ? "; if this node has no TLS, write its address with http://" : "";
            throw new Unavailable(`${error.node ?? node}: ${String(message || code).trim()}${advice}`);
        }
        this.#hung.delete(node);
        this.#noteCluster(node, expected, response.clusterId);
        const isRotated = response.status === 401 && token !== (await this.#token(end, asking.cancel));
        checkAnswer(node, response, answer, { isRotated, wantsResults: asking.wantsResults });
        // The node that has answered comes first from now on.
        const first = this.#nodes.includes(response.node) ? response.node : node;
        this.#hung.delete(first);
        if (this.#nodes[0] !== first) this.#nodes = [first, ...this.#nodes.filter((other) => other !== first)];
        return answer;
    }

    /** Throws if another cluster has answered while this request was in flight. */
    #noteCluster(node, expected, told) {
        if (!told || told === expected) return;
        if (expected === this.#clusterId) this.#clusterId = told;
        if (told !== this.#clusterId)
            throw new Unavailable(`${node}: this node belongs to another cluster than the one that answered first`);
    }

    /** The timeout doubles whenever the node seemed to hang, so that a request eventually gets through a slow link. */
    #hangMs(node, { timeout = 30, urgency = timeout, trouble }) {
        if (this.#nodes.length === 1) return Infinity;
        return Math.min(hangMsMax, (urgency * 1000) / 3) * 2 ** (trouble.hangs.get(node) ?? 0);
    }

    #parse(text) {
        return text.startsWith("{") ? fromJson(text, this.#options) : undefined;
    }

    async #token(end, cancel) {
        const given = this.#options.token;
        if (typeof given !== "function") return readToken(given);
        return tokenFrom(() => this.#currentToken(given), end, cancel);
    }

    /** A file that is being replaced may be missing or empty for a moment. */
    async #currentToken(given) {
        try {
            this.#lastToken = readToken(await given()) || this.#lastToken;
            this.#isTokenFailing = false;
        } catch (error) {
            if (!this.#lastToken) throw error;
            if (!this.#isTokenFailing) this.report(`the token function failed; keeping the previous token: ${error}`);
            this.#isTokenFailing = true;
        }
        return this.#lastToken;
    }
}

function readToken(given) {
    const token = String(given || "").trim();
    if (!/^[!-~]*$/.test(token)) throw new TypeError("the token must be one word of printable ASCII characters");
    return token;
}

/** Calls the program's token function, within the request's deadline. */
async function tokenFrom(given, end, cancel) {
    const over = new AbortController();
    const late = pause(end - now(), cancel, over.signal).then(() => {
        throw new Unavailable("the token function timed out");
    });
    try {
        return await Promise.race([given(), late]);
    } finally {
        over.abort();
    }
}

/** Throws unless the answer is for the caller. */
function checkAnswer(node, { status, retryAfter }, answer, { isRotated, wantsResults }) {
    const results = answer?.results ?? [answer ?? {}];
    // "committed": on a majority of disks, if not on all that were asked for.
    if ((status < 300 && answer) || results.some(({ outcome }) => outcome === "committed")) return;
    const cause = results.find(({ reason_code }) => reason_code === noRoom) ?? results[0];
    const reason = `${cause?.reason ?? answer?.reason ?? "is this a dsmsg node?"} (HTTP ${status})`;
    const code = cause?.reason_code ?? answer?.code;
    if (status === 429) throw new Limited(`${node}: ${reason}`, retryAfter);
    if (status < 400 || (status >= 500 && code !== noRoom) || status === 408 || isRotated)
        throw new Unavailable(`${node}: ${reason}`, status, code);
    if (!wantsResults || !answer?.results) throw new Refused(reason, status, code);
}

/** An environment variable; undefined in browsers. */
function setting(name) {
    return globalThis.process?.env?.[name];
}
