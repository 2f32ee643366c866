// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sending and reading messages. Notation.h explains the notation.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::schemas {

inline constexpr std::string_view messages = R"schema(
Headers = map<text|text[]>
HeaderText = text|num|bool|null
GivenHeaders = map<HeaderText|HeaderText[]> | HeaderText[][]

KeepFirst = {keep_first?: bool "a known id with other content counts as a repeat, instead of getting 409"}
Draft = exactly{payload?: any "any JSON value, stored digit for digit", sender?: text "up to 256 bytes; default: unknown",
    recipient: text "a queue, an inbox or a topic, of up to 256 bytes, and not . or ..; all: every inbox",
    msg_id?: text "up to 256 bytes; absent or empty: a new UUID. A repeat is not stored again, and gets the first seq",
    ...KeepFirst,
    ts?: num "when it was sent, by the sender's clock; default: now. Milliseconds are refused",
    clock?: {offset: num "cluster time minus the sender's clock", error: num "the maximum error of offset"},
    delay?: num "seconds until a queue may hand it out, at most 2e12",
    from_job?: bool "sent from inside a job, so accepted despite a full room, quota or disk. Not stored; ignored unless the token may consume",
    ...GivenProperties}
Batch = exactly{messages: Draft[]}
Replica = exactly{msg: {...Draft, original_ts?: num "overrides ts"}}
Ack = {ack?: 'leader'|'quorum'|'all' "whose disks must have the message before the answer; the default depends on the replication mode"}
IntakeQuery = {sender? msg_id? key? group?: text, ttl?: num "seconds until the message is removed",
    delay?: num "seconds until a queue may hand it out", at?: num "the earliest time when a queue hands it out",
    ...KeepFirst, priority?: int "from -9 to 9; a queue hands out higher priorities first",
    header?: text[] "NAME:TEXT, once for each header of the message"}
BodyType = {Content-Type?: text "of the body; a generated client for Java needs it"}
IntakeHeaders = {...BodyType, ce-id? webhook-id? Idempotency-Key?: text "the msg_id, unless the query has one",
    ce-source?: text "with ce-id: the sender, unless the query has one"}
Challenge = {challenge: text "returned to a source that checks the address; nothing is stored"}

Receipt = {term index: int, durable_on: text[] "ids of the nodes that have it on disk"}
CorrectionMethod = 'offset'|'drift_compensated'|'hybrid'
Accuracy = {confidence_interval lower_bound upper_bound: num|null}
Correction = {applied_offset magnitude: num, method: CorrectionMethod, accuracy: Accuracy,
    client_clock: 'verified'|'unverified'}
AlreadyOpen = {already_open?: bool "nothing was stored, because a job with this unique name is open; seq is that job"}
Accepted = {...Ok, seq: int, committed: bool, duplicate: bool "the msg_id was stored before, or a job of its unique name is open",
    msg_id?: text "absent only after Prefer: return=minimal, unless already_open", corrected_ts~: num, receipt~: Receipt,
    expired?: bool "the first message with this msg_id has been removed",
    content_differs?: bool "with keep_first: the first message with this msg_id has other content", ...AlreadyOpen}
Sent = {...Accepted, original_ts~: num, correction~: Correction, leader_url?: text}
Replicated = {...Ok, seq: int, msg_id: text, content_differs?: bool}
NotAccepted = {status: 'error', reason_code reason: text, outcome: 'rejected'|'unknown'|'committed',
    detail? leader_url?: text, seq?: int, receipt?: Receipt}
NotUnderstood = {status: 'bad_request', reason_code reason: text,
    code?: int "the HTTP status that a single send would get, unless 400"}
SendResult = Accepted|NotAccepted|NotUnderstood
SentBatch = {status: 'ok'|'partial', leader_url?: text, results: SendResult[] "one for each message"}
FailedBatch = {status: 'error'|'bad_request', code reason: text, leader_url?: text,
    results: (NotAccepted|NotUnderstood)[]}

Content = {seq: int, msg_id sender: text, payload: any, ...ShownProperties}
Envelope = {ts corrected_ts: num "when it was sent, in cluster time",
    original_ts: num "as the sender gave it", receive_ts: num "when the leader got it", correction_metadata: Correction,
    delivery_seq: int|null "its place in send-time order; null until it has one",
    late: bool "it arrived after later send times had been ordered",
    clamped: bool "its time was over 5 s in the future, and counts as 5 s in send-time order", term index: int}
Message = {...Content, recipient: text, ...Envelope}

Filter = {sender? recipient?: text, filter?: text "selects recipients: + matches one level, # the rest",
    order?: 'seq'|'delivery' "whether positions are seq or delivery_seq",
    cluster_id?: text "the cluster that the position belongs to"}
Wait = {wait?: num "seconds to wait for the first message, up to 60"}
ReadLevel = {consistency?: 'linearizable'|'leader'|'local' "the default, linearizable, shows every acknowledged write; local is this node's own copy"}
Consistency = {...ReadLevel, min_seq?: int "wait until the node has this message"}
IdSpace = {id_space?: text "the id space of the id; default: the token's"}
MessagesQuery = {after?: int "only what follows this position",
    before?: int "only what precedes this position, newest first", ...Limit, ...Filter,
    from_ts?: num "only messages from this time on", to_ts?: num "only messages before this time",
    advance?: bool "on an empty page, next_after skips the messages that did not match",
    complete?: bool "answer 403 unless the token may read every recipient that the query matches",
    msg_id?: text "only this message", ...IdSpace, ...Wait}
Gap = {after first_kept removed: int, filtered: bool, text: text}
Renumbered = {cluster_id former_cluster_id: text, after: int, text: text}
BeyondEnd = {position last: int, text: text}
Notices = {gap: Gap "messages between these positions were removed; with a filter, some might not have matched",
    renumbered: Renumbered "the position belongs to another cluster; reading continues after the last common message",
    beyond_end: BeyondEnd "the cluster has not reached the position"}
Messages = {messages: Message[], next_after?: int|null "for the next page; absent when reading backwards",
    next_before?: int|null "for the next page when reading backwards", first_seq: int, cluster_id: text,
    ...Notices?}
Synced = {messages: Message[], has_more: bool, next_since: int}
RetainedQuery = {filter?: text "default: #", from?: text "next of the previous page", ...Limit}
RetainedDraft = exactly{topic: text, text? base64?: text "the payload; an empty one clears a retained topic",
    qos?: int "default: 1", ttl?: num, headers?: map<text>}
Session = {id user: text, connected: bool, offline_since expires: num|null, filters: text[] "of a persistent session",
    backlog: int "messages of QoS 1 and 2 that await it", backlog_complete: bool "false: there may be more",
    overflow: int "older messages dropped because of --mqtt-max-backlog"}
Incident = {id user address reason: text, at: num, what: 'refused'|'closed'|'left'|'dropped', count: int}
Clients = {...Ok, node_id: text, matching: int, counts: map<int>, next: text|null,
    clients: {protocol: 'http'|'events'|'websocket'|'mqtt', address: text, tls: bool, client_id? version?: text,
        token?: text|null, websocket? lasting?: bool, filters? cursor?: int,
        subscriptions?: text[] "the first 20"}[]}
Removed = {...Ok, seq: int, already_removed: bool}

Subscription = {after?: int|text "a seq, s:SEQ or d:DELIVERY_SEQ; default: from now on", ...Filter}
Ended = {reason: text "why this node ends the stream"}
Resume = {Last-Event-ID?: text "overrides after"}
ClientFrames = {
    pub: {type: 'pub', ref: int "the number of the first message", messages?: Draft[], message?: Draft,
        ...Ack},
    sub: {type: 'sub', sub: int "chosen by the client", credit?: int, ...Subscription, ...ReadLevel},
    credit: {type: 'credit', sub: int, n: int "further messages that the node may send"},
    unsub: {type: 'unsub', sub: int}}
NodeFrames = {
    hello: {type: 'hello', node_id version leader_url: text, role: Role,
        window credit_max messages_max frame_bytes_max: int},
    ack: {type: 'ack',
        results: ({ref: int, ...Accepted}|{ref: int, ...NotAccepted}|{ref: int, ...NotUnderstood})[]},
    sub: {type: 'sub', sub: int, id cluster_id: text, renumbered?: Renumbered},
    msg: {type: 'msg', sub: int, id: text, messages: Message[], gap?: Gap, beyond_end?: BeyondEnd},
    unsub: {type: 'unsub', sub: int},
    error: {type: 'error', ref? sub?: int, code reason: text}}
)schema";

} // namespace dsmsg::api::openapi::schemas
