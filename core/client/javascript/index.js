// SPDX-License-Identifier: MIT
//
// A client of dsmsg, a fault-tolerant message broker, with the names of its HTTP API. index.d.ts describes
// it.
import { Cluster } from "./cluster.js";
import { Encoded, messageRules, secondsOf } from "./drafts.js";
import { Endpoint, listEndpoints } from "./endpoints.js";
import { Dead, FlowFailed, JobFailed, Postpone, Refused, Result, Retry, Unavailable } from "./errors.js";
import { Flow, listFlows } from "./flows.js";
import { draftsIn, isGraph, parallel } from "./graphs.js";
import { newId, uniqueId } from "./ids.js";
import { kindOf } from "./json.js";
import { anything, callback, check, checkOptions, flag, limitArguments, oneOf, orNull, rule, seconds, signal, text, timeout } from "./options.js";
import { asJob } from "./origin.js";
import { Outbox } from "./outbox.js";
import { answering, ask } from "./questions.js";
import { JobQueue, listQueues } from "./queues.js";
import { inbox, subscribe } from "./readers.js";
import { batchSuccess, byName, checkHandler, success } from "./settlements.js";
import { startTimer, stopTimer } from "./time.js";
import { traced } from "./tracing.js";
import { bodyOf } from "./wire.js";
import { Worker } from "./worker.js";

export { bodyOf, Dead, FlowFailed, JobFailed, parallel, Postpone, Refused, Result, Retry, Unavailable, uniqueId };

const questionTtlSeconds = 86_400;

const isAddress = (value) => typeof value === "string" || kindOf(value) === "URL";
const nodesRule = rule("a string, or a list of strings", (value) =>
    (Array.isArray(value) ? value : [value ?? ""]).every(isAddress),
);
const clientRules = {
    ...orNull({
        token: rule("a string or a function", (value) => text.accepts(value) || callback.accepts(value)),
        ca: rule("the name of a file", isAddress),
    }),
    onProblem: callback,
    encode: callback,
    bigints: flag,
};
const sendRules = { ack: oneOf("leader", "quorum", "all"), timeout, signal };
const sendOneRules = { ...messageRules, ...sendRules };
const workRules = {
    jobs: rule("a whole number, 1 or more", (value) => Number.isInteger(value) && value >= 1),
    ...orNull({ lease: seconds }),
    worker: text,
    signal,
    drain: flag,
};
const sizeRule = rule("a whole number from 1 to 1000", (value) => Number.isInteger(value) && value >= 1 && value <= 1000);

/** @implements {import("./index.js").Client} */
export class Client {
    #cluster;
    #outbox;
    #stopped = new AbortController();
    #deadline = new AbortController();
    #closed = new AbortController();
    /** The workers and acknowledgements that stop() waits for. */
    #busy = new Set();

    constructor(nodes, options = {}) {
        check("nodes", nodes, nodesRule);
        checkOptions(options, clientRules);
        this.#cluster = new Cluster(nodes, options);
        this.#outbox = new Outbox(this.#cluster);
    }

    async send(payload, recipient, options = {}) {
        checkOptions(options, sendOneRules);
        const { ack, timeout, signal, ...more } = /** @type {any} */ (options);
        return (await this.sendMany([{ payload, recipient, ...more }], { ack, timeout, signal }))[0];
    }

    sendMany(drafts, options = {}) {
        return this.#send(drafts, options, { isGraph: false });
    }

    sendGraph(graph, options = {}) {
        return this.#send(graph, options, { isGraph: true });
    }

    subscribe(name = "", options = {}) {
        return subscribe(this.#cluster, this.#stopped.signal, name, options);
    }

    inbox(name, options = {}) {
        return inbox(this.#cluster, this.#stopped.signal, name, options, (promise) => this.#track(promise));
    }

    async work(queue, handlers, options = {}) {
        const handler = byName(handlers);
        checkHandler(handler);
        checkOptions(options, workRules);
        const handle = async ([message], [job]) => {
            const returned = await handler(message);
            return [returned === undefined ? { do: "done" } : await success(this.#cluster, job, returned)];
        };
        return this.#track(this.#work(queue, traced(queue, false, handle), { ...options, size: 1 }));
    }

    async workBatches(queue, handler, options = {}) {
        checkHandler(handler);
        checkOptions(options, { size: sizeRule, ...workRules });
        const handle = async (messages, jobs) => batchSuccess(this.#cluster, jobs, await handler(messages));
        return this.#track(this.#work(queue, traced(queue, true, handle), { ...options, size: options.size ?? 100 }));
    }

    async ask(payload, recipient, options = {}) {
        this.#checkOpen();
        checkOptions(options, sendOneRules);
        const { ack, timeout, signal, ttl = questionTtlSeconds, ...more } = /** @type {any} */ (options);
        if (more.sender) throw new TypeError("a question cannot have a sender, because that field holds the reply address");
        const question = new Encoded({ payload, recipient, ttl, ...more }, this.#cluster);
        return ask(this.#cluster, this.#outbox, question, this.#closed.signal, { ack, timeout, signal });
    }

    async answer(name, handler, options = {}) {
        checkHandler(handler);
        return this.work(name, answering(name, handler), options);
    }

    queue(name, options = {}) {
        checkOptions(options, { id_space: text });
        return new JobQueue(this.#cluster, name, options.id_space, this.#closed.signal);
    }

    queues(options = {}) {
        return listQueues(this.#cluster, options);
    }

    flow(which, options = {}) {
        checkOptions(options, { id_space: text });
        return new Flow(this.#cluster, which, options.id_space, this.#closed.signal);
    }

    flows(options = {}) {
        return listFlows(this.#cluster, options);
    }

    endpoint(name) {
        return new Endpoint(this.#cluster, name);
    }

    endpoints(options = {}) {
        return listEndpoints(this.#cluster, options);
    }

    async request(method, path, options = {}) {
        check("method", method, text);
        check("path", path, text);
        checkOptions(options, { body: anything, timeout, signal });
        return this.#cluster.request(method, path, options);
    }

    async stop(options) {
        // Used as a listener, stop() gets an event or the name of a signal instead of options.
        if (kindOf(options) === "Object") checkOptions(options, { timeout });
        const limit = options?.timeout;
        const timer = limit === undefined ? undefined : startTimer(() => this.#deadline.abort(), limit * 1000);
        this.#stopped.abort();
        while (this.#busy.size > 0) await Promise.allSettled(this.#busy);
        stopTimer(timer);
    }

    async close(options) {
        this.#outbox.hurry();
        await this.stop(options); // handlers may send until they end
        this.#closed.abort();
        await this.#outbox.drain();
        await this.#cluster.close();
    }

    async #send(given, options, kind) {
        this.#checkOpen();
        checkOptions(options, sendRules);
        if (!isGraph(given) && !Array.isArray(given)) throw new TypeError("the messages must be a list, or a graph");
        const sending = { ack: options.ack, timeout: options.timeout, signal: options.signal, isGraph: kind.isGraph };
        const drafts = isGraph(given) ? draftsIn(given) : given;
        const messages = Array.from(drafts, (draft) => new Encoded(draft, this.#cluster));
        for (const message of messages) message.msg_id ??= newId();
        return messages.length > 0 ? this.#outbox.send(messages, sending) : [];
    }

    async #work(queue, handle, { jobs = 1, size, lease, worker = "", signal, drain = false }) {
        const options = { jobs, size, lease: secondsOf(lease) ?? undefined, worker, drain };
        const inJob = await asJob(handle);
        await new Worker(this.#cluster, queue, inJob, options).run([signal, this.#stopped.signal], this.#deadline.signal);
    }

    #track(promise) {
        const forget = () => this.#busy.delete(promise);
        this.#busy.add(promise);
        promise.then(forget, forget);
        return promise;
    }

    #checkOpen() {
        if (this.#closed.signal.aborted) throw new Error("the client is closed; create a new client");
    }
}

// stop() and close() are left out: as listeners they get what the event brings.
limitArguments(Client, ["", "queues flows endpoint endpoints", "sendMany sendGraph subscribe inbox queue flow", "send work workBatches ask answer request"]);
