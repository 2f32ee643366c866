// SPDX-License-Identifier: MIT
//
// Checks a message and encodes it at once, so that the program may change its objects while the message waits.
import { checkSpelling } from "./errors.js";
import { fromJson, kindOf } from "./json.js";
import { bodyOf, checkBytes, messageJson, plainHeaders } from "./wire.js";

export const draftFields = `payload recipient sender msg_id id_space ttl key delay at priority group headers
    content_type ts clock`.split(/\s+/);

/** A draft that was copied from a stored message has these fields, too. The nodes ignore them. */
const storedFields = `seq cluster_id original_ts corrected_ts receive_ts correction_metadata delivery_seq late clamped
    term index lease attempt attempts expires expires_in died dead_reason state reason due worker since`.split(/\s+/);
const knownFields = new Set([...draftFields, ...storedFields]);

/** A draft needs a recipient, or a misspelt "recipient" would make it a broadcast. @param {any} value */
export function isDraft(value) {
    return value?.payload !== undefined && Boolean(value.recipient);
}

export class Encoded {
    #draft;
    #json;
    /** For a question, whose address is known only later. @type {string | undefined} */
    sender;

    /** @param {any} given @param {import("./json.js").Encode} [encode] */
    constructor(given, encode) {
        if (!isDraft(given) || typeof given.payload === "function")
            throw new TypeError('a message needs a payload and a recipient; "all" is everybody');
        if (given.seq) throw new TypeError("this message is stored already; send its payload in a new one");
        for (const name of Object.keys(given))
            if (!knownFields.has(name)) checkSpelling({ [name]: given[name] }, draftFields);
        checkBytes(given);
        const { msg_id, ...draft } = given;
        if (draft.headers) draft.headers = plainHeaders(draft.headers);
        if (kindOf(draft.at) === "Date") draft.at = draft.at.getTime() / 1000;
        if (typeof (msg_id ?? "") !== "string" && typeof msg_id !== "bigint" && !Number.isFinite(msg_id))
            throw new TypeError("msg_id must be a string or a number");
        /** If the program gave none, the client sets it before the message is sent. */
        this.msg_id = typeof msg_id === "bigint" ? String(msg_id) : msg_id;
        this.key = draft.key;
        this.#draft = draft;
        this.#json = messageJson(draft, encode);
    }

    get json() {
        const sender = this.sender ? `"sender":${JSON.stringify(this.sender)},` : "";
        return `{"msg_id":${JSON.stringify(this.msg_id)},${sender}${this.#json.slice(1)}`;
    }

    /** The draft with its id, and with the payload as it was when it was encoded. */
    toDraft() {
        const draft = { ...this.#draft, ...(this.sender && { sender: this.sender }), msg_id: this.msg_id };
        if (typeof draft.payload !== "object") return draft;
        const sent = fromJson(this.#json);
        return { ...draft, payload: draft.content_type ? bodyOf(sent).data : sent.payload };
    }
}
