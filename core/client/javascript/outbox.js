// SPDX-License-Identifier: MIT
//
// Concurrent sends share one request. A lane has one request in flight, which keeps the order of the calls; calls that
// come meanwhile form the next request. Each `ack` has a lane, because "all" may wait for long. A graph has requests
// of its own, and waits for all earlier calls, because they may have its predecessors.
import { Serialized, Trouble } from "./cluster.js";
import { Encoded } from "./drafts.js";
import { noRoom, Refused, Unavailable } from "./errors.js";
import { needsGraphs } from "./graphs.js";
import { byteLength } from "./ids.js";
import { endOfTurn, graceMs, onAbort, pause, startTimer, stopTimer } from "./time.js";

const messagesMax = 1000;
const charactersMax = 1 << 20; // nodes take 8 MiB
const graphMessagesMax = 10_000;
const graphBytesMax = (8 << 20) - 2 * graphMessagesMax; // leaves room for the commas and the option `flow`

/** @typedef {import("./index.js").SendOptions & {isGraph?: boolean}} Sending */

/** One call of send(), sendMany() or sendGraph(). */
class Call {
    /** @type {import("./index.js").Receipt[]} */
    receipts = [];
    /** The next message of this call has failed and must be resent, although the cluster has taken others. */
    isPutOff = false;
    /** For a graph: settles when the earlier calls of other lanes have ended. @type {Promise<unknown> | undefined} */
    turn;
    /** By its index, the message of each part of a graph that joins the part to the flow. @type {Map<number, Encoded>} */
    #joiners = new Map();
    #flowIsGiven = false;

    /** @param {Encoded[]} messages @param {Sending} options */
    constructor(messages, { ack, timeout = 30, signal, isGraph }) {
        this.messages = messages;
        // A node of release 1.1 would ignore `after` in a batch, but does not know /send/graph.
        this.isGraph = isGraph || messages.some(({ namesJobs }) => namesJobs);
        this.keys = messages.map(({ key }) => key).filter(Boolean);
        this.ack = ack;
        this.timeout = timeout;
        this.signal = signal;
        this.ended = new Promise((resolve, reject) => Object.assign(this, { resolve, reject }));
    }

    /** All parts join the flow that a message names, or else that of the graph's first job. */
    joinParts(cluster) {
        if (this.#part(0).length === this.messages.length) return;
        let flow = this.messages.find(({ job }) => job?.flow)?.job.flow;
        this.#flowIsGiven = flow !== undefined;
        for (let start = 0, part; (part = this.#part(start)).length > 0; start += part.length) {
            const first = firstJob(part);
            const draft = first.toDraft();
            if (flow === undefined) flow = draft.msg_id;
            else this.#joiners.set(start + part.indexOf(first), new Encoded({ ...draft, job: { ...draft.job, flow } }, cluster));
        }
    }

    /** The next messages of a graph that one request can store, and at least one. */
    nextPart() {
        const start = this.receipts.length;
        return this.#part(start).map((message, index) => (this.#joiners.get(start + index) ?? message).json);
    }

    /** A cluster before release 2.0 refuses the option `flow`, and gets the parts without it. */
    goesOnWithoutFlow(error) {
        const isUnknown = error instanceof Refused && (error.status === 400 || error.code === "needs_upgrade");
        if (!isUnknown || this.#flowIsGiven || this.receipts.length === 0 || this.#joiners.size === 0) return false;
        this.#joiners.clear();
        return true;
    }

    /** If a running flow has the unique name of the part from `start`, the later parts get the same receipt. */
    yieldToFlow(start) {
        if (this.#joiners.size === 0 || !this.receipts.slice(start).every(({ already_open }) => already_open)) return;
        if (!this.messages.slice(start, this.receipts.length).some(({ job }) => job?.unique_for === "flow")) return;
        const receipt = this.receipts[start];
        while (receipt && this.receipts.length < this.messages.length) this.receipts.push(receipt);
    }

    #part(start) {
        const part = this.messages.slice(start, start + graphMessagesMax);
        let bytes = 0;
        const end = part.findIndex(({ json }, index) => (bytes += byteLength(json)) > graphBytesMax && index > 0);
        return end < 0 ? part : part.slice(0, end);
    }

    /** The error for this call, with the messages that have no receipt. */
    explain(error) {
        if (!(error instanceof Refused || error instanceof Unavailable)) return error;
        const start = this.receipts.length;
        const joiners = start > 0 ? this.#joiners : undefined;
        const drafts = this.messages.slice(start).map((message, index) => (joiners?.get(start + index) ?? message).toDraft());
        const Kind = error instanceof Refused ? Refused : Unavailable;
        const reason = `${this.isGraph ? "graph that begins with " : ""}message ${drafts[0].msg_id}: ${error.message}`;
        return Object.assign(new Kind(reason, error.status, error.code), { drafts });
    }
}

/** The first message that a node takes for a job, and stores in any case. @param {Encoded[]} messages */
function firstJob(messages) {
    const counts = new Map();
    for (const { recipient } of messages) counts.set(recipient, (counts.get(recipient) ?? 0) + 1);
    const isJob = ({ recipient, job }) => recipient !== "all" && (job || counts.get(recipient) > 1) && !job?.unique;
    return /** @type {Encoded} */ (messages.find(isJob) ?? messages[0]);
}

export class Outbox {
    #cluster;
    /** @type {Map<string | undefined, Lane>} */
    #lanes = new Map();
    #isClosing = false;

    /** @param {import("./cluster.js").Cluster} cluster */
    constructor(cluster) {
        this.#cluster = cluster;
    }

    /** @param {Encoded[]} messages at least one @param {Sending} options */
    send(messages, options) {
        const call = new Call(messages, options);
        if (call.isGraph) call.joinParts(this.#cluster);
        if (!this.#lanes.has(call.ack)) this.#lanes.set(call.ack, new Lane(this.#cluster));
        // A message follows the earlier ones of its key, whatever their `ack`.
        const ahead = call.keys.length > 0 && [...this.#lanes.values()].find((lane) => lane.hasKeyOf(call));
        const lane = ahead || this.#lanes.get(call.ack);
        if (call.isGraph)
            call.turn = Promise.allSettled([...this.#lanes.values()].flatMap((other) => (other === lane ? [] : other.ends())));
        if (this.#isClosing) lane?.hurry();
        lane?.add(call);
        return call.ended;
    }

    /** From now on, sends fail when the cluster has been silent for the grace period. */
    hurry() {
        this.#isClosing = true;
        for (const lane of this.#lanes.values()) lane.hurry();
    }

    async drain() {
        await Promise.all([...this.#lanes.values()].map((lane) => lane.running));
    }
}

class Lane {
    /** @type {Promise<void> | undefined} */
    running;
    #cluster;
    /** The calls that have not ended, in their order. */
    #calls = new Set();
    /** How many messages of each key these calls have. */
    #keys = new Map();
    /** Less than messagesMax after a request was refused as a whole. */
    #most = messagesMax;
    #trouble = new Trouble();
    /** The request in flight: how many messages of each call it has, and how to end it. */
    #flight;
    #isClosing = false;
    #grace;

    constructor(cluster) {
        this.#cluster = cluster;
    }

    hasKeyOf(call) {
        return call.keys.some((key) => this.#keys.has(key));
    }

    ends() {
        return Array.from(this.#calls, (call) => call.ended);
    }

    add(call) {
        this.#calls.add(call);
        for (const key of call.keys) this.#keys.set(key, (this.#keys.get(key) ?? 0) + 1);
        this.#startTimeout(call);
        if (call.signal) call.forget = onAbort([call.signal], () => this.#fail(call, call.signal.reason));
        this.running ??= this.#run();
    }

    hurry() {
        if (this.#isClosing) return;
        this.#isClosing = true;
        if (this.running) this.#startGrace();
    }

    #startGrace() {
        stopTimer(this.#grace);
        if (!this.#isClosing) return;
        this.#grace = startTimer(() => {
            for (const call of this.#calls) this.#fail(call, this.#trouble.toError());
            this.#startGrace();
        }, graceMs);
    }

    #startTimeout(call) {
        stopTimer(call.timer);
        call.timer = startTimer(() => this.#fail(call, this.#trouble.toError()), call.timeout * 1000);
    }

    async #run() {
        this.#startGrace();
        for (await endOfTurn(); this.#calls.size > 0; await endOfTurn()) {
            const [first] = this.#calls;
            await (first.isGraph ? this.#sendGraph(first) : this.#sendBatch());
        }
        stopTimer(this.#grace);
        this.#trouble = new Trouble();
        this.running = undefined;
    }

    async #sendBatch() {
        const [{ ack }] = this.#calls;
        const flight = { parts: this.#pick(ack).parts, cancel: new AbortController() };
        this.#flight = flight;
        // Each attempt leaves out the calls that have ended, and takes in new ones.
        const body = new Serialized(() => {
            const { parts, texts } = this.#pick(ack);
            flight.parts = parts;
            return `{"messages":[${texts.join()}]}`;
        });
        try {
            const answer = await this.#cluster.request("POST", ack ? `/send/batch?ack=${ack}` : "/send/batch", {
                body,
                timeout: Infinity,
                urgency: Math.min(...Array.from(flight.parts.keys(), (call) => call.timeout)),
                cancel: flight.cancel.signal,
                trouble: this.#trouble,
                wantsResults: true,
            });
            this.#flight = undefined;
            if (answer) await this.#distribute(flight.parts, answer.results);
        } catch (error) {
            this.#flight = undefined;
            this.#refuse(flight.parts, error);
        }
    }

    async #sendGraph(call) {
        await Promise.race([call.turn, call.ended.catch(() => {})]);
        if (!this.#calls.has(call)) return;
        const texts = call.nextPart();
        const flight = { parts: new Map([[call, texts.length]]), cancel: new AbortController() };
        this.#flight = flight;
        try {
            const answer = await this.#cluster.request("POST", call.ack ? `/send/graph?ack=${call.ack}` : "/send/graph", {
                body: new Serialized(`{"messages":[${texts.join()}]}`),
                timeout: Infinity,
                urgency: call.timeout,
                cancel: flight.cancel.signal,
                trouble: this.#trouble,
            });
            this.#flight = undefined;
            if (answer) await this.#distribute(flight.parts, answer.results);
        } catch (error) {
            this.#flight = undefined;
            if (call.goesOnWithoutFlow(error)) return;
            const isUnknown = error instanceof Refused && (error.status === 404 || error.status === 405);
            this.#fail(call, isUnknown ? new Refused(`${needsGraphs} (HTTP ${error.status})`, error.status, error.code) : error);
        }
    }

    /** The first messages that fit into one request, and at least one. */
    #pick(ack) {
        const parts = new Map();
        const texts = [];
        const heldKeys = new Set();
        let characters = 0;
        for (const call of this.#calls) {
            if (call.ack !== ack || call.isGraph) break;
            const isHeld = call.keys.some((key) => heldKeys.has(key));
            if (isHeld || call.isPutOff) for (const key of call.keys) heldKeys.add(key);
            if (isHeld) continue;
            for (let at = call.receipts.length; at < call.messages.length; ++at) {
                const { json } = call.messages[at];
                characters += json.length;
                if (texts.length > 0 && (texts.length >= this.#most || characters > charactersMax))
                    return { parts, texts };
                texts.push(json);
                parts.set(call, (parts.get(call) ?? 0) + 1);
            }
        }
        return { parts, texts };
    }

    async #distribute(parts, results) {
        this.#trouble = new Trouble();
        this.#most = Math.min(messagesMax, this.#most + Math.ceil(this.#most / 4));
        let at = 0;
        for (const [call, count] of parts) {
            if (this.#calls.has(call)) this.#record(call, results.slice(at, at + count));
            at += count;
        }
        if ([...parts.keys()].every((call) => call.isPutOff && this.#calls.has(call))) await pause(200);
        else this.#startGrace();
    }

    #record(call, results) {
        const start = call.receipts.length;
        for (const result of results) {
            if (result.status === "bad_request" || result.reason_code === noRoom) {
                const status = result.reason_code === noRoom ? 507 : (result.code ?? 400);
                return this.#fail(call, new Refused(`${result.reason} (HTTP ${status})`, status, result.reason_code));
            }
            // This message and all after it are resent; each is stored once.
            call.isPutOff = result.status === "error" && result.outcome !== "committed";
            if (call.isPutOff) this.#trouble.code = result.reason_code;
            if (call.isPutOff) return void this.#trouble.said.set("", result.reason);
            if (!result.already_open) result.msg_id = call.messages[call.receipts.length].msg_id;
            call.receipts.push(result);
        }
        call.yieldToFlow(start);
        if (call.receipts.length < call.messages.length) return this.#startTimeout(call);
        this.#remove(call);
        call.resolve(call.receipts);
    }

    /** One message can get a whole request refused. Smaller requests find it. */
    #refuse(parts, error) {
        const count = [...parts.values()].reduce((sum, more) => sum + more, 0);
        const status = error instanceof Refused ? error.status : undefined;
        const mayBlameOne = status === 400 || status === 507;
        if ((mayBlameOne && parts.size > 1) || (status === 413 && count > 1)) this.#most = Math.ceil(count / 2);
        else for (const call of parts.keys()) this.#fail(call, error);
    }

    #fail(call, error) {
        if (!this.#calls.has(call)) return;
        this.#remove(call);
        call.reject(call.explain(error));
        if (!this.#flight?.parts.has(call)) return;
        for (const other of this.#flight.parts.keys()) if (this.#calls.has(other)) return;
        this.#flight.cancel.abort();
    }

    #remove(call) {
        this.#calls.delete(call);
        stopTimer(call.timer);
        call.forget?.();
        for (const key of call.keys) {
            if (this.#keys.get(key) > 1) this.#keys.set(key, this.#keys.get(key) - 1);
            else this.#keys.delete(key);
        }
    }
}
