// SPDX-License-Identifier: MIT
//
// Shows, awaits, cancels and retries flows.
import { FlowFailed, Unavailable } from "./errors.js";
import { checkOptions, id, limitArguments, oneOf, rule } from "./options.js";
import { longPolls, nameOfJob, query, queryOfJob } from "./queues.js";

/** An empty one would be left out of a query, and so select all flows. */
const label = rule(`${id.wanted}, and not empty`, (value) => id.accepts(value) && value !== "");
const listRules = { state: oneOf("running", "stopping", "failed", "cancelled", "done", "unfinished"), ref: label, group: label };

/** @typedef {import("./index.js").Flow} Described */

/** @implements {Described} */
export class Flow {
    #cluster;
    #name;
    #closed;

    /** @param {import("./cluster.js").Cluster} cluster @param {any} which @param {string | undefined} idSpace @param {AbortSignal} closed */
    constructor(cluster, which, idSpace, closed) {
        this.#cluster = cluster;
        this.#name = nameOfJob(which, idSpace);
        this.#closed = closed;
    }

    async status() {
        return (await this.#cluster.request("GET", `/flow?${queryOfJob(this.#name)}`)).flow;
    }

    async wait(options = {}) {
        let name = this.#name;
        let flow;
        for await ({ flow } of longPolls(this.#cluster, () => `/flow?${queryOfJob(name)}`, this.#closed, options)) {
            if (flow.state === "done") return flow;
            if (flow.state === "failed" || flow.state === "cancelled") throw new FlowFailed(flow);
            // The named job may be removed before its flow.
            if (flow.queue !== null) name = { seq: flow.seq };
        }
        throw new Unavailable(`flow ${flow.id ?? flow.seq} is still ${flow.state}; wait again`);
    }

    async cancel() {
        return (await this.#change("cancel")).flow;
    }

    async retry() {
        const { flow, retried } = await this.#change("retry");
        return { ...flow, retried };
    }

    /** @param {string} action */
    #change(action) {
        return this.#cluster.request("POST", "/flow", { body: { ...this.#name, do: action } });
    }
}

limitArguments(Flow, ["status cancel retry", "wait"]);

/** @param {import("./cluster.js").Cluster} cluster @param {any} options */
export async function* listFlows(cluster, options) {
    checkOptions(options, listRules);
    let page;
    do {
        page = await cluster.request("GET", `/flows${query({ ...options, after: page?.next_after, limit: 200 })}`);
        yield* page.flows;
    } while (page.more);
}
