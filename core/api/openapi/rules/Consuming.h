// SPDX-License-Identifier: GPL-3.0-or-later
//
// Route::rules for inboxes, queues and bridges, in CommonMark.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::rules {

inline constexpr std::string_view inbox = R"rules(
An inbox has the messages to the recipient and to `all`.
Percent-encode a name with `/`, `?` or spaces. An inbox does not say which unread messages retention has
removed.
)rules";

inline constexpr std::string_view inboxAck = R"rules(
The answer comes when a majority has the cursor on disk. A lower seq changes nothing, so a retry is safe. With
the `cluster_id` of a former cluster, the cursor moves only up to the last message that both clusters share.
507: 50 000 inboxes have a cursor.
)rules";

inline constexpr std::string_view cursor = R"rules(
Moves the cursor back or forward: 0 is the beginning, `last` the end. Stop the consumer first. 507: 10 000
inboxes have a filter.
)rules";

inline constexpr std::string_view cursorRemoval = R"rules(
The messages stay, and the next reader begins with the first one. The cluster never deletes a cursor by
itself.
)rules";

inline constexpr std::string_view queueChange = R"rules(
Changes the settings that the body names.

- A running lease keeps its length when `max_time` is lowered.
- A number for `keep_done` needs the right `administer`. The time counts from when a job is settled. For jobs
  that were done before the setting, or sent before a purge of the whole queue, it counts from their arrival.
  Removal also waits for the job's `delivery_seq`, and for the other consumers of its message.
- `filter` changes only while the queue has no open jobs. With `keep_done`, a change needs `administer`.
- A job in several queues stays while it is open in any of them, or kept by that queue's `keep_done`.
)rules";

inline constexpr std::string_view purge = R"rules(
Open jobs get the state `purged`, and `settled` counts them. Leased jobs are purged too, but their workers are
not stopped. Jobs that have ended keep their state through 100 purges of the whole queue. After that, they are
`purged` unless their history shows a success.

A queue that comes back after `forget` runs only the jobs that were sent since, unless it is created with
`from: first`.
)rules";

inline constexpr std::string_view take = R"rules(
An empty `messages` means that nothing was ready, or that the queue is paused or at a limit. 507: the cluster
has 50 000 queues, or it has 1 000 000 leases and this queue has 1000 or more.
)rules";

inline constexpr std::string_view settle = R"rules(
- `done` settles the job. `extend` keeps the lease for `after` more seconds, up to `max_time`. `return` gives
  the job back, and the attempt does not count. `retry` runs it again after `after` seconds or the queue's
  backoff. `dead` makes it dead immediately. `check` changes nothing, and is answered as an `extend` would be.
- For a worker with its own retry rules, three more actions settle a job, each with a `reason`. `fail`: the
  job has failed for good. `cancel`: the job must not run. `resent`: the attempt has failed, and the worker
  has sent another job for the next attempt; this job is cancelled, and counts as retried, too. These actions,
  `once` and `ran` need the `release` 1.2, and so do `group`, and `job.after` in `send`.
- A job that was cancelled while it runs cannot be extended: the result is `lost`, with the `reason_code`
  `job_cancelled`. `done` still counts, and any other action makes the job `cancelled`.
- A late result counts unless another worker has the job now. Then its `status` is `lost`. The other results
  count, unless the request has `send`: then nothing is settled or sent, and the answer is 409.
- 413: the `result` and `progress` values of one request exceed 256 KiB.
- If `/send` would refuse a message of `send`, the request gets that status, and nothing is settled or sent.
- `send` has up to 250 000 messages. With several results, give each its `sends`: otherwise the messages inherit
  nothing, and join a flow only if all the jobs are in it. A cancelled job that returns messages is not done: the
  answer is 409. `sends` and `stopping` need the `release` 2.0.
- With over 10 000 messages, the request has one result, `done`, and lists predecessors first. Its answer has no
  `sent` and takes no jobs. The messages are durable when the job is done, and appear within seconds.
- `stopping` says that the handler was told to stop, and still runs. It extends the lease of a job that has a key or
  counts in a limit of concurrency, also after its `max_time` or a cancellation. Otherwise it is an `extend`.
- Ids that begin with `out:`, `out2:` and so on are derived from a job's id. If an earlier job with the same
  id has used such an id, the message is stored under another id, which `sent` names.
)rules";

inline constexpr std::string_view flows = R"rules(
The list has the flows whose first job the token may follow. A page may be short or empty although `more` is true.
)rules";

inline constexpr std::string_view flow = R"rules(
Name any job of the flow. A job that is in no flow counts as a flow of one. The token needs `consume`, or `send`
and `read`, for that job's queue. It sees ids, names and reasons only of the queues for which it has these rights.
)rules";

inline constexpr std::string_view flowChange = R"rules(
The token needs `consume` for every queue of the flow.

- `cancel` is final. The answer waits up to 2 s for the jobs that workers hold. After that, the flow is `stopping`
  until they have ended. A flow that is done stays done.
- `retry` runs the dead, failed and cancelled jobs again, with all their attempts. A cancelled flow gets 409.
)rules";

inline constexpr std::string_view jobs = R"rules(
A page may be empty although `more` is true. A failed job has the state `done` and `failed: true`, and is not
listed with `state=done`. A purge of the whole queue removes its jobs from the lists by `name`,
`state=failed` and `state=cancelled`.
)rules";

inline constexpr std::string_view jobsChange = R"rules(
Changes, in batches, the jobs that existed when the request began. With the state `leased`, their workers are
told to stop. A job that was `resent` is not rerun, because another job has made its next attempt. A node does
not repeat the request when its outcome is unknown, because jobs could run twice.
)rules";

inline constexpr std::string_view jobNames = R"rules(
The top-level `waiting` and `running` cover all jobs of the queue, including those without a name. An attempt
is timed when it ends, unless it is postponed or its lease runs out.

A queue keeps totals and times for 1000 names, and a cluster for 100 000, but at least 10 for each queue.
Beyond that, a new name takes the place of one that has been unused for a day. Until then its jobs count only
in the queue's totals, but can still be found and changed by name. The metrics survive a purge, and are
removed with the queue.
)rules";

inline constexpr std::string_view workers = R"rules(
Lists the workers that hold a job, or have polled in the last 5 minutes. After an election, an idle worker is
listed again with its next take. The leader tracks 10 000 workers of a queue, and 100 000 in all. A token sees
the workers of the queues whose jobs it may see, so `observe` needs `read`, too.
)rules";

inline constexpr std::string_view jobChange = R"rules(
A dead job that is run or rescheduled gets all its attempts again. `cancel` is idempotent. 409: the job is
leased, done or cancelled, or its `ttl` would end before it is due. `rerun` makes a done, cancelled or dead
job due with all its attempts, and leaves any other job unchanged. A failed job can be rerun, or cancelled.
`run` lets a held job go on without the predecessors that have not succeeded. It still waits for the open
predecessors.
)rules";

inline constexpr std::string_view groupChange = R"rules(
Changes the fields that the body names. A group is listed only while it is paused or has its own limits.
Lowering a limit does not end leases. 507: the queue has exceptions for 10 000 groups.
)rules";

inline constexpr std::string_view schedule = R"rules(
- Needs the right to send the message, too. The schedule keeps running when that token is revoked.
- `cron` has minute, hour, day of the month, month and day of the week, or is a word such as `@daily`. If both
  day fields are restricted, a match of either is enough, unless one begins with `*`. `L` is the last day of
  the month. Among the weekdays, `1#2` is the second Monday of the month, and `5L` its last Friday.
- Give `cron` or `every`. The first tick of an interval comes one interval from now.
- The next tick stays if `cron` and `timezone`, or `every`, are unchanged. The job's `at` is the time of its
  tick.
- A tick that daylight saving time skips fires when the gap ends. A tick whose local time occurs twice fires
  once. With the hour `*`, ticks follow real time.
- The job may have up to 64 KiB. 507: the queue has 1000 schedules or 4 MiB of their jobs, or the cluster has
  10 000.
)rules";

inline constexpr std::string_view queues = R"rules(
Lists the queues that have had a take, settings or a schedule. A token without `observe` sees the queues that
it may consume. `totals` count from the creation of a queue, or from the upgrade of its cluster.
)rules";

inline constexpr std::string_view bridgeReport = R"rules(
A bridge reports every 5 s while something changes, otherwise every 30 s. After 90 s without a report, `works`
is false. A repeated report may be counted twice. 507: there are 100 bridges.
)rules";

} // namespace dsmsg::api::openapi::rules
