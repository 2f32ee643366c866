// SPDX-License-Identifier: MIT
//
// Shows and changes a queue: its numbers, settings, jobs and schedules.
import { Serialized } from "./cluster.js";
import { checkJob, contentRules, normalize, secondsOf, textOf, withSeconds } from "./drafts.js";
import { JobFailed, nameInUrl, Unavailable } from "./errors.js";
import { linksOf } from "./graphs.js";
import {
    check,
    checkOptions,
    checkSettings,
    flag,
    id,
    limitArguments,
    moment,
    oneOf,
    rule,
    seconds,
    signal,
    text,
    timeout,
    whole,
} from "./options.js";
import { now, onAbort, pause } from "./time.js";
import { checkBytes, messageJson, withMember } from "./wire.js";

const pollSeconds = 4;
const waitRules = { timeout, signal };
const labelRules = { name: text, ref: id };
const selectionRules = { ...labelRules, state: text, reason: text };
const scheduleRules = {
    ...contentRules,
    recipient: text,
    timezone: text,
    missed: oneOf("once", "skip"),
    overlap: oneOf("allow", "skip"),
};
const ticksRule = rule("a cron expression, or a number of seconds", (value) => text.accepts(value) || seconds.accepts(value));

/** A job or an event is named by an id, or by anything with a seq. */
export const whichRule = rule("an id, or an object with a seq", (value) => id.accepts(value) || whole.accepts(value?.seq));

/** @typedef {import("./index.js").JobQueue} Described */

/** @implements {Described} */
export class JobQueue {
    #cluster;
    #idSpace;
    #closed;

    constructor(cluster, name, idSpace, closed) {
        this.#closed = closed;
        this.#idSpace = idSpace;
        this.#cluster = cluster;
        this.name = name;
    }

    numbers() {
        return this.#ask("GET");
    }

    async configure(settings) {
        checkSettings(settings);
        return (await this.#ask("PUT", "", withSeconds(settings))).settings;
    }

    async pause() {
        await this.configure({ paused: true });
    }

    async resume() {
        await this.configure({ paused: false });
    }

    async configureGroup(group, limits) {
        check("group", group, id);
        checkSettings(limits, ["group"]);
        await this.#ask("POST", "/groups", { ...withSeconds(limits), group: textOf(group) });
    }

    pauseGroup(group) {
        return this.configureGroup(group, { paused: true });
    }

    resumeGroup(group) {
        return this.configureGroup(group, { paused: false });
    }

    async *groups() {
        let page;
        do {
            page = await this.#ask("GET", `/groups${query({ after: page?.next_after })}`);
            yield* page.groups;
        } while (page.more);
    }

    async *names() {
        let page;
        do {
            page = await this.#ask("GET", `/names${query({ after: page?.names.at(-1).name })}`);
            yield* page.names;
        } while (page.more);
    }

    /** @param {any} state @param {any} options */
    async *jobs(state, options = {}) {
        check("state", state ?? "", text);
        checkOptions(options, { reason: text, ...labelRules });
        const { reason = "", name, ref } = options;
        let page;
        do {
            const asked = { state: state ?? undefined, ...labels({ name, ref }), reason, after: page?.next_after, limit: 200 };
            page = await this.#ask("GET", `/jobs${query(asked)}`);
            yield* page.jobs;
        } while (page.more);
    }

    async job(which) {
        return (await this.#ask("GET", `/job?${this.#query(which)}`)).job;
    }

    predecessors(which) {
        return this.#links(which, "predecessors");
    }

    successors(which) {
        return this.#links(which, "successors");
    }

    /** @param {any} which @param {any} options */
    async wait(which, options = {}) {
        const path = `/queue/${nameInUrl(this.name)}/job?${this.#query(which)}`;
        let job;
        for await ({ job } of longPolls(this.#cluster, () => path, this.#closed, options)) {
            if (job.state === "done" && !job.failed) return job;
            if (["dead", "cancelled", "purged", "done"].includes(job.state)) throw new JobFailed(job);
        }
        throw new Unavailable(`job ${job.msg_id} is still ${job.state}; wait again`);
    }

    async cancel(which, options = {}) {
        checkOptions(options, { running: flag });
        return this.#change(which, { do: "cancel", running: options.running || undefined });
    }

    runNow(which) {
        return this.#change(which, { do: "run" });
    }

    rerun(which) {
        return this.#change(which, { do: "rerun" });
    }

    async reschedule(which, when = {}) {
        checkOptions(when, { delay: seconds, at: moment });
        return this.#change(which, { ...withSeconds(when), do: "reschedule" });
    }

    async cancelAll(which = {}) {
        checkOptions(which, selectionRules);
        return (await this.#ask("POST", "/jobs", { ...which, ...labels(which), do: "cancel" })).changed;
    }

    async rerunAll(which = {}) {
        checkOptions(which, selectionRules);
        return (await this.#ask("POST", "/jobs", { ...which, ...labels(which), do: "rerun" })).changed;
    }

    /** @param {any} reason @param {any} options */
    async revive(reason, options = {}) {
        checkOptions(options, { name: text });
        return (await this.#ask("POST", "/revive", { reason: checked(reason), ...labels(options) })).revived;
    }

    /** @param {any} reason @param {any} options */
    async purgeDead(reason, options = {}) {
        checkOptions(options, { name: text });
        return (await this.#ask("DELETE", query({ only: "dead", reason: checked(reason), ...labels(options) }))).settled;
    }

    async purge() {
        return (await this.#ask("DELETE")).settled;
    }

    async schedule(name, cron, payload, options = {}) {
        check("name", name, text);
        check("cron", cron, ticksRule);
        checkOptions(options, scheduleRules);
        const { timezone, missed, overlap, ...more } = /** @type {any} */ (options);
        checkJob(more.job);
        const draft = { ...more, payload };
        normalize(draft);
        checkBytes(draft);
        const message = messageJson(draft, this.#cluster.encode);
        const ticks = typeof cron === "string" ? { cron } : { every: secondsOf(cron) };
        const body = new Serialized(withMember({ name, ...ticks, timezone, missed, overlap }, "message", message));
        return (await this.#ask("PUT", "/schedules", body)).schedule;
    }

    async schedules() {
        return (await this.#ask("GET", "/schedules")).schedules;
    }

    async unschedule(name) {
        check("name", name, text);
        return (await this.#ask("DELETE", `/schedules${query({ name })}`)).removed > 0;
    }

    #query(which) {
        return queryOfJob(nameOfJob(which, this.#idSpace));
    }

    #links(which, list) {
        return linksOf(this.#cluster, `/queue/${nameInUrl(this.name)}/job?${this.#query(which)}&list=${list}`);
    }

    async #change(which, change) {
        return (await this.#ask("POST", "/job", { ...change, ...nameOfJob(which, this.#idSpace) })).job;
    }

    #ask(method, rest = "", body) {
        return this.#cluster.request(method, `/queue/${nameInUrl(this.name)}${rest}`, { body });
    }
}

limitArguments(JobQueue, [
    "numbers pause resume groups names purge schedules",
    "configure pauseGroup resumeGroup job predecessors successors runNow rerun cancelAll rerunAll unschedule",
    "configureGroup jobs wait cancel reschedule revive purgeDead",
    "",
    "schedule",
]);

/**
 * @param {any} which an id, or anything with a seq, such as a receipt @param {string | undefined} idSpace
 * @returns {{seq?: number, id?: string, id_space?: string}}
 */
export function nameOfJob(which, idSpace) {
    check("the job", which, whichRule);
    return typeof which === "object" ? { seq: which.seq } : { id: String(which), id_space: idSpace };
}

/** query() would leave out the empty name of the common space. @param {ReturnType<typeof nameOfJob>} name */
export function queryOfJob({ id_space, ...name }) {
    return query(name).slice(1) + (id_space === undefined ? "" : `&id_space=${encodeURIComponent(id_space)}`);
}

/**
 * Yields the answers of long polls until the timeout, and at least one.
 * @param {import("./cluster.js").Cluster} cluster @param {() => string} path @param {AbortSignal} closed @param {any} options
 */
export async function* longPolls(cluster, path, closed, options) {
    checkOptions(options, waitRules);
    const { timeout = 30, signal } = options;
    for (const end = now() + timeout * 1000; ;) {
        const asked = now();
        const left = Math.max(end - asked, 0) / 1000;
        const seconds = Math.min(left, pollSeconds);
        const cancel = new AbortController();
        const forget = onAbort([closed, signal], () => cancel.abort());
        const asking = { timeout: left + 1, quietMs: seconds * 1000, signal, cancel: cancel.signal };
        const answer = await cluster.request("GET", `${path()}&wait=${seconds.toFixed(3)}`, asking).finally(forget);
        signal?.throwIfAborted();
        if (!answer) throw new Unavailable("the client is closed");
        yield answer;
        if (now() >= end) return;
        await pause(asked + 200 - now(), signal); // a node may answer early
    }
}

export async function* listQueues(cluster, options) {
    checkOptions(options, { search: text, sort: text });
    const { search = "", sort = "name" } = options;
    let place = {};
    for (let count = 0; ;) {
        const { queues, more } = await cluster.request("GET", `/queues${query({ search, sort, ...place })}`);
        yield* queues;
        if (!more) return;
        count += queues.length;
        // Paging by name is stable when queues come and go; paging by offset is not.
        place = sort === "name" ? { after: queues.at(-1).queue } : { offset: count };
    }
}

/** An empty label would be left out of a query, and so select all jobs. @param {any} which */
function labels({ name, ref } = {}) {
    if ([name, ref].some((label) => label === "" || label === null))
        throw new TypeError("name and ref must not be empty; omit them to select all jobs");
    return { name, ref: ref === undefined ? ref : String(ref) };
}

function checked(reason) {
    if (reason !== undefined && (typeof reason !== "string" || reason === "")) {
        throw new TypeError("reason must be a non-empty string; omit it to select all dead jobs");
    }
    return reason;
}

/** Leaves out the parameters that are undefined or empty. */
export function query(parameters) {
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "");
    return `?${given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&")}`;
}
