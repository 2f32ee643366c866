// SPDX-License-Identifier: MIT
//
// Shows and changes a queue: its numbers, settings, jobs and schedules.
import { Serialized } from "./cluster.js";
import { draftFields, normalize, withSeconds } from "./drafts.js";
import { checkNames } from "./errors.js";
import { checkBytes, messageJson, withMember } from "./wire.js";

/** @typedef {import("./index.js").JobQueue} Described */

/** @implements {Described} */
export class JobQueue {
    #cluster;
    #idSpace;

    constructor(cluster, name, idSpace)
    {
        this.#idSpace = idSpace;
        this.#cluster = cluster;
        this.name = name;
    }

    numbers() {
        return this.#ask("GET");
    }

    async configure(settings) {
        return (await this.#ask("PUT", "", withSeconds(settings))).settings;
    }

    async pause() {
        await this.configure({ paused: true });
    }

    async resume() {
        await this.configure({ paused: false });
    }

    async *jobs(state, { reason = "", ...unknown } = {}) {
        checkNames(unknown, ["reason"]);
        let page;
        do {
            page = await this.#ask("GET", `/jobs${query({ state, reason, after: page?.next_after, limit: 200 })}`);
            yield* page.jobs;
        } while (page.more);
    }

    async job(which) {
        const asked = typeof which === "object" ? { seq: which.seq } : { id: which };
        // query() would leave out the empty name of the common space.
        const space =
            asked.id && this.#idSpace !== undefined ? `&id_space=${encodeURIComponent(this.#idSpace)}` : "";
        return (await this.#ask("GET", `/job${query(asked)}${space}`)).job;
    }

    cancel(id) {
        return this.#change({ id, do: "cancel" });
    }

    runNow(id) {
        return this.#change({ id, do: "run" });
    }

    reschedule(id, when) {
        return this.#change({ ...withSeconds(when), id, do: "reschedule" });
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
        const { timezone, missed, ...more } = options ?? {};
        checkNames(more, [...draftFields, "timezone", "missed"]);
        const draft = { ...more, payload };
        normalize(draft, this.#cluster);
        checkBytes(draft);
        const message = messageJson(draft, this.#cluster.encode);
        const body = new Serialized(withMember({ name, cron, timezone, missed }, "message", message));
        return (await this.#ask("PUT", "/schedules", body)).schedule;
    }

    async schedules() {
        return (await this.#ask("GET", "/schedules")).schedules;
    }

    async unschedule(name) {
        return (await this.#ask("DELETE", `/schedules${query({ name })}`)).removed > 0;
    }

    async #change(body) { return (await this.#ask("POST", "/job", {id_space : this.#idSpace, ...body})).job; }

    #ask(method, rest = "", body) {
        return this.#cluster.request(method, `/queue/${encodeURIComponent(this.name)}${rest}`, { body });
    }
}

export async function* listQueues(cluster, { search = "", sort = "name", ...unknown }) {
    checkNames(unknown, ["search", "sort"]);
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

function checked(reason) {
    if (reason !== undefined && (typeof reason !== "string" || reason === "")) {
        throw new TypeError("reason must be a string that is not empty; leave it out to mean all dead jobs");
    }
    return reason;
}

/** Leaves out the parameters that are undefined or empty. */
function query(parameters) {
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "");
    return `?${given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&")}`;
}
