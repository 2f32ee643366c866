// SPDX-License-Identifier: MIT
//
// Refuses an unknown or wrongly typed option by its name, because JavaScript would ignore or convert it.
import { kindOf } from "./json.js";

/** @typedef {{wanted: string, accepts: (value: any) => boolean}} Rule */

/** @param {string} wanted @param {(value: any) => boolean} accepts @returns {Rule} */
export function rule(wanted, accepts) {
    return { wanted, accepts };
}

/** @param {string[]} choices */
export function oneOf(...choices) {
    return rule(`one of ${choices.map((choice) => `"${choice}"`).join(", ")}`, (value) => choices.includes(value));
}

/** @param {Rule} element */
export function listOf(element, wanted = `a list, each element ${element.wanted}`) {
    return rule(wanted, (value) => Array.isArray(value) && Array.from(value).every(element.accepts));
}

/** The same rules, each of which also accepts null. @param {Record<string, Rule>} rules @returns {Record<string, Rule>} */
export function orNull(rules) {
    const lenient = ({ wanted, accepts }) => rule(wanted, (value) => value === null || accepts(value));
    return Object.fromEntries(Object.entries(rules).map(([name, one]) => [name, lenient(one)]));
}

/** A Number beyond the safe integers has lost digits already, and could be the id of something else. */
const isIdNumber = (value) => Number.isFinite(value) && Math.abs(value) <= Number.MAX_SAFE_INTEGER;

export const anything = rule("anything", () => true);
export const text = rule("a string", (value) => typeof value === "string");
export const flag = rule("true or false", (value) => typeof value === "boolean");
export const callback = rule("a function", (value) => typeof value === "function");
export const whole = rule("a whole number, 0 or more", (value) => Number.isSafeInteger(value) && value >= 0);
export const id = rule(
    "a string, a safe integer or a BigInt",
    (value) => typeof value === "string" || typeof value === "bigint" || isIdNumber(value),
);
export const seconds = rule("a number of seconds", (value) => Number.isFinite(value) || kindOf(value) === "Temporal.Duration");
export const moment = rule("a Date, or a Unix timestamp in seconds", (value) =>
    Number.isFinite(kindOf(value) === "Date" ? value.getTime() : (value?.epochMilliseconds ?? value)),
);
export const timeout = rule(
    "a number of seconds; Infinity waits forever",
    (value) => typeof value === "number" && !Number.isNaN(value),
);
export const signal = rule("an AbortSignal", (value) => typeof value?.addEventListener === "function" && "aborted" in value);

/** Maps option names of other job queues to those of dsmsg. */
const namesHere = new Map(
    Object.entries({
        attempts: "job.attempts",
        backoff: "job.backoff",
        concurrency: "jobs",
        deduplication: "job.unique",
        expireInSeconds: "job.max_time",
        jobId: "msg_id",
        max_time: "job.max_time",
        retryLimit: "job.attempts",
        singletonKey: "job.unique",
        startAfter: "delay or at",
        unique: "job.unique",
    }),
);

/** The error shows no value, which could be a token. @param {string} name @param {any} value @param {Rule} rule */
export function check(name, value, { wanted, accepts }) {
    if (!accepts(value)) throw new TypeError(`${name} must be ${wanted}`);
}

/**
 * A member that is undefined counts as absent.
 * @param {any} given @param {Record<string, Rule>} rules @param {string} [owner] the option that `given` is the value of
 */
export function checkOptions(given, rules, owner) {
    if (kindOf(given) !== "Object") throw new TypeError(`${owner ?? "the options"} must be an object with named members`);
    const prefix = owner ? `${owner}.` : "";
    for (const name of Object.keys(given)) {
        if (given[name] === undefined) continue;
        const known = Object.hasOwn(rules, name) ? rules[name] : undefined;
        if (known) {
            check(prefix + name, given[name], known);
            continue;
        }
        const advice = namesHere.has(name) ? `use ${namesHere.get(name)}; ` : "";
        throw new TypeError(`unknown option "${prefix}${name}"; ${advice}valid options: ${Object.keys(rules).join(", ")}`);
    }
}

/**
 * Lets the methods of a class refuse surplus arguments: purge({state: "dead"}) must not purge every job.
 * @param {any} type @param {string[]} namesByCount the methods that take 0, 1, ... arguments, separated by spaces
 */
export function limitArguments(type, namesByCount) {
    for (const [most, names] of namesByCount.entries()) {
        for (const name of names.match(/\w+/g) ?? []) {
            const method = type.prototype[name];
            type.prototype[name] = function (...given) {
                if (given.length <= most || given.slice(most).every((value) => value === undefined)) return method.apply(this, given);
                const taken = ["no arguments", "at most 1 argument"][most] ?? `at most ${most} arguments`;
                throw new TypeError(`${name}() takes ${taken}; nothing was done`);
            };
        }
    }
}

/** The numbers among the settings of queues, groups and endpoints. A node would take them in quotes, too. */
const numberRules = orNull({
    attempts: whole,
    backoff: listOf(seconds),
    concurrency: whole,
    disable_after: seconds,
    group_concurrency: whole,
    group_rate: whole,
    group_rate_period: seconds,
    keep_done: seconds,
    lease: seconds,
    max_time: seconds,
    overlap: seconds,
    rate: whole,
    rate_period: seconds,
});

/** The node refuses any other wrong setting by its name. @param {any} given @param {string[]} taken by other arguments */
export function checkSettings(given, taken = []) {
    if (kindOf(given) !== "Object") throw new TypeError("the settings must be an object with named members");
    for (const name of Object.keys(given)) {
        if (taken.includes(name)) throw new TypeError(`unknown option "${name}"; it is not one of the settings`);
        if (typeof given[name] === "function") throw new TypeError(`${name} must not be a function`);
        if (given[name] !== undefined && Object.hasOwn(numberRules, name)) checkOptions({ [name]: given[name] }, numberRules);
    }
}
