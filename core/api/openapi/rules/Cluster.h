// SPDX-License-Identifier: GPL-3.0-or-later
//
// Route::rules for observing and administering a cluster, in CommonMark.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::rules {

inline constexpr std::string_view live = R"rules(
Restart a node that does not answer this probe. At `--max-connections` a new connection gets 503 here, too.
)rules";

inline constexpr std::string_view ready = R"rules(
200: the node is a member, knows a leader, has caught up with it, and its storage works. Otherwise the answer
is 503 with the reason. Do not restart a node because of it.
)rules";

inline constexpr std::string_view observe = R"rules(
- A node serves at most 64 observers. Fields that end in `_ms` are milliseconds. Counters only rise within a
  `run`, which changes with each start.
- The node keeps its last 10 000 `raft` events in memory, and sends a `gap` for older ones. New kinds may be
  added; show their `text`.
- Kinds: `election_started`, `vote_granted`, `leader_elected`, `leader_followed`, `stepped_down`,
  `transferring`, `peer_lost`, `peer_found`, `snapshot_sending`, `snapshot_installed`, `log_compacted`,
  `formed`, `member_bound`, `member_changing`, `member_changed`, `member_removed`, `fault_on`, `fault_off`,
  `disk_stall`, `disk_full`, `disk_recovered`, `storage_failed`, `clock_jump`, `time_synchronized`,
  `time_unsynchronized`, `clock_slewed`, `removal_late`, `removal_on_time`, `contradiction`, `set_back`,
  `entry_refused`, `schedule_stuck`, `jobs_expired`, `snapshot_dropped`, `room_set`, `sessions_displaced`.
- A peer's `offset` is its clock minus this node's, accurate to `bound`. Only the leader knows a peer's
  progress.
)rules";

inline constexpr std::string_view concerns = R"rules(
The answer has the worst 20 concerns of each kind. The leader reports these kinds:

- `dead_jobs`, `failed_events`: a queue or an endpoint has dead jobs or events.
- `held_jobs`: jobs wait for a predecessor that has ended without success.
- `failing_jobs`: failed attempts outnumber successful ones by 3. The concern ends when jobs succeed for 2 s,
  or no job is left. It also begins when the last 3 jobs of one name have ended with `fail`. Then it ends when
  one of them succeeds, is rerun or is cancelled, or after an hour.
- `no_worker`, `no_deliverer`: a job or an event has been ready for 60 s, and no worker has polled in that
  time.
- `growing_backlog`: the backlog grew by 10 or more in each half of the last minute.
- `old_jobs`: a job has been due for 15 minutes. `paused`, a note: jobs wait in a paused queue.
- `late_schedules`: a tick has been due for 30 s.
- `withheld_jobs`: in the last 10 minutes, a queue or endpoint has cancelled a device's message because of the
  `reach` of its user.
- `failing_endpoint`: an endpoint's last 2 attempts have failed. `disabled_endpoint`: the cluster has paused
  an endpoint.
- `inbox_behind`: 1000 messages are unread, the oldest for 60 s.
- `stuck_bridge`: a bridge reports a problem, or is silent for 90 s. `set_aside`: a bridge has set messages
  aside.
- `lost_messages`: a bridge has reported a loss, and nobody has accepted it yet.
- `lost_events`: a paused or disabled endpoint has lost events at some time. The concern ends when the
  endpoint is resumed.
- `stopped_backups`: no backup was reported within the `warn_after` of the last report (`POST /cluster/backup`).
- `full_room`: the room refuses senders; `count` is the number of refused accounts.
- `full_quota`: a quota refuses senders; `count` is the number of its messages.
- `held_room`: an inbox, an MQTT session or messages without a consumer need a tenth of the room, or any other
  holder half of it. `ids_in_room`: the ids of removed messages use a third. `count` is the percentage.

Each node reports these kinds from its own view of the cluster:

- `no_redundancy`: the next failure of a voter stops a multi-node cluster. `low_redundancy`: a voter is out,
  but the cluster survives another failure. `no_quorum`: too few voters work. A voter works if it is
  reachable, has free disk space, and needs no snapshot.
- `silent_member`: a member's link is down, or it has not answered the leader for 3 s. `no_leader`: the node
  has had no leader for 3 s.
- `other_cluster`: a member's address answers for another cluster, or a node of another cluster keeps
  connecting.
- `damaged_node`, `failed_storage`, `removed_node`: the node needs an operator. A damaged node cannot check
  tokens, so it reports this to every client.
- `stalled_node`: the node's apply thread has stood still for the write timeout, so the node is not ready. The
  reason names the largest request that waits, and for an administrator its token.
- `differing_mode`, `differing_quorum`: a voter's setting is not the most common one.
- `filling_disk`: the disk is full, will be within a day, or is over half full with less than four times the
  reserve free.
- `small_disk`: the disk cannot hold 1.25 times the room.
- `near_limit`: 80 % of a limit is in use; `count` is the percentage.

Each node reports these kinds for its own clients. Only administrators see a device's id and the reason.

- `refusing_hook`: a hook has refused 3 requests in a row. The concern ends when any node accepts an event,
  with new settings, or after an hour.
- `forgeable_hook`: a hook from before release 2.0 is not `exclusive`. Setting that field, to either value, ends the concern.
- `refused_devices`: a client is refused 3 times in a row, or 10 clients within a minute.
- `denied_devices`: 3 messages or subscriptions of a client are refused.
- `rejected_messages`: a client has published a message that is too large or invalid. This ends after an hour.
- `withheld_messages`: a connected client has subscribed to a program's message, by a filter other than `#`, and the `reach` of its user
  has withheld it. This ends when the user may read the message, or after an hour.
- `reconnecting_devices`: a client's connection has broken or was closed 5 times, at most 150 s apart.
- `devices_behind`: a client has missed messages of its topics because they were removed. This ends after an
  hour.
- `far_reaching_users`: the cluster has hooks or queues, and MQTT users without a `reach` have a right that begins with a wildcard.

The other device concerns end after four times the last interval between incidents, and at least 15 s.
)rules";

inline constexpr std::string_view episodes = R"rules(
Each node records the concerns every 4 s, including those about queues. A node misses what happens while it is
down, and only the leader records concerns about the room and quotas. So merge the answers of all nodes. Each
concern is shown with its highest count. A concern that returns within 2 minutes counts as the same one. A
node keeps 100 ongoing concerns of each kind, and 2000 that have ended.

Two kinds appear only here: `stopped_node` and `crashed_node` cover the time when the node was down. An idle
node writes nothing, so after a crash that time begins with the last change.
)rules";

inline constexpr std::string_view figures = R"rules(
Each row covers the step that begins at `ts`. The step is 10 s if `last` is at most 15 minutes, a minute up to
3 hours, 10 minutes up to a day, and otherwise an hour. A missing row is a gap: the node was down, had no
leader, or was behind.

- `ready`, `leased`, `delayed`, `blocked`, `dead` and `clients` are the maximum of the samples, which are 4 s
  apart.
- The other columns count what has happened in the step. `failed` counts the jobs that died or have ended with `fail`.
- All nodes have the same values for queues and endpoints, so use the maximum. Each node counts its own hook
  and MQTT traffic, so add those values.
- A step keeps the sums, and 1000 names: first those with failures, then the busiest.
)rules";

inline constexpr std::string_view history = R"rules(
The node keeps in memory one row a second for 15 minutes, and one every 10 s for a day. An answer has at most
2000 rows; continue with `next_from`. A row that spans several seconds has the mean of rates, the maximum of
latencies and backlogs, and the last term and indexes. `jobs_ready` and `jobs_dead` are from
`/history/figures`.
)rules";

inline constexpr std::string_view trace = R"rules(
The leader knows the times for the last 20 000 log entries of its term. A follower's write to disk appears
half a round trip late.
)rules";

inline constexpr std::string_view members = R"rules(
The answer comes when the change is complete. One change runs at a time. 409: too few of the remaining voters
are reachable and can store messages. A new voter stays a learner until it is reachable, has caught up and has
free disk space.
)rules";

inline constexpr std::string_view ticket = R"rules(
For 60 s, `/events` and `/ws` accept `?ticket=` in place of this request's token.
)rules";

inline constexpr std::string_view tokenCreation = R"rules(
409: the name is in use. 507: there are 10 000 tokens. Beyond a limit, a token gets 429 with `Retry-After`:

- `rate`: a burst may use one second's allowance. A batch is accepted whole, and later requests wait until the
  rate has covered it. Refusals also cost CPU time, so also limit `connections`.
- `connections`: a refused connection is closed. Behind a trusted proxy only WebSockets count.
- `subscriptions`: streams, long polls and WebSocket subscriptions count; the takes of workers do not.
- `queues`: the queues and endpoints that the token owns. Its inbox cursors and its bridges each have the same
  limit.
)rules";

inline constexpr std::string_view tokenChange = R"rules(
A change of `allow` closes the token's streams. After a change of the id space, a resent message is not
deduplicated.
)rules";

inline constexpr std::string_view revocation = R"rules(
The token's streams and long polls are closed, and its waiting takes get 401. 409: this is the last token that
can administer.

With `to` or `purge`, the work goes on after the answer; `GET /orphans` lists the token until it is done. Without them, what the token owns is
orphaned. The name `user:NAME` stands for an MQTT user.
)rules";

inline constexpr std::string_view rotation = R"rules(
The previous secret, its tickets and its streams work for `overlap` seconds more. A second rotation
invalidates the oldest secret immediately.
)rules";

inline constexpr std::string_view hookCreation = R"rules(
A name has up to 100 letters, digits, `-`, `_` and dots, and a secret up to 512 bytes. The request is
idempotent. 409: the name is in use with other settings. 507: there are 1000 hooks.
)rules";

inline constexpr std::string_view room = R"rules(
The leader answers, even if the cluster has no room set. Sizes are in bytes; `needed` and `removes` are
estimated from samples. A token sees the name of an account if it may read that recipient, or if a queue or
inbox of that name holds the account's messages. During an upgrade from 1.1, the answer is `needs_upgrade`.
)rules";

inline constexpr std::string_view retention = R"rules(
Replaces the rule of the cluster, of a recipient or of a filter. There are at most 1000 rules.

- A recipient that ends in `*` is a prefix, as in a right to send. Such a rule cannot forget ids.
- At the limit of a `quota`, senders get 507 `no_room`. Only a quota replaces a quota; another rule gets 409.
- A message must satisfy every rule that applies to it. Its age counts from `receive_ts`. Its size includes
  ids, names, headers and payload.
- The leader removes messages every `--retention-interval`, oldest first, once they have a `delivery_seq`. It
  spends at most half of its time on that, so a limit may be exceeded for a while.
- Rules skip the unsettled jobs of a queue that has had a take or settings, and messages that a needed
  bridge has not read. The cluster's rule skips the audit log. No newer message is removed instead.
- A removed message is still deduplicated until `forget_ids_after` has passed: a resend gets `duplicate` and
  `expired`. A recipient's value overrides the cluster's; the maximum, 5e11, keeps ids forever. A rule with a
  filter cannot forget ids.
- A new value applies to all ids that are still known. Ids of messages that were removed before the cluster's
  first `forget_ids_after` or `keep_done` count from then.
- An id may be forgotten late, by up to 1/64 of that time, and not while the leader sends a snapshot or a
  backup. After a change of such a rule, and when a node first leads, the leader reads all messages once.
- During an upgrade, use `/cluster/retention/preview`: an older node refuses that path, but may ignore the
  parameter `preview`.
)rules";

inline constexpr std::string_view fault = R"rules(
Needs `--fault-injection`; otherwise the answer is 404. `value` is in ms for `delay` and `disk_slow`, 0 to 1
for `loss`, seconds for `clock_offset`, ppm for `clock_drift`, and the bytes left for `disk_full`.
)rules";

} // namespace dsmsg::api::openapi::rules
