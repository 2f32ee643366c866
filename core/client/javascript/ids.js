// SPDX-License-Identifier: MIT
//
// Generates ids. The cluster deduplicates by id, so a message gets one before it is sent, and keeps it in retries.
/* global btoa, crypto */
const poolBytes = 1024; // a call of getRandomValues() costs more than its bytes
let pool = "";
let used = 0;

/** 128 random bits. Pages that are served over plain http have no randomUUID(). */
export function newId() {
    if (used === pool.length) {
        pool = hex(crypto.getRandomValues(new Uint8Array(poolBytes)));
        used = 0;
    }
    return pool.slice(used, (used += 32));
}

/** A secret of Standard Webhooks. */
export function newSecret() {
    return `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
}

/** An id that also tells id spaces apart: "@SPACE/ID", or the msg_id in the common space. */
export function uniqueId({ msg_id, id_space }) {
    return id_space ? `@${id_space.replaceAll("%", "%25").replaceAll("/", "%2F")}/${msg_id}` : msg_id;
}

/** @param {string} text */
export function byteLength(text) {
    return /[^ -~]/.test(text) ? new TextEncoder().encode(text).length : text.length;
}

/** @param {string} text */
export async function sha256(text) {
    return hex(new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text))));
}

/** @param {Uint8Array} bytes */
function hex(bytes) {
    const letters = new Uint8Array(2 * bytes.length);
    for (let place = 0; place < letters.length; ++place)
        letters[place] = "0123456789abcdef".charCodeAt(((bytes[place >> 1] ?? 0) >> (place % 2 ? 0 : 4)) & 15);
    return Reflect.apply(String.fromCharCode, undefined, letters);
}
