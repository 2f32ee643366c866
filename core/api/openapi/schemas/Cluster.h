// SPDX-License-Identifier: GPL-3.0-or-later
//
// Members, tokens, retention, faults and Raft's calls. Notation.h explains the notation.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::schemas {

inline constexpr std::string_view cluster = R"schema(
MemberChange = exactly{id: text "the id of the node", action?: 'add'|'remove'|'promote'|'demote' "default: add",
    url?: text "required for add", role?: 'voter'|'learner', incarnation?: text "as the node shows it",
    replaces?: text "the id of the member that leaves when this one has caught up"}
MemberChanges = MemberChange | exactly{changes: MemberChange[] "applied in one step"}
Member = {id url: text, role: 'voter'|'learner', joining: bool, incarnation: text|null,
    replication_mode: 'async'|'sync_quorum'|null "its setting at the leader's last contact"}
Force = {force?: bool "make the change even if it stops the cluster; otherwise 409"}
Members = {...Ok, members: Member[], changing: bool}

Secret = {token?: text "the secret to use, 32 bytes or more; makes the request safe to retry"}
TokenRequest = exactly{...TokenCreationOptions, ...GivenTerms, ...Secret}
TokenChange = exactly{...GivenTerms?, ...TokenChangeOptions}
Rotation = exactly{...RotationOptions, ...Secret}
Terms = {...ShownTerms, expires: num|null, overlap_ends: num|null "when its previous secret expires"}
Token = {name: text, created: num "when it was created or last rotated", ...Terms}
NewToken = {...Ok, ...Token, token: text "shown only here"}
Tokens = {tokens: Token[]}
TokenUse = {requests: int "at the node that answers, since its start", refused: int "for a missing right, or beyond a limit",
    connections subscriptions: int "open at this node"}
Login = 'password'|'certificate'|'either'|'both'
Reach = 'mqtt'|'all'
User = {name: text, ...ShownTerms, login: Login, reach: Reach|null, created: num}
UserChange = exactly{name: text "empty: anonymous clients; *: each certificate whose name has no user",
    password?: text "at most 100 in a request", password_hash?: text "from a Mosquitto password file",
    generate_password?: bool "generate a random password, which makes logins much faster",
    keep_password?: bool "with password_hash: 409 if the user has a different password",
    login?: Login, reach?: Reach "mqtt: a right that begins with a wildcard covers only what is published over MQTT; the default for a new user",
    ...GivenTerms?, remove?: bool}
HookRequest = exactly{...HookCreationOptions, ...GivenHook}
HookChange = exactly{...HookChangeOptions, ...GivenHook?}
Hook = {name path to id_space: text, ...ShownHook, created: num, overlap_ends: num|null, warning?: text "after a change, such as about a short secret"}
HookCounts = {stored repeated refused: int "on this node", last_stored: num|null,
    without_id without_key: int "deliveries with nothing at id_from, or at key_from",
    last_refusal: {at: num, address reason: text}|null,
    refusals?: {at: num, address reason: text, times: int}[] "with name: the last 20 that differ in address or reason, the newest first"}
HooksQuery = {name?: text "only this hook, with its refusals"}
Succession = {to?: text "the token that takes over what it owns", purge?: bool "remove what it owns, and its messages"}
RevokeQuery = {open?: bool "revoke even the last token, which turns authentication off", ...Succession}
Owned = {owns: {sessions schedules endpoints queues cursors bridges retained subscriptions inbox_filters: int},
    things: {kind: text "a field of owns", name: text, queue?: text "of a schedule"}[] "up to limit of each kind; ten in a list",
    own_names: text[] "a purge removes the messages to these names and filters; empty in a list",
    shared_names: text[] "these stay, because others have rights to them"}
Orphans = {id: int, name: text "of the token", revoked: num, state: 'orphaned'|'handing_over'|'purging', ...Owned}
Identity = {open: bool, name: text|null, ...Terms, cluster_id: text}

Rule = {recipient: text|null "null: the rule for all, or for a filter", filter?: text, ...ShownRule,
    warning?: text "why the rule may not work as intended"}
RuleRequest = exactly{...GivenRule, filter?: text, warning?: any "ignored"}
RuleSet = {...Ok, ...Rule}
Retention = {...Ok, rules: Rule[], filter_rules?: Rule[], quotas?: Rule[], first_seq last_seq: int, kept removed: Amount,
    ids: {of_removed: int "known ids of removed messages", forgotten: int},
    waits: text|null "why messages that are due are still kept"}
RetentionPreview = {...Ok, preview: bool, ...Rule, waits: text|null,
    removes: {...Amount, oldest newest: num|null, recipients: map<int>, of_others: int, complete: bool}}

RoomRequest = exactly{bytes: int "the size of the room; at least 1 MiB"}
RoomSet = {...Ok, room: int|null "in bytes; null: the cluster has none"}
Holder = {kind: 'ordering'|'bridge'|'queue'|'dead_job'|'inbox'|'retained'|'result'|'unclaimed'|'session'|'ttl', name: text|null}
RoomAccount = {name: text|null "null: the token may not know it", ...Amount,
    oldest: num|null "when its oldest message arrived", held_by: Holder|null "who needs that message",
    needed: int "the bytes that are still needed", needed_by: Holder|null "who needs most of them",
    refused: bool "its senders get no_room", removes?: int "in a preview: the bytes that it would lose"}
RoomReport = {...RoomSet, used: int "by all accounts and ids", ids: int "bytes of the ids of removed messages",
    accounts refused_accounts: int, refuses_new: bool "recipients without an account get no_room",
    counted: bool "false: the leader is still counting, and the numbers are too low",
    largest: RoomAccount[] "at most 10", removes?: int "in a preview: the bytes that all accounts would lose"}

FaultKind = 'partition'|'delay'|'loss'|'pause'|'clock_offset'|'clock_drift'|'disk_full'|'disk_slow'
    |'fsync_fail'|'read_fail'
FaultRequest = exactly{kind: FaultKind, peers?: text[] "ids or URLs of nodes; default: all",
    direction?: 'in'|'out'|'both', value?: num "the size of the fault", for_s: num "seconds until it heals"}
Fault = {id: int, ...FaultRequest, remaining_s: num}

ClusterProof = {X-Dsmsg-Cluster-Id? X-Dsmsg-Cluster-Secret?: text "without both, the call changes nothing"}
VoteRequest = {term: int, candidate_id: text, last_log_index last_log_term: int}
Vote = {term: int, vote_granted?: bool "voteGranted instead, when the request has names in camel case"}
AppendRequest = {term: int, leader_id: text, prev_log_index prev_log_term leader_commit: int,
    entries?: {term: int, index?: int, kind?: 'command'|'noop', data?: text "the command, in base64"}[]}
Appended = {term: int, success: bool, match_index?: int "matchIndex instead, when the request has names in camel case"}
)schema";

} // namespace dsmsg::api::openapi::schemas
