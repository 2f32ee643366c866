// SPDX-License-Identifier: MIT
//
// The errors that the client throws, and what a handler throws or returns.
import { checkOptions, flag } from "./options.js";

/** The code of a message that the room or a quota refuses. */
export const noRoom = "no_room";

class Failure extends Error {
    /** @param {string} reason @param {number} [status] @param {string} [code] */
    constructor(reason, status, code) {
        super(reason);
        this.name = new.target.name;
        this.status = status;
        this.code = code;
    }
}

export class Refused extends Failure {}

export class Unavailable extends Failure {}

export class JobFailed extends Failure {
    constructor(job) {
        super(`job ${job.msg_id} ${job.failed ? "has failed" : `is ${job.state}`}${job.reason ? `: ${job.reason}` : ""}`);
        this.job = job;
    }
}

export class FlowFailed extends Failure {
    /** @param {import("./index.js").FlowStatus} flow */
    constructor(flow) {
        const [job] = flow.holdups;
        const why = job ? `: job ${job.id} in ${job.queue} is ${job.state}${job.reason && `: ${job.reason}`}` : "";
        super(`flow ${flow.id ?? flow.seq} ${flow.state === "failed" ? "has failed" : "was cancelled"}${why}`);
        this.flow = flow;
    }
}

export class Retry extends Error {
    /** @param {string} [reason] @param {number} [after] */
    constructor(reason, after) {
        super(reason);
        this.after = after;
    }
}

export class Postpone extends Error {
    /** @param {string} reason @param {number} after @param {{group?: boolean}} [options] */
    constructor(reason, after, options = {}) {
        super(reason);
        checkOptions(options, { group: flag });
        this.after = after;
        this.group = options.group ?? false;
    }
}

export class Dead extends Error {}

export class Result {
    constructor(value) {
        this.value = value;
    }
}

// A program that both imports and requires the package may have each class twice. instanceof accepts both.
for (const [name, kind] of Object.entries({ Refused, Unavailable, JobFailed, FlowFailed, Retry, Postpone, Dead, Result })) {
    const mark = Symbol.for(`dsmsg.${name}`);
    Object.defineProperty(kind.prototype, mark, { value: true });
    Object.defineProperty(kind, Symbol.hasInstance, {
        value(error) {
            return this === kind ? error?.[mark] === true : Object.prototype.isPrototypeOf.call(this.prototype, error);
        },
    });
}

/**
 * A name as a part of a URL. Throws for any other value than a string, which would become a name of its own.
 * @param {any} name
 */
export function nameInUrl(name) {
    if (typeof name !== "string") throw new TypeError("the name must be one string; for several, make a call each");
    return encodeURIComponent(name);
}
