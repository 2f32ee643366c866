// SPDX-License-Identifier: MIT
//
// Writes messages as JSON, and reads bytes out of a payload. A node stores a payload as bytes only if it is spelled
// exactly as the node writes it, and JSON.stringify() spells two characters differently.
/* global atob, btoa */
import { byteLength } from "./ids.js";
import { kindOf, toJson } from "./json.js";

/** Headers that JSON.stringify() can write, any number of times. It would write a Map or a Headers as {}. */
export function plainHeaders(headers) {
    if (kindOf(headers) === "Map")
        return [...headers].flatMap(([name, texts]) => [texts].flat().map((text) => [name, text]));
    return headers[Symbol.iterator] ? [...headers] : headers;
}

export function isBytes(value) {
    return ArrayBuffer.isView(value) || kindOf(value) === "ArrayBuffer";
}

export function checkBytes({ payload, content_type = null }) {
    if (content_type === null) return;
    if (!isContentType(content_type))
        throw new TypeError('content_type must look like "image/png" (ASCII, up to 256 bytes)');
    if (typeof payload !== "string" && !isBytes(payload))
        throw new TypeError("with a content_type, the payload must be an ArrayBuffer, a view of one, or a string");
}

/** A message for /send, from a draft that has passed checkBytes(). */
export function messageJson(given, encode) {
    if (given.content_type === undefined) return toJson(given, encode);
    const { content_type, ...draft } = given;
    if (!content_type) return toJson(draft, encode);
    const { payload, ...fields } = draft;
    const json = `{"content_type":${JSON.stringify(content_type)},${contentMember(bytesOf(payload))}}`;
    return withMember(fields, "payload", json);
}

/** The result or the progress of a job. */
export function valueJson(name, value, bytesMax, encode) {
    const json = isBytes(value) ? `{"content_type":"application/octet-stream",${contentMember(bytesOf(value))}}`
        : toJson(value, encode);
    const bytes = byteLength(json);
    if (bytes > bytesMax) throw new TypeError(`the ${name} has ${bytes} bytes, but the limit is ${bytesMax}`);
    return json;
}

/** An element of `results`. `result` and `progress` are JSON already. */
export function actionJson(lease, { do: action, reason, after, group, result, progress }, sends) {
    const reported = (result ? `,"result":${result}` : "") + (progress ? `,"progress":${progress}` : "");
    return `${JSON.stringify({ lease, do: action, reason, after, group, sends }).slice(0, -1)}${reported}}`;
}

/** The JSON of `fields`, and of one more member that is JSON already. */
export function withMember(fields, name, json) {
    const start = toJson(fields).slice(0, -1);
    return `${start}${start === "{" ? "" : ","}"${name}":${json}}`;
}

/** By the rules of GET /messages/{seq}/body, except that JSON is serialized anew. */
export function bodyOf({ payload }) {
    const { content_type, text, base64, json } = payload ?? {};
    if (isContentType(content_type) && Object.keys(payload).length === 2) {
        if (typeof text === "string") return { data: bytesOf(text), content_type };
        if (json !== undefined) return { data: jsonBytes(json), content_type };
        const data = typeof base64 === "string" && fromBase64(base64);
        if (data) return { data, content_type };
    }
    return { data: jsonBytes(payload), content_type: "application/json" };
}

/** A stored number such as 1e999 is read as Infinity, and becomes null. */
function jsonBytes(value) {
    return bytesOf(toJson(value, () => null));
}

function isContentType(text) {
    return typeof text === "string" && text.includes("/") && /^[ -~]{1,256}$/.test(text);
}

function bytesOf(source) {
    if (typeof source === "string") return new TextEncoder().encode(source);
    if (ArrayBuffer.isView(source)) return new Uint8Array(source.buffer, source.byteOffset, source.byteLength);
    return new Uint8Array(source);
}

function contentMember(bytes) {
    let text;
    try {
        text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes); // keeps a byte-order mark
    } catch {
        return `"base64":"${toBase64(bytes)}"`;
    }
    // Nodes write backspace and form feed as \u0008 and \u000c. An escaped backslash is matched too, so that a "b" or
    // an "f" behind it stays a letter.
    const escapes = { "\\b": "\\u0008", "\\f": "\\u000c", "\\\\": "\\\\" };
    return `"text":${JSON.stringify(text).replace(/\\[bf\\]/g, (found) => escapes[found])}`;
}

function toBase64(bytes) {
    const step = 8192; // a call takes a limited number of arguments
    let binary = "";
    for (let at = 0; at < bytes.length; at += step) binary += String.fromCharCode(...bytes.subarray(at, at + step));
    return btoa(binary);
}

/** Undefined if the text is not base64. */
function fromBase64(text) {
    try {
        const binary = atob(text);
        return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
    } catch {
        return undefined;
    }
}
