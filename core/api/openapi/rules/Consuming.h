// SPDX-License-Identifier: GPL-3.0-or-later
//
// Route::rules for inboxes, queues and bridges, in CommonMark.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::rules {

inline constexpr std::string_view inbox = R"rules(
Has the messages to the recipient and to `all`. `consistency` is `linearizable` by default. Percent-encode a
name with `/`, `?` or spaces. An inbox does not say which unread messages retention has removed.
)rules";

inline constexpr std::string_view inboxAck = R"rules(
Is answered when a majority has it on disk. A lower seq changes nothing, so the request can be repeated. With
the `cluster_id` of a former cluster, the cursor moves only as far as both clusters are the same. 507: 50 000
inboxes have a cursor.
)rules";

inline constexpr std::string_view cursor = R"rules(
Moves it back or ahead: 0 is the beginning, `last` the end. Stop the consumer first. 507: 10 000 inboxes have
a filter.
)rules";

inline constexpr std::string_view cursorRemoval = R"rules(
The messages stay, and the next reader begins with the first one. The cluster never deletes a cursor by
itself.
)rules";

inline constexpr std::string_view queueChange = R"rules(
Changes the settings that the body names.

- A lease that runs keeps its length when `max_time` is lowered.
- A number for `keep_done` needs the right `administer`. It counts from the settlement. For jobs that were
  done before the setting, or sent before a purge of the whole queue, it counts from their arrival. The
  message also waits for its delivery, and for a needed bridge.
- `filter` changes only while the queue has no open jobs. With `keep_done` that needs `administer`.
- A message that several queues have stays while one of them has it open, or keeps it by its own `keep_done`.
)rules";

inline constexpr std::string_view purge = R"rules(
Also settles the leased jobs, whose workers are not stopped. `forget` removes the schedules, too.
)rules";

inline constexpr std::string_view take = R"rules(
An empty `messages` means that nothing was ready, or that the queue is paused or at a limit. 507: the cluster
has 50 000 queues, or it has 1 000 000 leases of which this queue has 1000 or more.
)rules";

inline constexpr std::string_view settle = R"rules(
- `done` settles the job. `extend` keeps it for `after` more seconds, up to its `max_time`. `return`
  gives it back, and the attempt does not count. `retry` has it come back after `after` seconds or the queue's
  backoff. `dead` makes it dead at once. `check` changes nothing, and is answered as an `extend` would be.
- For a worker with its own rules of retrying, three more actions settle a job, each with a `reason`. `fail`: it
  has failed for good. `cancel`: it is not to run. `resent`: the attempt has failed, and the worker has sent
  another job for the next one; this job is cancelled, and counts as retried, too. These actions, `once` and
  `ran` need the `release` 1.2, and so do `group`, and `job.after` in `send`.
- A job that was cancelled while it runs cannot be extended: the result is `lost`, with the `reason_code`
  `job_cancelled`. `done` still counts, and any other action makes the job `cancelled`.
- A late result counts unless another worker has the job now. Then its `status` is `lost`. The other results
  count, unless the request has `send`: then nothing is settled or sent, and the answer is 409.
- 413: all `result` and `progress` of one request have more than 256 KiB.
- If `/send` would refuse a message of `send`, the request gets that status, and nothing is settled or sent.
- Ids that begin with `out:`, `out2:` and so on are derived from a job's id. If an earlier job with the same id has
  used one, the message is stored under another id, which `sent` names.
)rules";

inline constexpr std::string_view jobs = R"rules(
A page may be empty although `more` is true. A failed job has the state `done` and `failed: true`, and is not
listed with `state=done`. A purge of the whole queue takes its settled jobs out of the lists by `name` and of
`state=failed`.
)rules";

inline constexpr std::string_view jobsChange = R"rules(
Changes the jobs that were stored when the request began, in steps. With the state `leased`, their workers
are told to stop. A job that was `resent` is not rerun, because another job has made its next attempt. A node does
not repeat the request when its outcome is unknown, because jobs could run twice.
)rules";

inline constexpr std::string_view jobNames = R"rules(
`waiting` and `running` beside `names` are those of all jobs of the queue, also the ones without a name. An
attempt is timed when it ends, unless it is postponed or its lease runs out.

A queue keeps totals and times for 1000 names, and a cluster for 100 000, but at least 10 for each queue. Beyond
that, a new name takes the place of one that has been unused for a day. Until then it counts only for its queue,
and its jobs are found and changed by name all the same. The figures outlive a purge, and go with the queue.
)rules";

inline constexpr std::string_view workers = R"rules(
Has the workers that hold a job, or have asked in the last 5 minutes. After an election, an idle worker is listed
again with its next take. The leader notes 10 000 workers of a queue, and 100 000 in all. A token sees the
workers of the queues whose jobs it may see, so `observe` needs `read`, too.
)rules";

inline constexpr std::string_view jobChange = R"rules(
A dead job that is run or rescheduled gets all its attempts again. A `cancel` can be repeated. 409: the job is
leased, done or cancelled, or its `ttl` would end before it is due. `rerun` makes a done, cancelled or dead job
due with all its attempts, and leaves any other as it is. A failed job can be rerun, or cancelled.
`run` lets a held job go on without the predecessors that have not succeeded. It still waits for the open ones.
)rules";

inline constexpr std::string_view groupChange = R"rules(
Changes the members that the body names. A group without limits of its own that is not paused is no longer listed.
Lowering a limit ends no lease. 507: the queue has exceptions for 10 000 groups.
)rules";

inline constexpr std::string_view schedule = R"rules(
- Needs the right to send the message, too. The schedule goes on when that token is revoked.
- `cron` has minute, hour, day of the month, month and day of the week, or is a word such as `@daily`. If both
  day fields are restricted, either one is enough, unless one begins with `*`. `L` is the last day of the
  month. Among the weekdays, `1#2` is the second Monday of the month, and `5L` its last Friday.
- Give `cron` or `every`. The first tick of an interval comes one interval from now.
- The same `cron` and `timezone`, or the same `every`, keep the next tick. The job's `at` is the time of its tick.
- If summer time skips a tick, it fires when the gap ends. If its local time occurs twice, it fires once. With
  the hour `*` it follows real time.
- A message has up to 64 KiB. 507: the queue has 1000 schedules or 4 MiB of their messages, or the cluster has
  10 000.
)rules";

inline constexpr std::string_view queues = R"rules(
Lists the queues that have had a take, settings or a schedule. A token without `observe` sees those that it
may consume. `totals` count from the creation of a queue, or from the upgrade of its cluster.
)rules";

inline constexpr std::string_view bridgeReport = R"rules(
A bridge reports every 5 s while something changes, else every 30 s. After 90 s without a report, `works` is
false. A repeated report may be counted twice. 507: there are 100 bridges.
)rules";

} // namespace dsmsg::api::openapi::rules
