// SPDX-License-Identifier: MIT
//
// Checks a message and encodes it at once, so that the program may change its objects while the message waits.
import { fromJsonExactly, kindOf } from "./json.js";
import { anything, checkOptions, flag, id, listOf, moment, oneOf, orNull, rule, seconds, text, whole } from "./options.js";
import { isInJob } from "./origin.js";
import { traceHeaders, withTrace } from "./tracing.js";
import { bodyOf, checkBytes, messageJson, plainHeaders } from "./wire.js";

const recipient = rule("a string that is not empty", (value) => typeof value === "string" && value !== "");
const predecessor = rule("an id or a receipt", (value) => id.accepts(value?.msg_id ?? value));
const jobRules = orNull({
    name: text,
    ref: id,
    summary: text,
    unique: id,
    replace: flag,
    attempts: whole,
    backoff: listOf(seconds),
    max_time: seconds,
    after: listOf(predecessor, 'a list of ids, such as ["resize-1", receipt.msg_id]'),
    after_failure: oneOf("hold", "cancel", "run"),
    fail_fast: flag,
    unique_for: oneOf("job", "flow"),
    flow: predecessor,
});

/** The options that the message of a schedule can have, too. */
export const contentRules = orNull({
    sender: text,
    ttl: seconds,
    key: id,
    group: id,
    content_type: text,
    job: anything,
    priority: rule("a whole number from -9 to 9", (value) => Number.isInteger(value) && Math.abs(value) <= 9),
    headers: rule("an object, a Map, or a list of pairs", (value) => typeof value === "object"),
});

/** The options of a message, besides its payload and its recipient. */
export const messageRules = {
    ...contentRules,
    ...orNull({
        msg_id: id,
        id_space: text,
        keep_first: flag,
        delay: seconds,
        at: moment,
        ts: moment,
        brief_id: flag,
        from_job: flag,
        clock: rule("an object with offset and error", (value) => kindOf(value) === "Object"),
    }),
};
const draftRules = { payload: anything, recipient, ...messageRules };

/** A Date, or a Temporal value, as seconds. Any other value stays as it is. */
export function secondsOf(value) {
    if (kindOf(value) === "Date") return value.getTime() / 1000;
    if (kindOf(value) === "Temporal.Duration") return value.total("seconds");
    return value?.epochMilliseconds === undefined ? value : value.epochMilliseconds / 1000;
}

/** A copy of options in which times and durations are seconds. */
export function withSeconds(options) {
    const plain = (value) => (Array.isArray(value) ? value.map(secondsOf) : secondsOf(value));
    return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, plain(value)]));
}

/** Brings the fields of a draft, except its payload, into the form of the API. It changes `draft`. */
export function normalize(draft) {
    for (const name of Object.keys(draft)) if (draft[name] === null && name !== "payload") delete draft[name];
    if (draft.keep_first === false) delete draft.keep_first;
    if (draft.headers) draft.headers = plainHeaders(draft.headers);
    for (const name of ["at", "delay", "ttl", "ts"]) if (typeof draft[name] === "object") draft[name] = secondsOf(draft[name]);
    if (draft.job === undefined) return;
    draft.job = withSeconds(draft.job);
    for (const name of ["unique", "ref", "flow"]) if (name in draft.job) draft.job[name] = idOf(draft.job[name]);
    if (draft.job.after === undefined || draft.job.after === null) return;
    draft.job.after = draft.job.after.map(idOf);
}

function idOf(which) {
    return textOf(which?.msg_id ?? which);
}

export function textOf(value) {
    return typeof value === "number" || typeof value === "bigint" ? String(value) : value;
}

/** Whether a value is meant as a message, even if it is incomplete. @param {any} value */
export function isDraft(value) {
    return kindOf(value) === "Object" && ("payload" in value || "recipient" in value);
}

export function hasId({ msg_id }) {
    return (msg_id ?? "") !== "";
}

/** Throws for a draft that could not be sent as it is written. @param {any} given */
export function checkDraft(given) {
    if (given?.seq) throw new TypeError("this message is already stored; send its payload in a new message");
    if (kindOf(given) === "Object") checkOptions({ ...given, recipient: given.recipient || undefined }, draftRules);
    if (given?.payload === undefined || typeof given.payload === "function" || !given.recipient)
        throw new TypeError('a message needs a payload and a recipient; use "all" to broadcast');
    checkJob(given.job);
}

export function checkJob(job) {
    if (job !== undefined && job !== null) checkOptions(job, jobRules, "job");
}

export class Encoded {
    #draft;
    #json;
    /** Set for a question, whose reply address is known only later. @type {string | undefined} */
    sender;

    /** @param {any} given @param {import("./cluster.js").Cluster} cluster */
    constructor(given, cluster, trace = traceHeaders()) {
        checkDraft(given);
        checkBytes(given);
        const { msg_id, ...draft } = given;
        normalize(draft);
        /**
         * If the program gave none, the client sets it before the message is sent. A node would draw another
         * for each retry.
         */
        this.msg_id = !hasId(given) ? undefined : typeof msg_id === "bigint" ? String(msg_id) : msg_id;
        this.key = draft.key;
        this.recipient = draft.recipient;
        this.job = draft.job;
        this.namesJobs = draft.job?.after?.length > 0 || Boolean(draft.job?.flow);
        this.#draft = draft;
        const sent = trace ? { ...draft, headers: withTrace(draft.headers, trace) } : draft;
        this.#json = messageJson(isInJob() ? { ...sent, from_job: sent.from_job ?? true } : sent, cluster.encode);
    }

    get json() {
        const sender = this.sender ? `"sender":${JSON.stringify(this.sender)},` : "";
        return `{"msg_id":${JSON.stringify(this.msg_id)},${sender}${this.#json.slice(1)}`;
    }

    /** The draft with its id, and with the payload as it was when it was encoded. */
    toDraft() {
        const draft = { ...this.#draft, ...(this.sender && { sender: this.sender }), msg_id: this.msg_id };
        if (typeof draft.payload !== "object") return draft;
        const sent = fromJsonExactly(this.#json);
        return { ...draft, payload: draft.content_type ? bodyOf(sent).data : sent.payload };
    }
}
