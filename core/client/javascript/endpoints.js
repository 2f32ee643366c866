// SPDX-License-Identifier: MIT
//
// Administers the endpoints to which events are delivered as webhooks.
import { withSeconds } from "./drafts.js";
import { nameInUrl } from "./errors.js";
import { newId, newSecret } from "./ids.js";
import { check, checkOptions, checkSettings, flag, limitArguments, moment, seconds, text } from "./options.js";
import { query, whichRule } from "./queues.js";

/** @typedef {import("./index.js").Endpoint} Described */

/** @implements {Described} */
export class Endpoint {
    #cluster;
    #path;

    constructor(cluster, name) {
        this.#cluster = cluster;
        this.#path = `/endpoints/${nameInUrl(name)}`;
        this.name = name;
    }

    async create(url, filters, settings = {}) {
        checkSettings(settings, ["name", "url", "filters"]);
        const body = members({ ...settings, name: this.name, url, filters });
        return (await this.#cluster.request("POST", "/endpoints", { body })).secret;
    }

    status() {
        return this.#ask("GET");
    }

    async configure(settings) {
        checkSettings(settings);
        return this.#ask("PUT", "", members(settings));
    }

    async pause() {
        await this.configure({ paused: true });
    }

    async resume() {
        await this.configure({ paused: false });
    }

    async remove() {
        await this.#ask("DELETE");
    }

    async secret() {
        return (await this.#ask("GET", "/secret")).secret;
    }

    async rotate(options = {}) {
        checkOptions(options, { secret: text, overlap: seconds });
        const secret = options.secret ?? newSecret(); // made here, so that a repeated request does not rotate twice
        return (await this.#ask("POST", "/rotate", withSeconds({ ...options, secret }))).secret;
    }

    async test(payload) {
        const { seq, msg_id } = await this.#ask("POST", "/test", { payload, msg_id: newId() });
        return { seq, msg_id };
    }

    async *attempts(which = {}) {
        yield* entries(this.#cluster, `${this.#path}/attempts`, "attempts", selection(which, { failed: flag }));
    }

    async replay(which = {}) {
        return (await this.#ask("POST", "/replay", selection(which, { failed: flag, since: moment, until: moment }))).replayed;
    }

    #ask(method, rest = "", body) {
        return this.#cluster.request(method, this.#path + rest, { body });
    }
}

limitArguments(Endpoint, ["status pause resume remove secret", "configure rotate test attempts replay", "", "create"]);

export async function* listEndpoints(cluster, options) {
    checkOptions(options, { prefix: text });
    yield* entries(cluster, "/endpoints", "endpoints", options);
}

async function* entries(cluster, path, member, which) {
    let page;
    do {
        page = await cluster.request("GET", path + query({ ...which, after: page?.next }));
        yield* page[member];
    } while (page.next);
}

/** `which`: an id, anything with a seq, or options that select several events. */
function selection(which, rules) {
    if (which === "") throw new TypeError("the id of the event is empty");
    if (typeof which !== "object" || which?.seq !== undefined) {
        check("the event", which, whichRule);
        return typeof which === "object" ? { seq: which.seq } : { id: String(which) };
    }
    checkOptions(which, rules);
    return withSeconds({ ...which, failed: which.failed || undefined });
}

/** @param {any} settings */
function members({ url, filters, headers, ...settings }) {
    return {
        ...withSeconds(settings),
        url: url?.href ?? url,
        filters: typeof filters === "string" ? [filters] : filters,
        headers: typeof headers === "object" && headers?.[Symbol.iterator] ? Object.fromEntries(headers) : headers,
    };
}
