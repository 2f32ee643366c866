// SPDX-License-Identifier: MIT
//
// Turns what a handler returns or throws into the result of its job. No value makes this fail, and the nodes accept
// every reason and pause that it gives.
import { Encoded, isDraft, secondsOf } from "./drafts.js";
import { Dead, Postpone, Result, Retry } from "./errors.js";
import { draftsIn, isGraph, needsGraphs } from "./graphs.js";
import { newId } from "./ids.js";
import { kindOf } from "./json.js";
import { endOfTurn } from "./time.js";
import { isBytes, valueJson } from "./wire.js";

const pauseSecondsMin = 0.1; // nodes refuse a shorter one, except 0
const pauseSecondsMax = 365 * 86_400;
const resultBytesMax = 65_536;
const messagesPerTurn = 2000; // encoded at a time; in between, leases are extended

/**
 * @typedef {import("./cluster.js").Cluster} Cluster
 * @typedef {{do: string, reason?: string, after?: number, group?: boolean, send?: string[], result?: string, progress?: string}}
 *     Settlement the last three are JSON texts
 */

/** Rejects an invalid handler before it costs the jobs their attempts. */
export function checkHandler(handler) {
    if (typeof handler !== "function") throw new TypeError("the handler must be a function; options come after it");
    if (String(handler[Symbol.toStringTag]).endsWith("GeneratorFunction"))
        throw new TypeError("a handler cannot yield; return a list of messages");
}

/** One handler that calls the handler of each job's name, or else that of "*". Any other value stays as it is. */
export function byName(handlers) {
    if (!["Object", "Map", "Module"].includes(kindOf(handlers))) return handlers;
    const known = new Map(kindOf(handlers) === "Map" ? handlers : Object.entries(handlers));
    if (known.size === 0) checkHandler(undefined);
    known.forEach(checkHandler);
    return (message) => {
        const name = message.job?.name ?? "";
        const handler = known.get(name) ?? known.get("*");
        if (handler) return handler.call(handlers, message);
        // Another version of the worker may have one.
        throw new Retry(`this worker has no handler for ${name ? `the name ${JSON.stringify(name)}` : "a job without a name"}`);
    };
}

/** The values of a list, as `list.map(async ...)` makes it. Throws the first error when all promises have ended. */
async function valuesOf(returned) {
    if (!Array.isArray(returned)) return [returned];
    const promises = returned.map(async (value) => value); // a lazy one, such as a query, would run for each then()
    await Promise.allSettled(promises);
    return Promise.all(promises);
}

/** @param {Cluster} cluster @param {any} job @param {any} returned @returns {Promise<Settlement>} */
export async function success(cluster, job, returned) {
    try {
        const send = [];
        let result;
        for (const value of await valuesOf(returned)) {
            if (value?.seq === job.seq && value.recipient === job.recipient) continue; // the job itself
            if (isSettlement(value)) return failure(cluster, job, value);
            if (value instanceof Result) result = valueJson("result", value.value, resultBytesMax, cluster.encode);
            else if (!isDraft(value) && !isGraph(value)) warnIfDropped(cluster, job, value);
            for (const draft of isGraph(value) ? draftsIn(value) : [value].filter(isDraft)) {
                const message = new Encoded(draft, cluster, job.trace);
                if (message.namesJobs && !job.knowsGraphs) throw new Error(needsGraphs);
                message.msg_id ??= newId();
                if (send.push(message.json) % messagesPerTurn === 0) await endOfTurn();
            }
        }
        return { do: "done", send, result };
    } catch (error) {
        return failure(cluster, job, error);
    }
}

/**
 * Warns of a discarded return value that was probably meant as a result.
 * @param {Cluster} cluster
 * @param {any} job
 * @param {any} value
 */
function warnIfDropped(cluster, job, value) {
    if (["string", "number", "bigint"].includes(typeof value) || isBytes(value) || value?.constructor?.name === "Object")
        cluster.reportOnce(
            `queue ${job.queue}: the handler returned a value of type ${typeof value}, which is neither ` +
                "kept nor sent; return new Result(value) to keep it",
        );
}

/** Whether a Retry has a delay, even one passed as its reason by mistake. @param {Retry} retry */
function seemsToNameAPause({ message, after }) {
    return (after ?? pauseOf(message)) !== undefined || message === String(new Date(message));
}

function isError(value) {
    return value instanceof Error || kindOf(value) === "Error";
}

function isSettlement(value) {
    return value instanceof Retry || value instanceof Postpone || value instanceof Dead;
}

/** @param {Cluster} cluster @param {any} job @param {any} error @returns {Settlement} */
export function failure(cluster, job, error) {
    const settlement = { do: "retry", reason: "the handler threw a value that cannot be converted to a string" };
    try {
        if (error instanceof Dead) settlement.do = "dead";
        if (error instanceof Retry) {
            const after = pauseOf(error.after);
            if (after === undefined && seemsToNameAPause(error))
                cluster.reportOnce(
                    `queue ${job.queue}: Retry expects a reason, and then seconds or a Date; the backoff is used instead`,
                );
            Object.assign(settlement, { after });
        }
        if (error instanceof Postpone) {
            const after = pauseOf(error.after);
            // Without a delay the job would be redelivered in an endless loop.
            if (after === undefined)
                return failure(cluster, job, new TypeError("Postpone expects a reason, and then seconds or a Date"));
            Object.assign(settlement, { do: "return", after: after || pauseSecondsMin });
            if (error.group && job.knowsGraphs) Object.assign(settlement, { group: true });
            else if (error.group)
                cluster.reportOnce(`queue ${job.queue}: only the job was postponed; groups need release 1.2 on every node`);
        }
        if (settlement["after"] === pauseSecondsMax)
            cluster.reportOnce(`queue ${job.queue}: a job waits for 365 days at most, so it is due then`);
        settlement.reason = sendable(isSettlement(error) ? String(error.message) : traceOf(error));
    } catch {
        // An object without a prototype has no text, and a getter may throw.
    }
    if (settlement.do !== "return") cluster.report(`job ${job.msg_id} failed in attempt ${job.attempt}: ${settlement.reason}`);
    return settlement;
}

/** The settlements of a batch handler that has returned. @param {Cluster} cluster @param {any[]} jobs */
export async function batchSuccess(cluster, jobs, returned) {
    if (Array.isArray(returned) && returned.length === jobs.length) {
        const settlementOf = (job, result) =>
            isError(result) ? failure(cluster, job, result) : success(cluster, job, result);
        return Promise.all(
            jobs.map((job, index) =>
                Promise.resolve(returned[index]).then(
                    (result) => settlementOf(job, result),
                    (error) => failure(cluster, job, error),
                ),
            ),
        );
    }
    const isForOneJob = (value) =>
        isSettlement(value) || value instanceof Result || isGraph(value) || (isDraft(value) && !value.seq);
    if ((await valuesOf(returned)).some(isForOneJob))
        throw new TypeError(`return a list with one result for each of the ${jobs.length} jobs, or nothing`);
    warnIfDropped(cluster, jobs[0], returned);
    return jobs.map(() => ({ do: "done" }));
}

/** Undefined leaves the pause to the queue. A string counts only if it names seconds, such as "30" or "30s". */
function pauseOf(after) {
    if (typeof after === "string") after = Number(/^\s*([-+.\de]+)\s*(s|secs?|seconds?)?\s*$/i.exec(after)?.[1]);
    const isTime = kindOf(after) === "Date" || after?.epochMilliseconds !== undefined;
    const seconds = isTime ? secondsOf(after) - Date.now() / 1000 : secondsOf(after);
    if (typeof seconds !== "number" || Number.isNaN(seconds)) return undefined;
    return seconds <= 0 ? 0 : Math.min(Math.max(seconds, pauseSecondsMin), pauseSecondsMax);
}

/** An error with its stack and its causes. In some browsers a stack lacks the error's own text. */
function traceOf(error, causesMax = 5) {
    const text = String(error);
    if (!isError(error)) return text === "[object Object]" ? JSON.stringify(error) : text;
    const stack = String(error.stack ?? "");
    const trace = stack.includes(text) ? stack : `${text}\n${stack}`;
    return error.cause && causesMax > 0 ? `${trace}\ncaused by ${traceOf(error.cause, causesMax - 1)}` : trace;
}

/** Nodes keep 4 KiB of both ends of a reason. They refuse a very long one, and one with half a surrogate pair. */
function sendable(reason) {
    const short = reason.length > 8192 ? `${reason.slice(0, 4096)}...${reason.slice(-4096)}` : reason;
    return short.replace(/\p{Surrogate}/gu, "\ufffd");
}
