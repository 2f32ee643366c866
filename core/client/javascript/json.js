// SPDX-License-Identifier: MIT
//
// JSON that keeps its values. JSON.stringify() writes NaN as null and a Map as {}, and refuses a BigInt.
// JSON.parse() rounds large integers.

/** @typedef {(value: any) => unknown} Encode */

/** The digits of the integers that were rounded in an object or array, by name. They are used if it is passed on. */
const rounded = new WeakMap();

/** Throws a TypeError for a value that JSON cannot express and `encode` does not replace.
 * @param {unknown} value @param {Encode} [encode] @returns {string} */
export function toJson(value, encode) {
    const parents = [];
    return write(value, "");

    function write(given, name) {
        const digits = typeof given === "number" && rounded.get(parents.at(-1))?.get(String(name));
        if (digits && Number(digits) === given) return digits;
        const value = replaced(given, name);
        if (typeof value === "bigint") return String(value);
        if (typeof value !== "object" || value === null || JSON["isRawJSON"](value)) return JSON.stringify(value) ?? "null";
        if (parents.includes(given)) throw new TypeError(`"${name}" is a circular reference, which JSON cannot represent`);
        parents.push(given);
        const json = Array.isArray(value) ? `[${Array.from(value, write).join()}]` : `{${members(value)}}`;
        parents.pop();
        return json;
    }

    /** Methods and undefined members are left out, as by JSON.stringify(). */
    function members(object) {
        let json = "";
        for (const name of Object.keys(object)) {
            const value = object[name];
            if (value !== undefined && typeof value !== "function")
                json += `${json && ","}${JSON.stringify(name)}:${write(value, name)}`;
        }
        return json;
    }

    function replaced(value, name) {
        if (typeof value === "string") return value;
        if (!isSayable(value) || kindOf(value) === "Date") {
            const encoded = encode?.(value);
            if (encoded !== undefined) value = encoded;
        }
        if (!isSayable(value)) {
            const what = typeof value === "number" ? value : `this ${kindOf(value)}`;
            throw new TypeError(`JSON cannot represent ${what} in "${name}"; convert it, or give the client an encode function`);
        }
        if (typeof value?.toJSON === "function") return value.toJSON(String(name));
        return value instanceof Number || value instanceof String || value instanceof Boolean ? value.valueOf() : value;
    }
}

/** Unlike instanceof, it also knows the values of another context, such as a frame or a test of Jest. */
export function kindOf(value) {
    return typeof value === "object" ? Object.prototype.toString.call(value).slice(8, -1) : typeof value;
}

function isSayable(value) {
    const kind = kindOf(value);
    if (kind === "number" || kind === "Number" || kind === "Date") return Number.isFinite(Number(value));
    if (kind === "function" || kind === "symbol") return false;
    if (typeof value !== "object" || ["Object", "Array", "Null", "String", "Boolean"].includes(kind)) return true;
    if (typeof value.toJSON === "function") return true;
    // Built-in objects such as Map and Promise keep their content out of their members.
    return kind !== "Error" && kind !== "Promise" && !ArrayBuffer.isView(value) && Object.keys(value).length > 0;
}

/**
 * Gives integers that a Number cannot hold as BigInts. Without `bigints` they are Numbers, whose digits toJson() still knows.
 * @param {string} text a JSON object
 */
export function fromJson(text, { bigints = true } = {}) {
    if (!/[:,[\s]-?\d{16}/.test(text)) return JSON.parse(text); // several times faster without a reviver
    return JSON.parse(text, function (name, value, { source = "" } = {}) {
        if (typeof value !== "number" || Number.isSafeInteger(value) || !/^-?\d+$/.test(source)) return value;
        if (bigints) return BigInt(source);
        rounded.set(this, (rounded.get(this) ?? new Map()).set(name, source));
        return value;
    });
}

/** As fromJson(), but toJson() writes every number as it stands in `text`, such as 1.50. @param {string} text */
export function fromJsonExactly(text) {
    return JSON.parse(text, (_, value, { source = "" } = {}) => {
        if (typeof value !== "number" || (source === String(value) && Math.abs(value) <= Number.MAX_SAFE_INTEGER)) return value;
        return /^-?[1-9]\d*$/.test(source) ? BigInt(source) : JSON["rawJSON"](source);
    });
}
