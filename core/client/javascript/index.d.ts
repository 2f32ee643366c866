// SPDX-License-Identifier: MIT
//
// All that a program can use of this package. Messages have the names of the HTTP API.

/** An object or a Map, with an array for a name that repeats; or pairs, which keep their exact order. */
export type DraftHeaders =
    | Readonly<Record<string, string | readonly string[] | null | undefined>>
    | ReadonlyMap<string, string | readonly string[]>
    | Iterable<readonly string[]>;

/** A message to send. */
export interface Draft {
    /** Any JSON value. With `content_type`: an ArrayBuffer, a view of one such as a Buffer, or a string. */
    payload: unknown;
    /** "all" is everybody. */
    recipient: string;
    sender?: string;
    /** The cluster stores an id once, for ever. By default a new one. */
    msg_id?: string;
    /** Seconds until the message is removed. */
    ttl?: number;
    /** Workers get messages with the same key in their order. */
    key?: string;
    /** Seconds until workers get it. */
    delay?: number;
    headers?: DraftHeaders;
    /** The payload is stored as bytes of this type, a string as UTF-8. */
    content_type?: string;
}

export interface SendOptions {
    /** Whose disks must have the message before the answer. By default as the cluster is set. */
    ack?: "leader" | "quorum" | "all";
    /** Seconds until the client gives up, 30 by default; for sendMany() those of one request. */
    timeout?: number;
}

/** The cluster's acknowledgement of a stored message. */
export interface Receipt {
    msg_id: string;
    /** Its place in the order of the cluster. */
    seq: number;
    /** It was stored before; this request changed nothing. */
    duplicate?: boolean;
    /** The id belongs to a message with another payload, which is kept. */
    content_differs?: boolean;
    /** Why fewer disks have the message than `ack` asks for. */
    reason?: string;
}

/** A stored message. */
export interface Message {
    msg_id: string;
    recipient: string;
    sender: string;
    payload: any;
    seq: number;
    /** The cluster to which the seq belongs. */
    cluster_id: string;
    /** When it was sent, in seconds since 1970, by the time of the cluster. */
    ts: number;
    key?: string;
    /** Absent if there are none. A name that repeats has an array of its texts. */
    headers?: Record<string, string | string[]>;
    /** How often the message was delivered to a worker, from 1. */
    attempt?: number;
}

/** The payload of a message as bytes, with their type. */
export function bodyOf(message: { payload: unknown }): { data: Uint8Array; content_type: string };

/** The messages that a handler returns are sent atomically with the result of its job. */
export type Handler = (message: Message) => Promise<Draft | Draft[] | void> | Draft | Draft[] | void;

export class Client {
    /** `nodes`: as "http://a:8000,http://b:8000". `ca`: a file, in Node only. `onProblem` gets warnings to log. */
    constructor(nodes?: string, options?: { token?: string; ca?: string; onProblem?: (sentence: string) => void });
    send(
        payload: unknown,
        recipient: string,
        options?: Omit<Draft, "payload" | "recipient"> & SendOptions,
    ): Promise<Receipt>;
    /** Stores messages in their order, up to 1000 in a request. */
    sendMany(messages: Draft[], options?: SendOptions): Promise<Receipt[]>;
    /** Messages to `name`, or all, from the first or after a seq, without end. */
    subscribe(
        name?: string,
        options?: { after?: number; cluster_id?: string; signal?: AbortSignal },
    ): AsyncGenerator<Message, void, void>;
    /** Messages to `name` and to all, without end. Each is acknowledged when the next one is asked for. */
    inbox(name: string, options?: { signal?: AbortSignal }): AsyncGenerator<Message, void, void>;
    /** `jobs`: how many messages at once. `lease`: seconds until a dead worker's messages are redelivered. */
    work(
        queue: string,
        handler: Handler,
        options?: { jobs?: number; lease?: number; signal?: AbortSignal },
    ): Promise<void>;
    /** The answer of any route of the HTTP API. The request may be sent several times. */
    request(
        method: string,
        path: string,
        options?: { body?: unknown; timeout?: number; signal?: AbortSignal },
    ): Promise<any>;
}

declare class Failure extends Error {
    /** The HTTP status, if there was an answer. */
    status?: number;
    /** The messages that may not be stored; send them again. */
    drafts?: Draft[];
}

/** The cluster refused the request, and would refuse it again. */
export class Refused extends Failure {}

/** There was no certain answer in time. */
export class Unavailable extends Failure {}

/** Thrown by a handler: try again, after `after` seconds or the queue's backoff. */
export class Retry extends Error {
    constructor(reason?: string, after?: number);
    after?: number;
}

/** Thrown by a handler: trying this message again would not help. */
export class Dead extends Error {}
