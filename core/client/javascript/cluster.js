// SPDX-License-Identifier: MIT
//
// Asks the nodes of a cluster until one of them answers. Every request can be repeated: messages have ids, and all other
// requests are idempotent.
const answerMs = 10_000; // more than nodes take to store a message, or to wait for one
const charactersPerMs = 100; // on a slow line

class Failure extends Error {
    constructor(reason, status) {
        super(reason);
        this.name = new.target.name;
        this.status = status;
    }
}

export class Refused extends Failure {}

export class Unavailable extends Failure {}

/** The body of a request that is JSON already. */
export class Serialized {
    constructor(json) {
        this.json = json;
    }
}

export class Cluster {
    #nodes;
    #options;
    #fetch;

    constructor(nodes, options = {}) {
        this.#nodes = readNodes(nodes || setting("DSMSG_NODES") || "8000,8001,8002");
        this.#options = options;
    }

    /** @type {import("./index.js").Client["request"]} */
    async request(method, path, { body, timeout = 30, signal } = {}) {
        const text = body instanceof Serialized ? body.json : JSON.stringify(body);
        const patience = answerMs + (text?.length ?? 0) / charactersPerMs;
        const end = performance.now() + timeout * 1000;
        const said = new Map(); // the first reason of each node
        do {
            for (const node of this.#nodes) {
                const left = end - performance.now();
                if (said.size > 0 && left <= 0)
                    throw new Unavailable(`no certain answer, ask again: ${[...said.values()].join("; ")}`);
                try {
                    const answer = await this.#ask(node, path, { method, body: text }, Math.min(patience, left));
                    // This node comes first from now on.
                    this.#nodes = [node, ...this.#nodes.filter((other) => other !== node)];
                    return answer;
                } catch (error) {
                    if (!(error instanceof Unavailable)) throw error;
                    this.report(`${error.message}; asking again`);
                    said.set(node, said.get(node) ?? error.message);
                }
            }
            await pause(200 + 800 * Math.random());
        } while (!signal?.aborted);
    }

    /** Reports a problem that the program need not act on. */
    report(sentence) {
        (this.#options.onProblem ?? console.warn)(sentence);
    }

    async #ask(node, path, request, ms) {
        const fetch = await (this.#fetch ??= openFetch(this.#options));
        let status, answer;
        try {
            const response = await fetch(node + path, { ...request, signal: AbortSignal.timeout(Math.ceil(ms)) });
            const text = await response.text();
            status = response.status;
            answer = text.startsWith("{") ? JSON.parse(text) : undefined;
        } catch (error) {
            const { message, code } = error.cause ?? error; // fetch() itself says only that it failed
            throw new Unavailable(`${node}: ${message || code}`);
        }
        const results = answer?.results ?? [answer ?? {}];
        // "committed": on a majority of disks, if not on all that were asked for.
        if ((status < 300 && answer) || results.some(({ outcome }) => outcome === "committed")) return answer;
        const reason = `${results[0]?.reason ?? answer?.reason ?? "is this a node of dsmsg?"} (HTTP ${status})`;
        if (status >= 400 && status < 500 && status !== 408 && status !== 429) throw new Refused(reason, status);
        throw new Unavailable(`${node}: ${reason}`, status);
    }
}

export function pause(ms) {
    return new Promise((end) => setTimeout(end, ms));
}

/** A fetch() that sends the token, and trusts the certificate authority. */
async function openFetch({ token = setting("DSMSG_TOKEN"), ca = setting("DSMSG_CA") }) {
    if (token && !/^[!-~]+$/.test(token)) throw new TypeError("the token must be one word, with nothing beside it");
    const trusting = ca ? await (await import("./node.js")).fetchTrusting(ca) : fetch; // browsers have no files
    return (url, request) => {
        const headers = {};
        if (request.body) headers["Content-Type"] = "application/json";
        if (token) headers.Authorization = `Bearer ${token}`;
        return (url.startsWith("https:") ? trusting : fetch)(url, { ...request, headers });
    };
}

/** An environment variable; undefined in browsers. */
function setting(name) {
    return globalThis.process?.env?.[name];
}

/** The URLs in "https://a:8000,b:8000,8001": either all have https, or none. A port alone belongs to the host before it. */
function readNodes(text) {
    const scheme = text.includes("https://") ? "https://" : "http://";
    let host = "127.0.0.1";
    return text.split(",").map((node) => {
        const named = node.trim().replace(scheme, "").replace(/\/$/, "");
        host = /^\d+$/.test(named) ? `${host.replace(/:\d+$/, "")}:${named}` : named;
        if (!/^[\w.:[\]-]+$/.test(host))
            throw new TypeError("write nodes as http://127.0.0.1:8000, without a path or a password");
        return scheme + host;
    });
}
