// SPDX-License-Identifier: MIT
//
// A worker on a queue. It has a slot for each handler that may run, and takes jobs for its free slots.
// The request that settles jobs also takes the next ones for their slots; other free slots share one long poll.
import { Advance } from "./advance.js";
import { Batcher, isLarge } from "./batcher.js";
import { Serialized } from "./cluster.js";
import { nameInUrl, Refused, Retry } from "./errors.js";
import { addPredecessors } from "./graphs.js";
import { newId } from "./ids.js";
import { Leases } from "./leases.js";
import { graceMs, now, onAbort, startTimer, stopTimer, withGrace } from "./time.js";
import { failure } from "./settlements.js";
import { actionJson } from "./wire.js";

// A take that is cut off may have leased jobs, and would cost them an attempt. So a worker that stops awaits its take.
const waitSeconds = 1;
const takeGraceMs = 2000;
const takenMax = 1000;
const outputPerMs = 2; // messages that a busy cluster stores

/**
 * @typedef {import("./settlements.js").Settlement} Settlement
 * @typedef {{job: any, settlement: Settlement, slots: number}} Result the last result of a slot's jobs has the slot
 */

export class Worker {
    #cluster;
    #name;
    #path;
    #handle;
    #options;
    #leases;
    /** @type {Batcher<Result>} */
    #results = new Batcher((batch) => this.#settleAndTake(batch));
    #advance = new Advance((job) => this.#giveBack(job));
    /** The jobs of abandoned handlers that hold a key or a limit, each with what Leases.keep() has given. */
    #abandoned = new Map();
    #stop = new AbortController();
    #free;
    /** How many slots run a handler. */
    #running = 0;
    /** Counts the requests that have settled jobs. */
    #settled = 0;
    #wake = () => {};
    #errors = [];
    /** Whether all nodes know `after`, and can put off a group. */
    #knowsGraphs = false;
    #clusterId = { text: "", failures: -1 };

    /**
     * @param {import("./cluster.js").Cluster} cluster @param {string} queue
     * @param {(messages: any[], jobs: any[]) => Promise<Settlement[]>} handle `jobs` are copies that no handler changes
     * @param {{jobs: number, size: number, lease?: number, worker: string, drain: boolean}} options
     */
    constructor(cluster, queue, handle, options) {
        this.#cluster = cluster;
        this.#name = nameInUrl(queue);
        this.#path = `/queue/${this.#name}`;
        this.#handle = handle;
        this.#options = { ...options, worker: options.worker || newWorkerName() };
        this.#leases = new Leases(cluster, this.#path, options.lease);
        this.#free = options.jobs;
    }

    /**
     * Runs until a signal aborts or the cluster refuses a request.
     * @param {(AbortSignal | undefined)[]} signals @param {AbortSignal} deadline stops the handlers
     */
    async run(signals, deadline) {
        const forget = onAbort(signals, () => this.#end());
        const forgetDeadline = onAbort([deadline], () => this.#leases.stopAll());
        // Node ends a process that waits for nothing but promises.
        const keepAlive = startTimer(() => {}, Infinity);
        while (!this.#stop.signal.aborted) await (this.#free > 0 ? this.#take() : this.#change());
        while (this.#running > 0 || this.#results.running) await (this.#results.running ?? this.#change());
        for (const [job, held] of this.#abandoned) this.#addLate(job, held.stopped);
        await this.#results.running;
        this.#leases.end();
        stopTimer(keepAlive);
        forget();
        forgetDeadline();
        if (this.#errors.length > 0) throw this.#errors[0];
    }

    #change() {
        return new Promise((resolve) => (this.#wake = () => resolve(undefined)));
    }

    #end(...errors) {
        this.#errors.push(...errors);
        this.#stop.abort();
        this.#advance.clear();
        this.#wake();
    }

    /** The same take_id gives the same messages: a lost answer costs no attempt. */
    #takeBody(slots) {
        const { jobs, size, lease, worker } = this.#options;
        const isAhead = jobs > 1 && size === 1 && this.#leases.acceptsReports && this.#advance.depth > 1;
        const max = Math.min(slots * (isAhead ? this.#advance.depth : size), takenMax);
        return { max, ahead: isAhead ? Math.max(max - slots, 0) : undefined, lease, worker, take_id: newId() };
    }

    async #take() {
        const slots = this.#free;
        this.#free = 0;
        const { signal } = this.#stop;
        const { drain, jobs } = this.#options;
        const settled = this.#settled;
        const body = { ...this.#takeBody(slots), wait: drain ? 0 : waitSeconds };
        const asking = { body, timeout: Infinity, quietMs: waitSeconds * 1000, signal };
        const ask = (cancel) => this.#cluster.request("POST", `${this.#path}/take`, { ...asking, cancel });
        const answer = await withGrace(signal, ask, takeGraceMs).catch((error) => this.#end(error));
        const messages = this.#takenIn(answer);
        await this.#begin(messages, slots);
        // A settlement may make further jobs ready.
        if (!drain || messages.length > 0 || settled !== this.#settled || signal.aborted) return;
        if (this.#free === jobs) this.#end();
        else await this.#change();
    }

    #takenIn(answer) {
        const messages = answer?.messages ?? [];
        if (messages.length === 0) return messages;
        this.#leases.acceptsReports = "release" in answer;
        this.#knowsGraphs = (answer.release ?? "1.1") !== "1.1";
        this.#leases.knowsFlows = parseInt(answer.release) >= 2;
        return messages;
    }

    /** Gives the messages to the slots, and frees the slots that get none. */
    async #begin(messages, slots) {
        if (messages.length > 0 && this.#clusterId.failures !== this.#cluster.failures) await this.#askClusterId();
        const { size } = this.#options;
        const used = Math.min(slots, Math.ceil(messages.length / size));
        this.#advance.hold(messages.slice(used * size));
        if (this.#stop.signal.aborted) this.#advance.clear();
        for (let slot = 0; slot < used; ++slot) {
            const group = messages.slice(slot * size, (slot + 1) * size);
            if (this.#stop.signal.aborted) group.forEach((job) => this.#giveBack(job));
            else this.#fill(group);
        }
        this.#free += slots - used;
        this.#wake();
    }

    #giveBack(job) {
        this.#results.add({ job, settlement: { do: "return" }, slots: 0 });
    }

    /** A take does not name the cluster. After an outage it may be a restored one, with another id. */
    async #askClusterId() {
        const asking = { timeout: 2, cancel: this.#stop.signal };
        const emptyPage = `/messages?recipient=${this.#name}&before=1&limit=1&consistency=local`;
        const answer = await this.#cluster.request("GET", emptyPage, asking).catch(() => undefined);
        this.#clusterId = { text: answer?.cluster_id ?? this.#clusterId.text, failures: this.#cluster.failures };
    }

    /** One slot works on these messages, and then on prefetched ones. */
    async #fill(messages) {
        ++this.#running;
        while (messages.length > 0) {
            const began = now();
            const results = await this.#work(messages);
            this.#advance.notePace(now() - began);
            // Prefetched jobs may be of the group that is put off.
            if (results.some(({ settlement }) => settlement.group)) this.#advance.clear();
            const next = this.#advance.next();
            messages = next ? [next] : [];
            for (const result of results) this.#results.add({ ...result, slots: !next && result === results.at(-1) ? 1 : 0 });
            if (!next && results.length === 0) ++this.#free;
        }
        --this.#running;
        this.#wake();
    }

    /** Gives the results that are still to be settled. */
    async #work(messages) {
        for (const message of messages) {
            message.cluster_id ??= this.#clusterId.text;
            addPredecessors(this.#cluster, this.#path, message);
        }
        const jobs = messages.map(({ lease, seq, msg_id, recipient, attempt }) => ({
            lease,
            seq,
            msg_id,
            recipient,
            attempt,
            queue: decodeURIComponent(this.#name),
            knowsGraphs: this.#knowsGraphs,
        }));
        let helds;
        const settlements = await new Promise((resolve) => {
            let isAbandoned = false;
            const abandon = () => {
                if (isAbandoned || !helds.every((held) => held.isOverdue)) return;
                isAbandoned = true;
                this.#cluster.report(`the handler of job ${jobs[0].msg_id} does not stop; abandoning it`);
                for (const [index, held] of helds.entries()) {
                    held.isKept = !held.isOver;
                    if (held.isKept) this.#abandoned.set(jobs[index], held);
                }
                resolve(helds.map((held) => held.stopped));
            };
            helds = messages.map((message) => this.#leases.keep(message, abandon));
            this.#handle(messages, jobs)
                .catch((error) => jobs.map((job, index) => helds[index].stopped ?? failure(this.#cluster, job, error)))
                .then((ended) => (isAbandoned ? jobs.forEach((job, index) => this.#addLate(job, ended[index])) : resolve(ended)));
        });
        const results = [];
        for (const [index, job] of jobs.entries()) {
            if (isLarge(settlements[index])) await this.#settleLarge(job, helds[index], settlements[index]);
            else if (!helds[index].isKept) results.push(this.#resultOf(job, helds[index], settlements[index]));
        }
        return results;
    }

    /** The request may take many seconds, so it goes beside the others. */
    async #settleLarge(job, held, settlement) {
        this.#leases.handOver(held);
        await this.#settle([{ job, settlement: { ...settlement, progress: held.progress } }]);
        this.#leases.release(held);
        ++this.#settled;
    }

    #resultOf(job, held, ended) {
        this.#leases.release(held);
        const settlement = held.stopped && ended.do !== "done" ? { ...held.stopped, isStopped: true } : ended;
        if (held.progress !== held.reported) settlement.progress = held.progress;
        if ((settlement.result || settlement.progress) && !this.#leases.acceptsReports) {
            this.#cluster.reportOnce("results and progress are not kept until all nodes run release 1.1");
            settlement.result = settlement.progress = undefined;
        }
        return { job, settlement };
    }

    /** The success of a handler that was abandoned counts, unless another worker has the job. */
    #addLate(job, settlement) {
        const held = this.#abandoned.get(job);
        if (this.#abandoned.delete(job)) this.#results.add({ ...this.#resultOf(job, held, settlement), slots: 0 });
        else if (settlement.do === "done" && !this.#stop.signal.aborted) this.#results.add({ job, settlement, slots: 0 });
    }

    /** @param {Result[]} batch */
    async #settleAndTake(batch) {
        const slots = batch.reduce((sum, result) => sum + result.slots, 0);
        const take = slots > 0 && !this.#stop.signal.aborted ? this.#takeBody(slots) : undefined;
        const messages = await this.#settle(batch, take);
        ++this.#settled;
        await this.#begin(messages, slots);
    }

    /** Returns the messages that `take` got. */
    async #settle(batch, take) {
        let answer;
        try {
            const asking = { body: settleBody(batch, take, this.#leases.knowsFlows), timeout: Infinity, wantsResults: true };
            const ask = (cancel) => this.#cluster.request("POST", `${this.#path}/settle`, { ...asking, cancel });
            answer = await withGrace(this.#stop.signal, ask, graceMs + (batch[0].settlement.send?.length ?? 0) / outputPerMs);
        } catch (error) {
            await this.#recover(batch, error);
            return [];
        }
        if (!answer) {
            for (const { job } of [...batch, ...this.#results.waiting.splice(0)])
                this.#cluster.report(`job ${job.msg_id} may run again: no node confirmed its result`);
            return [];
        }
        const kept = batch.filter(({ job, settlement }, index) => {
            const { status, reason } = answer.results[index];
            if (status === "lost" && !settlement.isStopped)
                this.#cluster.report(`the result of job ${job.msg_id} does not count: ${reason}`);
            return status !== "lost";
        });
        // If a request has messages to send, one lost lease keeps the node from settling the other jobs.
        if (answer.status === "lost" && kept.length > 0 && kept.length < batch.length) await this.#settle(kept);
        this.#reportUnstored(batch, answer.sent ?? []);
        return this.#takenIn(answer);
    }

    #reportUnstored(batch, sent) {
        if (!sent.some(({ id_taken, already_open }) => id_taken || already_open)) return;
        const causes = batch.flatMap(({ job, settlement }) => (settlement.send ?? []).map(() => job));
        for (const [index, { id_taken, already_open, msg_id, seq }] of sent.entries()) {
            if (!id_taken && !already_open) continue;
            const why = id_taken ? `its id ${msg_id} belongs to` : "its unique name belongs to the open job with";
            this.#cluster.report(
                `job ${causes[index].msg_id} is done, but the message that its handler returned ` +
                    `was not stored: ${why} seq ${seq}`,
            );
        }
    }

    /** Finds the job that caused the refusal of a request, and fails its attempt. A RangeError: the body is too long a string. */
    async #recover(batch, error) {
        const [{ job, settlement }] = batch;
        const isBare = !settlement.send?.length && !settlement.result && !settlement.progress;
        const isForWorker = error.status === 401 || (error.status === 403 && isBare && batch.length === 1);
        if (isForWorker || !(error instanceof Refused || error instanceof RangeError)) return this.#end(error);
        if (batch.length > 1) {
            const half = Math.ceil(batch.length / 2);
            await this.#settle(batch.slice(0, half));
            await this.#settle(batch.slice(half));
        } else if (isBare) {
            this.#cluster.report(`job ${job.msg_id} runs again when its lease ends: ${error.message}`);
        } else {
            const refusal = new Retry(`its output was refused: ${error.message}`);
            await this.#settle([{ job, settlement: failure(this.#cluster, job, refusal) }]);
        }
    }
}

function settleBody(batch, take, knowsFlows) {
    const sendsOf = ({ send }) => (knowsFlows && send?.length) || undefined;
    const results = batch.map(({ job, settlement }) => actionJson(job.lease, settlement, sendsOf(settlement)));
    const send = batch.flatMap(({ settlement }) => settlement.send ?? []);
    const rest = (take ? `,"take":${JSON.stringify(take)}` : "") + (send.length > 0 ? `,"send":[${send}]` : "");
    return new Serialized(`{"results":[${results}]${rest}}`);
}

/** Pages have no process id, and containers can have the same host name and process id. */
function newWorkerName() {
    const { process } = globalThis;
    const place = process ? `${process.env.HOSTNAME ?? "node"}-${process.pid}` : "page";
    return `${place}-${newId().slice(0, 6)}`;
}
