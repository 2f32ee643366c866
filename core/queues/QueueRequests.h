// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that change a queue. The leader answers them (dispatch/QueueDispatcher.h).
#pragma once

#include <algorithm>
#include <atomic>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Draft.h"
#include "core/messaging/Message.h"
#include "core/queues/JobTypes.h"
#include "core/queues/QueueQueries.h"
#include "core/queues/QueueTraits.h"

namespace dsmsg::queues {

struct Linking;
struct SettledJobs;
struct JobCount;

/// Identifies a lease within its queue.
struct Lease
{
    Seq seq;
    std::uint64_t number = 0;
    std::string endpoint{}; ///< the name of its endpoint, if it was taken from the pool

    /// The queue of a lease that was taken from a pool.
    std::string pooledQueue() const { return messaging::queueOfEndpoint(endpoint); }
    bool operator==(const Lease&) const = default;
};

struct LeasedMessage
{
    std::shared_ptr<const messaging::StoredMessage> message;
    Lease lease;
    std::uint32_t attempt = 0;         ///< the first is 1
    Instant until{};                   ///< by this node's clock
    UnixTime expires{};                ///< `until` in the cluster's time
    std::optional<Duration> allowed{}; ///< until its max_time is over; none: it has none
    std::string endpoint{};            ///< QueueRule::endpoint
    Relatives predecessors{};
};

struct TakenJobs
{
    std::vector<LeasedMessage> messages; ///< in the order of dispatch; empty: none was ready in time
    /// Every member runs at least this release, so a worker may use its features.
    Release release = oldestMember;
};

/// Leases the next messages of a queue.
struct TakeJobs
{
    using Answer = messaging::FromLeader<TakenJobs>;
    std::string queue;
    std::uint32_t max = 1;         ///< 1 to takenMax
    std::optional<Duration> lease; ///< none: as the queue says
    std::string takeId;            ///< a repeat with the same id gets the same leases; empty: no id
    std::string worker;            ///< shown in reports
    Milliseconds wait{};           ///< how long to wait for the first message
    Cancellation cancelled;
    messaging::TokenPtr principal{};
    /// How many of the `max` jobs, the last ones, are prefetched and wait in the worker. Such a job is never
    /// on its last attempt, and the end of its first lease costs it no attempt.
    std::uint32_t ahead = 0;

    bool isCancelled() const { return cancelled != nullptr && cancelled->load(); }
};
inline constexpr std::uint32_t takenMax = 1000;

enum class SettleAction : std::uint8_t
{
    Done,
    Extend, ///< renews the lease for `after`, or for as long as it was taken for
    Return, ///< another worker may take it now; the attempt does not count
    Retry,  ///< the attempt has failed; the next follows after `after`, or after the backoff
    Dead,
    Check,  ///< whether the lease could be extended; changes nothing
    Fail,   ///< the job has run and has failed, for good
    Cancel, ///< the job is not to run, or has ended without an outcome
    Resent, ///< the attempt has failed, and the worker has sent another job for the next one
    /// The handler was told to stop, and still runs. As Extend, but a job keeps its key and its place in a
    /// limit of concurrency also after its max_time or a cancellation.
    Stopping
};

/// Whether the action settles the job.
inline bool isFinal(SettleAction action)
{
    return action == SettleAction::Done || (action >= SettleAction::Fail && action <= SettleAction::Resent);
}

struct JobResult
{
    Lease lease;
    SettleAction action = SettleAction::Done;
    std::optional<Duration> after;
    std::string reason;
    std::string result{};   ///< of Done or Fail: one JSON value; empty: none
    std::string progress{}; ///< of any action: one JSON value; empty: none
    std::optional<messaging::HttpAnswer> answer{};
    std::optional<Duration> ran{}; ///< how long the attempt has run; none: since its lease began
    bool once = false;             ///< of Extend: see Job::once
    bool putsOffGroup = false;     ///< of Return or Retry: no job of its group is handed out for `after`
    /// How many of SettleJobs::send the job returns, after those of the results before it.
    std::uint32_t sends = 0;

    std::size_t reportedBytes() const { return result.size() + progress.size(); }
};
/// The limit on the sum of JobResult::reportedBytes() in one request.
inline constexpr std::size_t reportedBytesMax = std::size_t{256} * 1024;

/// Says that SettleJobs::send is a part of a large output (state/StagedOutputs.h).
struct OutputPart
{
    std::uint64_t key = 0; ///< see OutputStep
    std::uint64_t number = 0;
    bool isLast = false;                          ///< only this one settles the job
    std::vector<std::string> earlierRecipients{}; ///< of the predecessors that are in earlier parts
    std::vector<std::string> outsideIds{};        ///< the predecessors that are in no part, ascending
    /// The leader sets it when the output is committed: the answer waits so long for its messages.
    std::optional<Instant> awaitedUntil{};
};

/// Settles leased messages and sends follow-up messages. With follow-up messages it is all or nothing.
/// Without a queue and results, it only sends a graph of jobs.
struct SettleJobs
{
    using Answer = messaging::FromLeader<SettledJobs>;
    std::string queue;
    std::vector<JobResult> results;
    std::vector<messaging::Draft> send;
    /// Also takes the next messages if some are ready, without waiting. One log entry holds both.
    std::optional<TakeJobs> take{};
    messaging::TokenPtr principal{};
    std::optional<OutputPart> part{};
    /// The dispatcher sets it if the request has messages.
    mutable std::shared_ptr<Linking> linking{};

    /// Whether the request only sends a test event to an endpoint.
    bool isTest() const { return results.empty() && !take && queue.starts_with(messaging::endpointPrefix); }
    Need need() const
    {
        if (part)
            return {Release::V2_0, "a job that returns over 10000 messages"};
        if (std::ranges::count(results, SettleAction::Stopping, &JobResult::action) > 0)
            return {Release::V2_0, "stopping"};
        const auto isNew = [](const JobResult& one) {
            return one.action > SettleAction::Check || one.once || one.putsOffGroup;
        };
        return std::ranges::any_of(results, isNew) ? Need{Release::V1_2, "this action"} : Need();
    }
};

struct SettledJob
{
    std::optional<JobState> state; ///< none: it is done
    std::string lost;              ///< why the lease was lost; empty: it was valid
    Instant until{};               ///< with `expires`, the end of an extended lease; see LeasedMessage
    UnixTime expires{};
    bool isCancelled = false; ///< the lease was lost because the job was cancelled
};

struct SentMessage
{
    std::string msgId;
    Seq seq;
    bool duplicate = false;
    bool yielded = false;   ///< see messaging::AppliedMessage
    bool isDropped = false; ///< a duplicate, and not because the request is a repeat
};

struct SettledJobs
{
    std::vector<SettledJob> results; ///< in the order of the request
    std::vector<SentMessage>
        sent; ///< in the order of `send`; empty despite `send`: the request had no effect
    TakenJobs taken{};
};

/// How far a request for many jobs has come. It takes as many entries of the log as they need.
struct Sweep
{
    Seq through;            ///< the last job that it has looked at
    std::uint64_t jobs = 0; ///< the number of jobs that it has changed
    Seq end{};              ///< where a replay stops; later jobs had had no attempt when it began
};

struct EndpointChange
{
    /// With a new secret, the present one becomes the previous one.
    messaging::Patch<messaging::Endpoint> settings{};
    /// The secret of a new endpoint, unless `settings` has one. Empty: the endpoint is not new.
    std::string firstSecret{};
    std::optional<Duration> overlap{}; ///< from now until the previous secret ends
    bool dropsUnmatched = false;       ///< open jobs that new filters do not match
};

/// Changes the rule of a queue. Settings that are left out stay as they are.
struct ChangeQueue
{
    using Answer = messaging::FromLeader<QueueRule>;
    std::string queue;
    messaging::Patch<QueueRule> rule{};
    bool fromFirst = false; ///< a new filter, or a removed queue, begins with the first stored message
    messaging::TokenPtr principal{};
    std::optional<EndpointChange> endpoint{};
    Sweep sweep{};
    bool applied = false; ///< the rule is set; only the retries of its endpoint are still to be made due
    /// Changes the exception of this group instead of the rule.
    std::optional<messaging::Patch<Group>> group{};

    bool setsFilter() const { return rule.gives(rule.values.filter); }
    Need need() const { return group ? group->need() : rule.need(); }
};

/// Settles all messages of a queue, or only the dead ones, or also removes the queue itself.
struct PurgeQueue
{
    using Answer = messaging::FromLeader<JobCount>;
    static constexpr bool isUnrepeatable = true; ///< a second run would drop later messages
    enum class What : std::uint8_t
    {
        All,
        Dead,
        Queue
    };
    std::string queue;
    What what = What::All;
    std::string reason{}; ///< only the dead whose reason contains this
    Sweep sweep{};
    messaging::TokenPtr principal{};
    JobLabels labels{}; ///< likewise

    Need need() const
    {
        // An earlier release would run the jobs of the removed queue again.
        const bool keepsPosition =
            what == What::Queue && traitsOf(queue).origin == QueueTraits::Origin::FirstUse;
        return keepsPosition ? Need{Release::V2_0, "forget"} : labels.need();
    }
};

/// Dead messages get all their attempts again. Jobs that await a retry only become due.
struct ReviveJobs
{
    using Answer = messaging::FromLeader<JobCount>;
    std::string queue;
    std::vector<Seq> seqs; ///< none: all
    std::string reason{};  ///< only those whose reason contains this
    Sweep sweep{};
    messaging::TokenPtr principal{};

    /// Failed and All are for endpoints, and go by times instead of `seqs` and `reason`.
    enum class Which : std::uint8_t
    {
        Dead,
        Retrying, ///< those that wait for their next attempt
        Failed,   ///< the dead and the retrying ones
        All       ///< the done ones, too
    };
    Which which = Which::Dead;
    std::optional<UnixTime> since{};
    std::optional<UnixTime> until{}; ///< exclusive
    JobLabels labels{};              ///< as `reason`

    Need need() const { return labels.need(); }
};

/// Cancels or reruns the jobs with some labels, or all failed ones.
struct ChangeJobs
{
    using Answer = messaging::FromLeader<JobCount>;
    static constexpr bool isUnrepeatable = true; ///< a second run would find jobs that the first has rerun
    std::string queue;
    bool cancels = false; ///< false: it reruns them
    std::optional<JobStatus>
        status{}; ///< none: it cancels the waiting jobs, or reruns the dead and failed ones
    JobLabels labels{};
    std::string reason{}; ///< only those whose reason contains this
    Sweep sweep{};
    messaging::TokenPtr principal{};

    Need need() const
    {
        return status == JobStatus::Purged ? Need{Release::V2_0, "state=purged"}
                                           : Need{Release::V1_2, "a change of many jobs"};
    }
};

/// The answer to PurgeQueue, ReviveJobs and ChangeJobs.
struct JobCount
{
    std::uint64_t jobs = 0;
};

/// Cancels a job, or reschedules it. A dead job gets all its attempts again.
struct ChangeJob
{
    using Answer = messaging::FromLeader<JobReport>;
    enum class Action : std::uint8_t
    {
        Cancel,
        Reschedule, ///< without `at` and `delay`: due at once
        Rerun,      ///< a job that has ended is due at once, with all its attempts; any other stays as it is,
                    ///< except for the retry of an endpoint
        Stop        ///< as Cancel, and a leased job is cancelled when its attempt ends without success
    };
    std::string queue;
    JobName job;
    Action action = Action::Cancel;
    std::optional<UnixTime> at{};
    std::optional<Duration> delay{};
    bool applied = false; ///< the change is done; only the report is missing
    messaging::TokenPtr principal{};

    bool cancels() const { return action == Action::Cancel || action == Action::Stop; }
};

/// Cancels a flow for good, or runs its unsuccessful jobs again.
struct ChangeFlow
{
    using Answer = messaging::FromLeader<FlowReport>;
    JobName job; ///< any of its jobs
    bool cancels = false;
    Sweep sweep{};
    bool applied = false; ///< the change is done; only the report is missing
    messaging::TokenPtr principal{};
    std::string queue{}; ///< always empty: a flow has many

    static Need need() { return {Release::V2_0, "flow"}; }
};

struct NewSchedule
{
    Schedule settings; ///< the leader sets its message and its times
    messaging::Draft message;
};

/// Creates or replaces a schedule; without one, removes it. The answer has the one that was set or removed.
struct ChangeSchedule
{
    using Answer = messaging::FromLeader<Schedules>;
    std::string queue;
    std::string name;
    std::optional<NewSchedule> schedule;
    messaging::TokenPtr principal{};

    Need need() const { return schedule ? needOf(schedule->settings) : Need(); }
};

using QueueRequest = std::variant<TakeJobs, SettleJobs, ChangeQueue, PurgeQueue, ReviveJobs, ChangeJob,
                                  ChangeSchedule, ChangeJobs, ChangeFlow>;
using QueueAnswer =
    std::variant<Error, TakenJobs, SettledJobs, QueueRule, JobCount, JobReport, Schedules, FlowReport>;

inline const std::string& queueOf(const QueueRequest& request)
{
    return std::visit([](const auto& typed) -> const std::string& { return typed.queue; }, request);
}

/// The jobs that an answer hands out; null: it is of another kind.
inline TakenJobs* takenIn(QueueAnswer& answer)
{
    auto* settled = std::get_if<SettledJobs>(&answer);
    return settled != nullptr ? &settled->taken : std::get_if<TakenJobs>(&answer);
}

inline const messaging::TokenPtr& principalOf(const QueueRequest& request)
{
    return std::visit([](const auto& typed) -> const messaging::TokenPtr& { return typed.principal; },
                      request);
}

template <class Request>
concept ChangesQueues = requires(QueueRequest any, Request request)
{
    any.template emplace<Request>(request);
};

} // namespace dsmsg::queues
