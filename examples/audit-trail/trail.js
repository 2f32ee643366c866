// SPDX-License-Identifier: MIT
//
// Entries that are numbered 1, 2, 3 …, each with the hash of the one before. The number is in the message's id, and the cluster
// stores an id once. So when two programs write at the same moment, one of them gets the number and the other one the next.
import { createHash, randomUUID } from "node:crypto";

const recipient = "audit";

/** @typedef {{number: number, hash: string}} Place */

/** @param {{msg_id: string, payload: any}} message @returns {Place | undefined} nothing for what is no entry */
export function placeOf({ msg_id, payload }) {
    const number = Number(/^audit-([1-9]\d*)$/.exec(msg_id)?.[1]);
    return number ? { number, hash: createHash("sha256").update(JSON.stringify(payload)).digest("hex") } : undefined;
}

/** @param {import("dsmsg").Client} client @returns {Promise<Place>} of the newest entry */
export async function findEnd(client) {
    for (let before = Number.MAX_SAFE_INTEGER; ;) {
        const query = `recipient=${recipient}&before=${before}`;
        const { messages, next_before } = await client.request("GET", `/messages?${query}`);
        const end = messages.map(placeOf).find(Boolean);
        if (end) return end;
        if (next_before === before) return { number: 0, hash: "" };
        before = next_before;
    }
}

/** @param {import("dsmsg").Client} client @param {string} who @param {string} did */
export async function append(client, who, did) {
    // Tells this entry from another one with the same words.
    const mark = randomUUID();
    for (let end = await findEnd(client); ;) {
        const number = end.number + 1;
        const entry = { who, did, at: new Date().toISOString(), previous: end.hash, mark };
        const receipt = await client.send(entry, recipient, { msg_id: `audit-${number}`, keep_first: true, ack: "quorum" });
        if (!receipt.content_differs) return number;
        end = await findEnd(client);
        if (end.number < number) throw new Error(`the id audit-${number} belongs to a message that is not in the trail`);
    }
}

/** @param {import("dsmsg").Client} client */
export function read(client) {
    return client.subscribe(recipient);
}
