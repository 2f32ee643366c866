// SPDX-License-Identifier: GPL-3.0-or-later
//
// Inboxes, queues and bridges. Notation.h explains the notation.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::schemas {

inline constexpr std::string_view consuming = R"schema(
Inbox = {recipient: text, filter?: text, cursor: int, messages: Message[],
    next: int "the seq to acknowledge after this page; it may lie beyond the last message",
    lag: int "unacknowledged messages; an upper bound at first if there are thousands", last_seq first_seq: int, cluster_id: text}
InboxQuery = {...Limit, after?: int "only messages after this seq, to read on without acknowledging"}
InboxAck = exactly{seq: int "the last message that is done", cluster_id?: text "the cluster from which the message was read"}
Cursor = {...Ok, recipient: text, cursor: int}
InboxLag = {recipient: text, cursor lag: int}
InboxesQuery = {...Limit, search?: text "a part of the name", offset?: int "how many to skip",
    sort?: 'worst'|'name' "worst, the default: the greatest lag first"}
Inboxes = {count count_max last_seq: int, inboxes: {...InboxLag, oldest_age: num|null}[],
    matching: int "how many inboxes match the search", more: bool,
    counted: bool "false: the lags are upper bounds, and the next request continues counting",
    own_only: bool "the token's rights do not cover all names"}

Take = exactly{max?: int "number of jobs, up to 1000; default: 1", lease?: num "seconds; default: the queue's lease",
    take_id?: text "a retry gets the same leases, so a lost answer costs no attempt; use a new id for each request",
    worker?: text "a name for the worker's process, used to isolate poison jobs",
    ahead?: int "how many of max are prefetched: these jobs are never on their last attempt, and lose no attempt if the worker crashes before it extends them",
    wait?: num "seconds to wait for the first job, up to 60; a settle does not wait"}
Expiry = {expires: num "when the lease ends", expires_in: num}
Relative = {id queue: text, seq: int, state: 'open'|'done'|'dead'|'failed'|'cancelled'|'purged'|'removed',
    result?: any "of a predecessor that is done", reason?: text "of one that has not succeeded",
    removed?: bool "the job was done, and has been removed with its result"}
Predecessors = {predecessors?: Relative[] "the first ones, in the order of job.after",
    more_predecessors?: bool "GET /queue/{name}/job with list=predecessors has the rest"}
RelativePage = {...Ok, jobs: Relative[], more: bool, next_after: int|null}
Job = {...Content, ...Predecessors, recipient?: text "absent only after Prefer: return=minimal, unless it has an endpoint",
    ...Envelope~, lease: text "identifies the lease in a settle", attempt: int, ...Expiry,
    time_left?: num "seconds until the job reaches its max_time", endpoint?: Destination "from the queue $endpoints"}
Release = {release?: text "with jobs: the oldest release among the nodes, from 1.1 on"}
Jobs = {...Ok, queue: text, ...Release, messages: Job[]}
Verdict = exactly{lease: text "as it came with the job", do: 'done'|'extend'|'stopping'|'return'|'retry'|'dead'|'check'|'fail'|'cancel'|'resent',
    after?: num "seconds until the job is due again, or until the lease ends",
    reason?: text "why the attempt failed; above 4096 bytes, only the first 1024 and the end are kept",
    sends?: int "how many of the messages in send this job returns, after those of the results before it",
    ran?: num "seconds that the attempt has run, if it began later than its lease",
    group?: bool "with return or retry: postpone the job's whole group by after seconds",
    once?: bool "with extend: the job has begun, and is dead if its lease ends",
    result?: any "with done or fail: up to 64 KiB of JSON, kept as long as the job", progress?: any "up to 4 KiB of JSON",
    answer?: exactly{...GivenAnswer} "the answer of the receiver to which the worker posted the job"}
Settle = exactly{results: Verdict[] "up to 1000", send?: Draft[] "messages that are stored together with the results, or not at all",
    take?: Take "leases the next jobs, if some are ready"}
SettledJob = {lease: text, status: 'ok'|'unchanged', state: 'done'|'leased'|'waiting'|'dead'|'cancelled', ...Expiry?}
    | {lease: text, status: 'lost', reason_code reason: text}
Settled = {status: 'ok'|'partial', queue: text,
    results?: SettledJob[] "absent only after Prefer: return=minimal, when all are done",
    sent?: {seq: int, msg_id: text, duplicate: bool, ...AlreadyOpen,
        id_taken?: bool "not stored, because an earlier message has its id; never in the answer to a retry"}[],
    messages?: Job[] "when the request has take", ...Release}
LeaseLost = {status: 'lost', code reason message queue: text, results: SettledJob[], messages?: Job[], ...Release}

QueueSummary = {queue: text, paused: bool, ...QueueCounts, endpoint?: EndpointState,
    implied?: bool "in a list: a hook sends to it, but it has had no take and no settings",
    awaiting: int "the blocked jobs that wait for their predecessors",
    held: int "of those, the ones with a predecessor that has ended without success"}
QueueCounts = {ready leased delayed dead blocked: int,
    ready_counted: bool "false: the leader is still reading a backlog, and the numbers are too low",
    oldest_age: num|null "seconds since the oldest ready, blocked or leased job became due; jobs that await predecessors do not count",
    totals: {sent done retried dead: int, dropped: int "cancelled, purged or removed",
        expired: int "of those, the open jobs that expired or were removed",
        failed: int "ended by their workers with fail; not counted as done"},
    idle: num "seconds since a worker last polled this leader; 0 while a job is leased"}
Queue = {...Ok, ...QueueSummary, settings: QueueSettings, exists: bool "it has had a take or settings, or a hook sends to it",
    workers: {worker: text, leased: int, messages: {seq attempt: int, since expires: num}[]}[],
    blocked_keys: {waiting seq: int, key?: text}[]}
QueuesQuery = {limit?: int "page size, up to 1000; default: 1000",
    after?: text "only names after this one", search?: text "a part of the name",
    sort?: 'name'|'worst'|'ready'|'dead' "worst: the oldest job first", offset?: int,
    idle?: int "only unpaused queues with ready jobs that have been idle for this many seconds"}
Queues = {...Ok, queues: QueueSummary[], count: int "how many queues match the search", more: bool,
    sums: {ready leased delayed dead blocked done queues_with_dead: int},
    own_only: bool "the token's rights do not cover all names"}
JobLabels = {name? ref?: text "only jobs with exactly this value"}
NamesQuery = {limit?: int "page size, up to 1000; default: 1000", after?: text "only names after this one"}
TimeSpread = {count: int "attempts", mean: num|null "seconds",
    p50 p95: num|null "the upper bound of the percentile's histogram bucket; null: no attempts, or over 6 hours"}
JobTimes = {waiting: TimeSpread "from when a job was due until its attempt began", running: TimeSpread}
JobNames = {...Ok, queue: text, ready_counted: bool, ...JobTimes, more: bool,
    names: {name: text, ready delayed blocked leased dead: int, totals: {done failed retried dead: int}, ...JobTimes}[]}
WorkersQuery = {search?: text "a part of the name of a queue"}
LastAsked = {last_asked: num|null "when it last took, extended or settled; null: not in the last 5 minutes, or not at this leader"}
Workers = {...Ok, now: num "cluster time", more: bool "some workers or jobs are missing; narrow the search",
    own_only: bool "the token lacks the right administer, so it may not see all queues",
    workers: {worker: text "the name that the worker gave; may be empty", ...LastAsked,
        queues: {queue: text, ...LastAsked, leased: int, jobs: {seq: int, since: num, name?: text}[] "the first 20"}[]}[]}
JobsChange = exactly{do: 'cancel'|'rerun', ...JobLabels, reason?: text "only jobs whose reason contains this string",
    state?: JobState|'cancelled'|'purged'|'done'|'failed' "default: ready, delayed and blocked for cancel; dead and failed for rerun"}
Revival = exactly{seqs?: int[], ...JobLabels, reason?: text "only jobs whose reason contains this string",
    which?: 'dead'|'retrying' "default: dead. Jobs that await a retry become due, and keep their attempt count"}
JobName = {id?: text "its msg_id; in a queue, also the ref of the newest job that has it", ...IdSpace, seq?: int}
GroupsQuery = {limit?: int "page size, up to 1000; default: 1000", after?: text "next_after of the previous page",
    group?: text "only this group, with its state, even if it has no limits of its own"}
GroupState = {...ShownGroup, leased?: int, limit?: 'paused'|'put_off'|'concurrency'|'rate'|null "why takes skip its jobs",
    until?: num|null "when that limit ends"}
Groups = {...Ok, groups: GroupState[], more: bool, next_after: text|null}
JobQuery = {...JobName, list?: 'predecessors'|'successors' "only a page of these; fastest by seq",
    after?: int "next_after of the previous page, or the number of predecessors that you have",
    wait?: num "seconds to wait until the job has ended or is dead, up to 60; then its current state is shown. A wait follows a replaced unique job to its replacement"}
JobChange = exactly{...JobName, do: 'cancel'|'run'|'rerun'|'reschedule', delay?: num "seconds from now", at?: num,
    running?: bool "with cancel: a leased job is cancelled, too"}
JobState = 'ready'|'delayed'|'blocked'|'leased'|'dead'
JobFacts = {state: JobState|'cancelled'|'purged'|'done', attempts: int "of a done job, 0 means that no success is on record: it was done under release 1.0, or is older than a purge before release 2.0. A wait shows it as purged",
    failed?: bool "the state is done, but the job has failed",
    reason: text|null "why its last attempt failed, or why it is held", due: num|null,
    awaits?: {total open unsuccessful: int, held: bool} "its predecessors",
    worker?: text, since? expires?: num "of its lease", died?: num,
    retrying?: bool "of a delayed job: it has had an attempt, and was not rescheduled since",
    cancelling?: bool "it is leased, and its worker is told to stop"}
Attempt = {...AttemptFacts, answer?: ShownAnswer}
ShownJob = {...Message, ...JobFacts, ...Predecessors,
    successors?: Relative[] "the first jobs that wait for it, in the queues that the token may follow", more_successors?: bool,
    flow?: int "the seq of its flow",
    group_limit?: 'paused'|'put_off'|'concurrency'|'rate' "why takes skip this ready job",
    progress? result?: any "as its worker has reported it",
    history: Attempt[] "the first finished attempt and the last 19; empty if the first succeeded and reported nothing"}
BriefJob = {seq: int, ...JobFacts}
AnyJob = ShownJob|BriefJob
FoundJob = {...Ok, job: ShownJob}
FindQuery = {id?: text "a msg_id in the common id space, or in that of MQTT, a token or a hook; @SPACE/ID names another space",
    seqs?: text "up to 100, separated by commas"}
FoundMessage = {seq: int, msg_id sender recipient: text, id_space?: text, more_jobs: bool "it is a job of over 50 queues",
    jobs: {queue: text, state: JobState|'cancelled'|'purged'|'done', failed?: bool, attempts: int, retrying: bool}[] "in the queues whose jobs the token may see"}
JobsQuery = {state?: JobState|'cancelled'|'purged'|'done'|'failed' "required unless name or ref is given", ...JobLabels, ...Limit, after?: text "next_after of the previous page",
    reason?: text "only jobs whose reason contains this string", brief?: bool "only the seq and state of each job",
    retrying?: bool "true: only delayed jobs that await a retry; false: only the others",
    order?: 'oldest'|'newest' "newest: the highest seq first; for ready and delayed jobs only with name or ref"}
JobPage = {...Ok, jobs: AnyJob[], more: bool, next_after: text|null}

FlowState = 'running'|'stopping'|'failed'|'cancelled'|'done'
FlowCounts = {waiting: int "for a worker, a time or a key", awaiting: int "for predecessors", held leased dead failed: int,
    cancelled: int "or purged, or removed while open", replaced: int "another job does their work", done total: int}
FlowFacts = {seq: int "of its first job", state: FlowState, id queue name ref group: text|null "of its first job",
    began: num, changed: num "when the state of one of its jobs last changed", fail_fast: bool,
    growing: bool "a job has returned many jobs, and they are not all counted yet", jobs: FlowCounts}
Holdup = {seq: int, id queue: text, name: text|null, state: 'waiting'|'awaiting'|'held'|'leased'|'dead'|'failed'|'cancelled', reason: text}
ShownFlow = {...FlowFacts, names: {queue: text|null "null: further queues, or those that the token may not follow", name: text|null, ...FlowCounts}[],
    holdups: Holdup[] "up to 3 jobs of each state that keeps the flow from being done, the gravest first"}
FlowQuery = {...JobName, wait?: num "seconds to wait until the flow has ended, up to 60; then its current state is shown"}
FoundFlow = {...Ok, flow: ShownFlow}
FlowChange = exactly{...JobName, do: 'cancel'|'retry'}
ChangedFlow = {...Ok, flow: ShownFlow, retried?: int "the jobs that run again"}
FlowsQuery = {state?: FlowState|'unfinished' "unfinished: running, stopping or failed", ref? group?: text "only flows whose first job has this value",
    limit?: int "page size, up to 1000; default: 50", after?: int "next_after of the previous page"}
FlowPage = {...Ok, flows: FlowFacts[], more: bool, next_after: int|null}
ScheduleRequest = exactly{...ScheduleOptions, ...GivenSchedule,
    message?: exactly{payload?: any, sender? key? group?: text, priority? ttl?: num, headers?: any,
    job?: JobOptions, recipient?: text "for a queue with a filter: one that matches; default: the name of the queue"}}
Schedule = {name: text, ...ShownSchedule, message: {sender recipient: text, payload: any, ...ShownProperties}}
PurgeQuery = {only?: 'dead' "only the dead jobs", reason?: text "only dead jobs whose reason contains this string", ...JobLabels,
    forget?: bool "remove the queue, too, with its settings and schedules"}
DeadMessage = {...Message, attempts: int, died: num, dead_reason: text}
DeadMessages = {...Ok, messages: DeadMessage[], more: bool, next_after: int|null}

BridgeReport = exactly{...GivenBridge}
Bridge = {name: text, ...ShownBridge, works: bool, seq: int|null, lag: int,
    holds: text[] "the recipients whose messages are kept for it if needed is true"}
)schema";

} // namespace dsmsg::api::openapi::schemas
