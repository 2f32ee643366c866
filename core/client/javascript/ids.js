// SPDX-License-Identifier: MIT
//
// The cluster stores an id once. So a message has one before it is sent, and keeps it however often that is repeated.
import { checkBytes, plainHeaders } from "./wire.js";

/** A message to everybody must say so, or a misspelt "recipient" would tell everybody. */
export function named(draft, msg_id) {
    if (draft.payload === undefined || !draft.recipient)
        throw new TypeError('a message needs a payload and a recipient; "all" is everybody');
    if (draft.seq) throw new TypeError("this message is stored already; send its payload in a new one");
    checkBytes(draft);
    return { ...draft, ...(draft.headers && { headers: plainHeaders(draft.headers) }), msg_id };
}

/** 128 random bits. Pages that are served over plain http have no randomUUID(). */
export async function newId() {
    return hex((await webCrypto()).getRandomValues(new Uint8Array(16)));
}

/** The id of a handler's message. Every attempt and every client derives the same id, so the message is stored once. */
export async function successorId(cause, recipient, number) {
    const id = `out${number > 1 ? number : ""}:${recipient}:${cause}`;
    const bytes = new TextEncoder().encode(id);
    return bytes.length <= 256 ? id : `out:${hex(await (await webCrypto()).subtle.digest("SHA-256", bytes))}`;
}

/** Node 18 has Web Crypto only in a module, not as a global. */
async function webCrypto() {
    return globalThis.crypto ?? (await import("./node.js")).webcrypto;
}

function hex(bytes) {
    return Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
