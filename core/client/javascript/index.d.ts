// SPDX-License-Identifier: MIT
//
// The public interface of this package. Message fields have the names of the HTTP API.

/** An object or a Map, with an array for a repeated name; or pairs, which keep their exact order. */
export type DraftHeaders =
    | Readonly<Record<string, string | readonly string[] | null | undefined>>
    | ReadonlyMap<string, string | readonly string[]>
    | Iterable<readonly string[]>;

/** The options of one job. An omitted setting defaults to the queue's setting. Durations are seconds. */
export interface JobOptions {
    /** The job type, by which jobs are counted, listed and routed. */
    name?: string;
    /** Your own reference for finding the job. Several jobs may share one. */
    ref?: string | number;
    /** One line that job lists show instead of the payload. */
    summary?: string;
    /** The job is not stored while another job with this unique name is open. */
    unique?: string | number;
    /** With `unique`: store this job, and cancel the waiting job with that name. */
    replace?: boolean;
    attempts?: number;
    backoff?: number[];
    max_time?: number;
    /** The ids or receipts of the jobs that this job waits for, in any queue. */
    after?: readonly (string | number | { msg_id: string })[];
    /** What happens to this job if a predecessor does not succeed. Default: "hold". */
    after_failure?: "hold" | "cancel" | "run";
    /** The first job of this job's flow that does not succeed cancels the others. */
    fail_fast?: boolean;
    /** With "flow", the name `unique` is taken until the job's whole flow has ended. Default: "job". */
    unique_for?: "job" | "flow";
    /** The id or receipt of a job. This job, and the rest of its call, join the flow of that job. */
    flow?: string | number | { msg_id: string };
}

/** A graph of jobs from parallel(). Send it with sendGraph(), or return it from a handler. */
export interface Graph {
    /**
     * Returns a new graph with one more stage. Each job of that stage waits for all jobs of the last non-empty stage,
     * followed by the jobs in its own `after`. In a nested graph, the first jobs wait for the previous stage, and the next
     * stage waits for the last jobs.
     */
    andThen(drafts: Draft | Graph | Iterable<Draft | Graph>): Graph;
}

/** Starts a graph with jobs that may run concurrently: `parallel(parts).andThen(join)`. */
export function parallel(drafts: Draft | Graph | Iterable<Draft | Graph>): Graph;

/** A job that waits for another job. */
export interface Successor {
    id: string;
    seq: number;
    queue: string;
    state: string;
}

/** A job that another job waits for. */
export interface Predecessor<R = any> extends Successor {
    state: "open" | "done" | "dead" | "failed" | "cancelled" | "purged" | "removed";
    result?: R;
    reason?: string;
    /** The job was done, but it has been removed together with its result. results() then throws. */
    removed?: true;
}

/** A msg_id, a job's reference, or anything with a seq, such as a receipt or a job. */
export type WhichJob = string | number | bigint | { seq: number };

/** A message to send. */
export interface Draft<T = unknown> {
    /** Any JSON value. With `content_type`: an ArrayBuffer, a view of one such as a Buffer, or a string. */
    payload: T;
    /** "all" makes it a broadcast. */
    recipient: string;
    sender?: string;
    /** The deduplication id: each id is stored once. Default: random. */
    msg_id?: string | number | bigint;
    /** If the id belongs to a message with other content, keep that one instead of throwing Refused with the code "conflict". */
    keep_first?: boolean;
    /** Seconds until the message is removed. */
    ttl?: number;
    /** Workers get jobs with the same key one at a time, in order. */
    key?: string | number | bigint;
    /** Seconds until the job is due. */
    delay?: number;
    /** When the job is due: a date, or a Unix timestamp in seconds. */
    at?: number | Date;
    /** From -9 to 9, by default 0. Workers get higher priorities first. */
    priority?: number;
    /** Within one priority, a queue serves its groups round-robin. */
    group?: string | number | bigint;
    headers?: DraftHeaders;
    /** The payload is stored as bytes with this content type. A string is stored as UTF-8. */
    content_type?: string;
    job?: JobOptions;
    /** Forget the id once the message is removed. Only for messages that are never resent later. */
    brief_id?: boolean;
    /** Accepted even by a full cluster, so that a job can finish. In Node, true by default in a handler. */
    from_job?: boolean;
}

export interface SendOptions {
    /** Which nodes must have the message on disk before the response. The default depends on the replication mode. */
    ack?: "leader" | "quorum" | "all";
    /** Seconds until the client gives up, 30 by default. In sendMany(), it applies to each request. */
    timeout?: number;
    /** Aborts the call with the signal's reason. The message may or may not be stored. */
    signal?: AbortSignal;
}

/** The cluster's acknowledgement of a stored message. */
export interface Receipt {
    msg_id: string;
    /** The message's sequence number in the log. */
    seq: number;
    /** The id was known, so this request stored nothing. */
    duplicate?: boolean;
    /** With `keep_first`: the id belongs to an earlier message with other content. */
    content_differs?: boolean;
    /** Nothing was stored: `seq` and `msg_id` identify the open job with the same unique name. */
    already_open?: boolean;
    /** Why fewer nodes have the message on disk than `ack` asked for. */
    reason?: string;
}

/** A stored message. The client does not check that the payload is a T. */
export interface Message<T = any> {
    msg_id: string;
    /** The space in which msg_id is unique. Absent for the common space. */
    id_space?: string;
    recipient: string;
    sender: string;
    payload: T;
    seq: number;
    /** The cluster to which the seq belongs. */
    cluster_id: string;
    /** The send time in cluster time, as a Unix timestamp in seconds. */
    ts: number;
    key?: string;
    /** Absent if it is 0. */
    priority?: number;
    group?: string;
    /** Absent if there are none. A repeated name has an array of values. */
    headers?: Record<string, string | string[]>;
    job?: JobOptions;
    /** In a handler: the number of this attempt, starting at 1. */
    attempt?: number;
    /** In a handler: aborts when the handler should stop, because the job was stopped or its lease was lost. */
    signal?: AbortSignal;
    /** The first predecessors, in the order of `after`. Absent if there are none, and in job lists. */
    predecessors?: Predecessor[];
    more_predecessors?: boolean;
}

/** Returns an id that is unique across id spaces: "@SPACE/ID", or the msg_id in the common space. */
export function uniqueId(message: {msg_id: string; id_space?: string}): string;

/** Returns a message's payload as bytes, with their content type. */
export function bodyOf(message: { payload: unknown }): { data: Uint8Array; content_type: string };

/** A job that a worker has taken. */
export interface LeasedMessage<T = any> extends Message<T> {
    attempt: number;
    signal: AbortSignal;
    /** Sets the job's progress, up to 4 KiB of JSON. Does not wait for the cluster. */
    reportProgress(value: unknown): void;
    /** The results of the job's predecessors, in the order of `after`. A predecessor without a result gives undefined. */
    results<R = any>(): Promise<R[]>;
    /** Iterates over the job's predecessors, in the order of `after`. */
    allPredecessors<R = any>(): AsyncGenerator<Predecessor<R>, void, void>;
}

/** If a handler returns a Draft, a Graph or a list of them, they are stored atomically with the job's completion. */
export type Handler<T = any> = (message: Message<T>) => unknown;

/** May return a list with one entry for each job. An entry is anything that the handler of a single job may return. */
export type BatchHandler<T = any> = (messages: LeasedMessage<T>[]) => unknown;

export interface WorkOptions {
    /** How many handlers run concurrently, 1 by default. */
    jobs?: number;
    /** The visibility timeout: seconds until a crashed worker's jobs are redelivered. Default: the queue's setting. */
    lease?: number;
    /** The worker's name, which must be unique to this process. */
    worker?: string;
    /** The call returns when no job is ready. */
    drain?: boolean;
    /** Stops only this worker, in the same way as Client.stop(). */
    signal?: AbortSignal;
}

export interface ClientOptions {
    /** A function is called for each request, so that the token can be rotated. */
    token?: string | (() => string | Promise<string>);
    /** A file with the CA certificate of the nodes, in Node only. With it, an address without a scheme means https. */
    ca?: string;
    /** Receives the client's warnings. Default: the console. */
    onProblem?: (sentence: string) => void;
    /** Called for each Date, and each value that JSON cannot represent. Returns the value to send instead, or undefined. */
    encode?: (value: unknown) => unknown;
    /** Integers beyond Number.MAX_SAFE_INTEGER are read as BigInts. With false, they are rounded to Numbers. */
    bigints?: boolean;
}

/** A job with its state in the queue. Times are Unix timestamps in seconds. */
export interface Job extends Omit<Message, "cluster_id" | "attempt" | "signal"> {
    state: "ready" | "delayed" | "blocked" | "leased" | "dead" | "cancelled" | "purged" | "done";
    attempts: number;
    /** Why the last attempt failed. */
    reason: string | null;
    due: number | null;
    /** `worker`, `since` and `expires` are set for a leased job. */
    worker?: string;
    since?: number;
    expires?: number;
    died?: number;
    /** The state is "done", but the worker reported a failure. */
    failed?: boolean;
    /** The job is leased, and its worker is being told to stop. */
    cancelling?: boolean;
    /** Set for a done job whose handler returned a Result. */
    result?: any;
    progress?: any;
    /** The attempts that have ended. Empty if the first attempt succeeded and reported nothing. */
    history: Attempt[];
    /** Set for a job with predecessors. */
    awaits?: { total: number; open: number; unsuccessful: number; held: boolean };
    /** The first 100, as for `predecessors`. */
    successors?: Successor[];
    more_successors?: boolean;
    /** The group limit that keeps this ready job from running. */
    group_limit?: "paused" | "put_off" | "rate" | "concurrency";
    /** The seq of its flow. */
    flow?: number;
}

/** How many jobs of a flow are in each state. */
export interface FlowCounts {
    /** For a worker, a time or a key. */
    waiting: number;
    /** For predecessors. */
    awaiting: number;
    held: number;
    leased: number;
    dead: number;
    failed: number;
    /** Or purged, or removed while open. */
    cancelled: number;
    /** Another job does their work. */
    replaced: number;
    done: number;
    total: number;
}

/** A flow in a list. The fields from `seq` to `group` are its first job's. Times are Unix timestamps in seconds. */
export interface FlowSummary {
    seq: number;
    id: string | null;
    /** Null if the token may not follow the first job. */
    queue: string | null;
    name: string | null;
    ref: string | null;
    group: string | null;
    state: "running" | "stopping" | "failed" | "cancelled" | "done";
    began: number;
    /** When the state of one of its jobs last changed. */
    changed: number;
    fail_fast: boolean;
    /** A job has returned many jobs, and they are not all counted yet. */
    growing: boolean;
    jobs: FlowCounts;
}

/** A job that keeps its flow from being done. */
export interface Holdup {
    seq: number;
    id: string;
    queue: string;
    name: string | null;
    state: "waiting" | "awaiting" | "held" | "leased" | "dead" | "failed" | "cancelled";
    reason: string;
}

export interface FlowStatus extends FlowSummary {
    /** The counts for each queue and job name. */
    names: (FlowCounts & { queue: string | null; name: string | null })[];
    /** Up to 3 jobs of each state, the gravest first. */
    holdups: Holdup[];
}

/** The jobs of a graph and all that they return, from Client.flow(). Each call asks the cluster. */
export interface Flow {
    /** Throws Refused with the status 404 if the cluster has no such job. */
    status(): Promise<FlowStatus>;
    /** Returns when the flow is done. Throws FlowFailed if it has failed or was cancelled, and Unavailable after `timeout`. */
    wait(options?: Pick<SendOptions, "timeout" | "signal">): Promise<FlowStatus>;
    /** Final: afterwards no job of the flow begins, and none is added. */
    cancel(): Promise<FlowStatus>;
    /** Runs the dead, failed and cancelled jobs again. Throws Refused with the status 409 if the flow was cancelled. */
    retry(): Promise<FlowStatus & { retried: number }>;
}

/** The limits of one group. Null means the queue's setting, and 0 means no limit. */
export interface GroupLimits {
    group: string;
    concurrency: number | null;
    rate: number | null;
    rate_period: number | null;
    paused: boolean;
}

export interface Attempt {
    attempt: number;
    worker: string;
    began: number;
    ended: number;
    outcome: "done" | "failed" | "timed_out" | "lease_ended" | "postponed" | "cancelled";
    reason: string | null;
}

/** Durations are seconds. A limit of 0 means unlimited. */
export interface QueueSettings {
    lease: number;
    attempts: number;
    /** The delays after the first failed attempt, the second, and so on. */
    backoff: number[];
    /** "hold": a dead job blocks later jobs with the same key. */
    on_dead: "pass" | "hold";
    paused: boolean;
    /** The maximum number of jobs that are leased concurrently. */
    concurrency: number;
    /** The maximum number of jobs that workers get in any `rate_period`. */
    rate: number;
    rate_period: number;
    /** Like `concurrency`, `rate` and `rate_period`, but per group. Needs release 1.2. */
    group_concurrency?: number;
    group_rate?: number;
    group_rate_period?: number;
    /** How long one attempt may last, however often its lease is extended. */
    max_time: number;
    /** How long done jobs are kept. Null: as long as other messages. */
    keep_done?: number | null;
    /** The queue gets the messages that match this filter, such as "orders/+/paid". Null: the messages to its name. */
    filter?: string | null;
    /** Where a new filter begins. Only for `configure()`. */
    from?: "now" | "first";
}

/** How many jobs of a queue are in each state. */
export interface QueueNumbers {
    queue: string;
    ready: number;
    /** Not due yet. */
    delayed: number;
    /** Due, but waiting for an earlier job with the same key, or for predecessors. */
    blocked: number;
    leased: number;
    dead: number;
    /** The blocked jobs that wait for predecessors. */
    awaiting?: number;
    /** The awaiting jobs with an unsuccessful predecessor. */
    held?: number;
    /** Seconds since the oldest ready, blocked or leased job became due. */
    oldest_age: number | null;
    paused: boolean;
    totals: { sent: number; done: number; retried: number; dead: number; dropped: number; expired: number; failed?: number };
}

/** Seconds. p50 and p95 are bounds of histogram buckets. */
export interface JobTimes {
    count: number;
    mean: number | null;
    p50: number | null;
    p95: number | null;
}

/** The counts, totals and times of the jobs with one name. */
export interface NameNumbers extends Pick<QueueNumbers, "ready" | "delayed" | "blocked" | "leased" | "dead"> {
    name: string;
    totals: { done: number; failed: number; retried: number; dead: number };
    waiting: JobTimes;
    running: JobTimes;
}

export interface JobSelection extends Pick<JobOptions, "name" | "ref"> {
    state?: Job["state"] | "failed";
    /** Selects the jobs whose failure reason contains this string. */
    reason?: string;
}

export interface QueueDetails extends QueueNumbers {
    settings: QueueSettings;
    workers: {
        worker: string;
        leased: number;
        messages: { seq: number; attempt: number; since: number; expires: number }[];
    }[];
    blocked_keys: { key?: string; seq: number; waiting: number }[];
}

/** A schedule, which sends a job to its queue at each tick. Times are Unix timestamps in seconds. */
export interface Schedule {
    name: string;
    /** Empty for an interval. */
    cron: string;
    every: number | null;
    /** "skip": a tick sends nothing while the job of an earlier tick is open. */
    overlap: "allow" | "skip";
    timezone: string;
    /** For ticks that are more than 60 s late: "once" sends one job for all of them, and "skip" sends none. */
    missed: "once" | "skip";
    next: number | null;
    last: number | null;
    message: Pick<Message, "payload" | "recipient" | "key" | "priority" | "group" | "headers" | "job"> &
        Pick<Draft, "sender" | "ttl">;
}

/** A queue, from Client.queue(). Nothing is cached: each call asks the cluster. */
export interface JobQueue {
    readonly name: string;
    numbers(): Promise<QueueDetails>;
    /** Changes the given settings, and returns all settings. */
    configure(settings: Partial<QueueSettings>): Promise<QueueSettings>;
    /** Workers get no further jobs until resume(). Sending still works. */
    pause(): Promise<void>;
    resume(): Promise<void>;
    /** Changes the given limits. For this group, they override the queue's `group_` settings. Null removes an override. */
    configureGroup(group: string | number, limits: Partial<Omit<GroupLimits, "group">>): Promise<void>;
    pauseGroup(group: string | number): Promise<void>;
    /** Resumes a paused group, or a group that a handler has postponed. */
    resumeGroup(group: string | number): Promise<void>;
    /** Iterates over the groups that are paused or have their own limits, unsorted. */
    groups(): AsyncGenerator<GroupLimits, void, void>;
    /** Iterates over the job names, with their counts and times. */
    names(): AsyncGenerator<NameNumbers, void, void>;
    /** Iterates over the jobs in a state. With a name or a reference, the state may be null. */
    jobs(state: JobSelection["state"] | null, options?: Omit<JobSelection, "state">): AsyncGenerator<Job, void, void>;
    /** Returns one job. Throws Refused with the status 404 if the queue has no such job. */
    job(which: WhichJob): Promise<Job>;
    /** The jobs that this job waits for, in the order of its `after`, with their results. */
    predecessors(which: WhichJob): AsyncGenerator<Predecessor, void, void>;
    /** The jobs that wait for this job, except in queues that the token may not see. */
    successors(which: WhichJob): AsyncGenerator<Successor, void, void>;
    /** Returns the job when it is done. Throws JobFailed if it ends in any other way, and Unavailable after `timeout`. */
    wait(which: WhichJob, options?: Pick<SendOptions, "timeout" | "signal">): Promise<Job>;
    /** Cancels a job. Throws Refused with the status 409 if the job is done, or if it is leased and `running` is not set. */
    cancel(which: WhichJob, options?: { running?: boolean }): Promise<Job>;
    /** Makes a job due now. A dead job gets all its attempts back. A held job no longer waits for unsuccessful predecessors. */
    runNow(which: WhichJob): Promise<Job>;
    /** Runs a done, cancelled or dead job again, with all its attempts. */
    rerun(which: WhichJob): Promise<Job>;
    /** Makes a job due in `delay` seconds, or `at` a date or a Unix timestamp in seconds. */
    reschedule(which: WhichJob, when: { delay: number } | { at: number | Date }): Promise<Job>;
    /** Cancels the jobs with the given name or reference that are waiting, or that are in `state`. Returns how many. */
    cancelAll(which: JobSelection): Promise<number>;
    /**
     * Reruns the jobs with the given name or reference that are dead or failed, or that are in `state`. With the state
     * "failed", name and reference are optional. Returns how many.
     */
    rerunAll(which: JobSelection): Promise<number>;
    /** Retries the dead jobs, and returns how many. `reason` selects by a part of the failure reason, `name` by job name. */
    revive(reason?: string, options?: { name?: string }): Promise<number>;
    /** Purges the dead jobs, and returns how many. The arguments select as in revive(). */
    purgeDead(reason?: string, options?: { name?: string }): Promise<number>;
    /** Purges all jobs, and returns how many. A purged job does not run again, and its state is "purged". */
    purge(): Promise<number>;
    /** Creates or replaces a schedule. `cron` is a cron expression, or an interval in seconds. */
    schedule(
        name: string,
        cron: string | number,
        payload?: unknown,
        options?: Partial<Pick<Schedule, "timezone" | "missed" | "overlap"> & Pick<Draft, "recipient">> &
            Omit<Draft, "payload" | "recipient" | "msg_id" | "keep_first" | "delay" | "at" | "brief_id" | "from_job">,
    ): Promise<Schedule>;
    schedules(): Promise<Schedule[]>;
    /** Removes a schedule, and returns whether it existed. Jobs that it has sent remain. */
    unschedule(name: string): Promise<boolean>;
}

/** Durations are seconds. */
export interface EndpointSettings extends Omit<QueueSettings, "lease" | "max_time" | "filter" | "from" | `group_${string}`> {
    url: string;
    /** The endpoint gets the messages that match any of these filters. */
    filters: string[];
    description: string;
    /** Added to every request. Setting this field replaces all previous headers. */
    headers: Record<string, string>;
    /** The message headers that are forwarded, such as "ce-*". */
    pass_headers: string[];
    /** The signature scheme. The names are the same as for hooks. Default: "standard". */
    sign: string;
    secret: string;
    /** The endpoint is disabled after failing for this long. 0: never. */
    disable_after: number;
}

/** Times are Unix timestamps in seconds. */
export interface EndpointDetails extends Omit<EndpointSettings, "headers" | "secret"> {
    name: string;
    /** The name of the endpoint's queue, for Client.queue(). */
    queue: string;
    header_names: string[];
    /** Why the endpoint is disabled; null if it is not. */
    disabled: string | null;
    /** The name of the token that owns the endpoint. */
    owner: string | null;
    created: number;
    overlap_ends: number | null;
    /** Set in the response to a change, if the secret is short. */
    warning?: string;
}

export interface EndpointStatus extends EndpointDetails, QueueNumbers {
    state: "active" | "failing" | "paused" | "disabled";
    /** The number of consecutive failures. */
    failures: number;
    failing_since: number | null;
    last_attempt: number | null;
    last_status: number | null;
    last_success: number | null;
}

/** One delivery attempt to an endpoint. `state` and `due` are the event's current values. */
export interface EndpointAttempt extends Attempt, Pick<Job, "seq" | "msg_id" | "state" | "due"> {
    id_space: string | null;
    topic: string;
    /** The receiver's response. `body` is only its beginning. */
    answer: { status: number | null; duration: number; body: string | null } | null;
}

/** A webhook endpoint, from Client.endpoint(). Nothing is cached: each call asks the cluster. */
export interface Endpoint {
    readonly name: string;
    /** Creates the endpoint and returns its secret. Throws Refused with the status 409 if the endpoint exists with other settings. */
    create(
        url: string,
        filters: string | readonly string[],
        settings?: Partial<Omit<EndpointSettings, "url" | "filters">> & Pick<QueueSettings, "from">,
    ): Promise<string>;
    status(): Promise<EndpointStatus>;
    /** Changes the given settings. New filters that exclude pending events need `drop_unmatched`. */
    configure(
        settings: Partial<EndpointSettings> & { overlap?: number; drop_unmatched?: boolean },
    ): Promise<EndpointDetails>;
    /** Pauses delivery. Events wait until resume(). */
    pause(): Promise<void>;
    /** Resumes a paused endpoint, or enables a disabled endpoint. */
    resume(): Promise<void>;
    /** Removes the endpoint, and discards its pending events. */
    remove(): Promise<void>;
    secret(): Promise<string>;
    /** Returns the new secret. For `overlap` seconds (default: one day), requests are also signed with the previous secret. */
    rotate(options?: { secret?: string; overlap?: number }): Promise<string>;
    /** Sends an event to this endpoint only, with one attempt. */
    test(payload?: unknown): Promise<{ seq: number; msg_id: string }>;
    /** Iterates over the latest attempts, or the attempts of one event, newest first. */
    attempts(which?: WhichJob | { failed?: boolean }): AsyncGenerator<EndpointAttempt, void, void>;
    /** Delivers one event again, all failed events, or all events since a time. Returns how many. */
    replay(
        which: WhichJob | { failed: true } | { since: number | Date; until?: number | Date; failed?: boolean },
    ): Promise<number>;
}

export class Client {
    /** `nodes` holds the node addresses, as "http://a:8000,http://b:8000" or as a list. Default: DSMSG_NODES. */
    constructor(nodes?: string | readonly string[], options?: ClientOptions);
    /** Stores one message, deduplicated by its id. Concurrent sends share one request, in call order. */
    send(
        payload: unknown,
        recipient: string,
        options?: Omit<Draft, "payload" | "recipient"> & SendOptions,
    ): Promise<Receipt>;
    /** Stores messages in order, up to 1000 per request. If any has `job.after` or `job.flow`, the call behaves like sendGraph(). */
    sendMany(messages: Draft[], options?: SendOptions): Promise<Receipt[]>;
    /**
     * Stores all messages atomically, after the messages of earlier calls. A graph of more than 10 000 messages or 8 MiB is
     * sent in atomic parts, in order, so list predecessors first. All parts are one flow. After an error, send `error.drafts`
     * to complete the graph. `ack` cannot be "all".
     */
    sendGraph(graph: Graph | Draft[], options?: SendOptions): Promise<Receipt[]>;
    /**
     * Yields the messages to `name`, or all messages, until stopped. Starts at the first message, or after the seq `after`.
     * With `local`, a node that is cut off or behind serves its own copy.
     */
    subscribe<T = any>(
        name?: string,
        options?: { after?: number; cluster_id?: string; filter?: string; local?: boolean; signal?: AbortSignal },
    ): AsyncGenerator<Message<T>, void, void>;
    /** Yields the messages to `name` and to "all", until stopped. A message is acknowledged when you ask for the next one. */
    inbox<T = any>(name: string, options?: { signal?: AbortSignal }): AsyncGenerator<Message<T>, void, void>;
    /** Calls the handler for each job of a queue, until the worker is stopped. */
    work<T = any>(queue: string, handler: (message: LeasedMessage<T>) => unknown, options?: WorkOptions): Promise<void>;
    /** Routes the jobs of a queue to handlers by job name. The handler "*" gets all other names. */
    work(queue: string, handlers: Record<string, (message: LeasedMessage) => unknown>, options?: WorkOptions): Promise<void>;
    /** Calls the handler with the jobs that are ready, up to `size` of them (default: 100). */
    workBatches<T = any>(
        queue: string,
        handler: BatchHandler<T>,
        options?: WorkOptions & { size?: number },
    ): Promise<void>;
    /** Sends a question and returns its answer. Throws Unavailable if no answer arrives within `timeout`. */
    ask<T = any>(
        payload: unknown,
        recipient: string,
        options?: Omit<Draft, "payload" | "recipient" | "sender"> & SendOptions,
    ): Promise<Message<T>>;
    /** A worker for the questions to `name`. The handler's return value becomes the payload of the answer. */
    answer<T = any>(name: string, handler: (question: LeasedMessage<T>) => unknown, options?: WorkOptions): Promise<void>;
    /**
     * Permanently stops workers and readers. Resolves when all handlers have ended, so a handler must not await it.
     * After `timeout` seconds the handlers are stopped, and their jobs return to the queue.
     */
    stop(options?: { timeout?: number }): Promise<void>;
    /** Like stop(), but also waits for sends in flight, and closes the connections. */
    close(options?: { timeout?: number }): Promise<void>;
    /**
     * Returns an object that inspects and manages a queue. Job ids are looked up in `id_space`, which defaults to the
     * token's id space. "" is the common id space.
     */
    queue(name: string, options?: {id_space?: string}): JobQueue;
    /** Iterates over all queues, or the queues whose name contains `search`. */
    queues(options?: {
        search?: string;
        sort?: "name" | "worst" | "ready" | "dead";
    }): AsyncGenerator<QueueNumbers, void, void>;
    /** Returns an object that watches, cancels and retries the flow of a job. `id_space` is as for queue(). */
    flow(which: WhichJob, options?: { id_space?: string }): Flow;
    /** Iterates over the flows, the newest first. "unfinished" stands for running, stopping and failed. */
    flows(options?: {
        state?: FlowSummary["state"] | "unfinished";
        ref?: string | number;
        group?: string | number;
    }): AsyncGenerator<FlowSummary, void, void>;
    /** Returns an object that manages a webhook endpoint: its settings, secret and attempts. */
    endpoint(name: string): Endpoint;
    /** Iterates over all endpoints, or the endpoints whose name begins with `prefix`. */
    endpoints(options?: { prefix?: string }): AsyncGenerator<EndpointStatus, void, void>;
    /** Calls any route of the HTTP API and returns the response. The request may be sent more than once. */
    request(
        method: string,
        path: string,
        options?: { body?: unknown; timeout?: number; signal?: AbortSignal },
    ): Promise<any>;
}

declare class Failure extends Error {
    /** The HTTP status, if there was a response. */
    status?: number;
    /** The node's error code, such as "forbidden". Absent before release 1.1. */
    code?: string;
    /** The messages that may not have been stored. Send them again. */
    drafts?: Draft[];
}

/** The cluster refused the request, and an immediate retry would not help. After "no_room", retry when the backlog has shrunk. */
export class Refused extends Failure {}

/** The request timed out without a definite response. It may or may not have taken effect. */
export class Unavailable extends Failure {}

/** The awaited job is dead, failed, cancelled or purged. */
export class JobFailed extends Failure {
    job: Job;
}

/** The awaited flow has failed or was cancelled. */
export class FlowFailed extends Failure {
    flow: FlowStatus;
}

/** Throw this in a handler to retry the job after `after` seconds or the queue's backoff. */
export class Retry extends Error {
    constructor(reason?: string, after?: number | Date);
    after?: number;
}

/** Throw this in a handler to make the job dead (dead-letter it) without further retries. */
export class Dead extends Error {}

/** Throw this in a handler to run the job again after `after` seconds. The attempt does not count. */
export class Postpone extends Error {
    /** With `group`, the job's whole group is postponed. Running jobs continue. */
    constructor(reason: string, after: number | Date, options?: { group?: boolean });
    after: number;
    group: boolean;
}

/** Return this from a handler to finish the job and store a value of up to 64 KiB as its result. */
export class Result<T = unknown> {
    constructor(value: T);
    value: T;
}
