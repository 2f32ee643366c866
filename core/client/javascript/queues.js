// SPDX-License-Identifier: MIT
//
// Shows and changes a queue: its numbers, settings, jobs and schedules.
import { Serialized } from "./cluster.js";
import { checkBytes, messageJson, plainHeaders, withMember } from "./wire.js";

/** @typedef {import("./index.js").JobQueue} Described */

/** @implements {Described} */
export class JobQueue {
    #cluster;

    constructor(cluster, name) {
        this.#cluster = cluster;
        this.name = name;
    }

    numbers() {
        return this.#ask("GET");
    }

    async configure(settings) {
        return (await this.#ask("PUT", "", settings)).settings;
    }

    async pause() {
        await this.configure({ paused: true });
    }

    async resume() {
        await this.configure({ paused: false });
    }

    async *jobs(state, { reason = "" } = {}) {
        let page;
        do {
            page = await this.#ask("GET", `/jobs${query({ state, reason, after: page?.next_after, limit: 200 })}`);
            yield* page.jobs;
        } while (page.more);
    }

    async job(which) {
        const wish = typeof which === "object" ? { seq: which.seq } : { id: which };
        return (await this.#ask("GET", `/job${query(wish)}`)).job;
    }

    cancel(id) {
        return this.#change({ id, do: "cancel" });
    }

    runNow(id) {
        return this.#change({ id, do: "run" });
    }

    reschedule(id, when) {
        return this.#change({ ...when, id, do: "reschedule" });
    }

    async revive(reason) {
        return (await this.#ask("POST", "/revive", { reason: checked(reason) })).revived;
    }

    async purgeDead(reason) {
        return (await this.#ask("DELETE", query({ only: "dead", reason: checked(reason) }))).settled;
    }

    async purge() {
        return (await this.#ask("DELETE")).settled;
    }

    async schedule(name, cron, payload, options) {
        const { timezone, missed, headers, ...more } = options ?? {};
        const draft = { ...more, payload, headers: headers && plainHeaders(headers) };
        checkBytes(draft);
        const body = new Serialized(withMember({ name, cron, timezone, missed }, "message", messageJson(draft)));
        return (await this.#ask("PUT", "/schedules", body)).schedule;
    }

    async schedules() {
        return (await this.#ask("GET", "/schedules")).schedules;
    }

    async unschedule(name) {
        return (await this.#ask("DELETE", `/schedules${query({ name })}`)).removed > 0;
    }

    async #change(body) {
        return (await this.#ask("POST", "/job", body)).job;
    }

    #ask(method, rest = "", body) {
        return this.#cluster.request(method, `/queue/${encodeURIComponent(this.name)}${rest}`, { body });
    }
}

export async function* listQueues(cluster, { search = "", sort = "name" }) {
    let place = {};
    for (let count = 0; ; ) {
        const { queues, more } = await cluster.request("GET", `/queues${query({ search, sort, ...place })}`);
        yield* queues;
        if (!more) return;
        count += queues.length;
        // A name keeps its place when queues come and go; an offset does not.
        place = sort === "name" ? { after: queues.at(-1).queue } : { offset: count };
    }
}

/** Leaves out the parameters that are undefined or empty. */
function checked(reason) {
    if (reason !== undefined && (typeof reason !== "string" || reason === "")) {
        throw new TypeError("reason must be a string that is not empty; leave it out to mean all dead jobs");
    }
    return reason;
}

function query(parameters) {
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "");
    return `?${given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&")}`;
}
