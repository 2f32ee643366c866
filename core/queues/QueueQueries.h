// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that only read queues. The leader answers them from its applied state (QueueInspector.h).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/messaging/FromLeader.h"
#include "core/queues/Flow.h"
#include "core/queues/JobTypes.h"
#include "core/queues/state/JobTallies.h"
#include <atomic>
#include <functional>

namespace dsmsg::queues {

/// Becomes true, in any thread, when the client no longer waits for the answer. Null: it always waits.
using Cancellation = std::shared_ptr<const std::atomic<bool>>;

struct HeldLease
{
    Job job;
    UnixTime expires{};
};

struct BusyKey
{
    std::uint64_t waiting = 0; ///< blocked jobs
    Seq first;                 ///< the job that blocks them
    std::string key;
};

struct NameSummary
{
    std::string name;
    std::array<std::uint64_t, messaging::openStatuses> open{}; ///< by JobStatus
    std::optional<Tally> tally{}; ///< none: no attempt has ended, or the queue has too many names
};

struct QueueSummary
{
    std::string queue;
    QueueRule rule;
    bool counted = true; ///< false: the leader is still reading a backlog, and the numbers are too low
    std::uint64_t ready = 0;
    std::uint64_t leased = 0;
    std::uint64_t delayed = 0;
    std::uint64_t dead = 0;
    std::uint64_t blocked = 0;
    std::optional<Duration> oldestAge; ///< since the oldest ready, blocked or leased job became due
    JobTotals totals;
    std::vector<HeldLease> leases; ///< at most ShowQueues::detail
    std::vector<BusyKey> keys;     ///< the keys with the most blocked jobs; at most ShowQueues::detail
    bool exists = true;            ///< false: the recipient has had no take and no settings
    Duration idle{};               ///< see Attendance; 0 while a job is leased
    messaging::EndpointHealth health{};
    std::uint64_t failedAttempts = 0; ///< of its next few delayed jobs; only with ShowQueues::onlyBusy
    std::uint64_t lateSchedules = 0;  ///< whose ticks have been due for a while; likewise
    FailureStreak failing{};
    std::uint64_t awaiting = 0; ///< the blocked jobs that wait for their predecessors
    std::uint64_t held = 0;     ///< of those, the ones with a predecessor that has ended without success
    std::uint64_t withheld = 0; ///< see Attendance
    // With ShowQueues::names.
    std::optional<Tally> tally{};
    std::vector<NameSummary> names{};
    bool hasMoreNames = false;

    /// The number of jobs that were sent to the queue: each of them is open, done, failed or dropped.
    std::uint64_t sent() const
    {
        return ready + leased + delayed + dead + blocked + totals.done + totals.failed + totals.dropped;
    }
};

/// What one worker does at one queue.
struct WorkerSummary
{
    struct Held
    {
        Seq seq;
        std::string name{};
        UnixTime since{};
    };
    static constexpr std::size_t jobsMax = 20;

    std::string worker;
    std::string queue;
    std::optional<UnixTime> asked{}; ///< none: it has not asked this leader lately
    std::uint64_t leased = 0;
    std::vector<Held> jobs{}; ///< the first `jobsMax` of them
};

/// What a group has used of its limits.
struct GroupUse
{
    std::uint64_t leased = 0;
    std::string limit{};             ///< GroupLimit::name
    std::optional<UnixTime> until{}; ///< none: no time ends that limit
};

struct QueueReport
{
    std::vector<QueueSummary> queues;
    std::uint64_t matching = 0; ///< queues that the search finds
    std::uint64_t dead = 0;     ///< jobs in all of those
    bool more = false;
    UnixTime at{};      ///< the numbers are those of this time ...
    LogIndex applied{}; ///< ... and of the log up to here
    // More sums over the queues that the search finds.
    std::uint64_t ready = 0;
    std::uint64_t delayed = 0;
    std::uint64_t blocked = 0;
    std::uint64_t leased = 0;
    std::uint64_t done = 0;
    std::uint64_t withDead = 0; ///< the number of queues with dead jobs
    bool ownOnly = false;       ///< the client's rights do not cover all names
    std::vector<WorkerSummary> workers{};
    std::vector<Group> groups{};
    std::optional<GroupUse> groupUse{}; ///< of ShowQueues::group
};

/// Asks for the summary of one queue, or for a page of all.
struct ShowQueues
{
    using Answer = messaging::FromLeader<QueueReport>;
    enum class Sort : std::uint8_t
    {
        Name,
        Worst, ///< the oldest job first, then the most dead
        Ready,
        Dead
    };
    std::optional<std::string> queue;
    std::string after{}; ///< only names after this one
    std::size_t limit = 1000;
    std::size_t detail = 0; ///< leases and busy keys that are named, at most
    std::string search{};   ///< only names that contain this
    Sort sort = Sort::Name;
    std::size_t offset = 0;
    /// Only queues that have ready jobs, are not paused, and have been idle for at least so long.
    std::optional<Duration> idle{};
    messaging::TokenPtr principal{};
    bool onlyEndpoints = false; ///< only endpoints that the client may change and that match `search`
    /// Only queues with open or dead jobs, a failure streak, late schedules, disabled endpoints, and paused
    /// queues that have lost jobs. A leader before release 1.2 ignores it.
    bool onlyBusy = false;
    /// Asks for tallies, too, and for up to so many names of jobs, which the queues share evenly.
    std::size_t names = 0;
    std::string namesAfter{};
    /// Asks for up to `limit` summaries of the queues' workers, instead of those of the queues.
    bool listsWorkers = false;
    /// Asks for up to `limit` exceptions of the queue's groups after this Group::key, instead of its summary.
    std::optional<std::string> groupsAfter{};
    std::string group{}; ///< with `groupsAfter`: only this one, also if it has no exception

    Need need() const
    {
        if (groupsAfter)
            return {Release::V1_2, "groups"};
        return listsWorkers || (queue && names > 0) ? Need{Release::V1_2, listsWorkers ? "workers" : "names"}
                                                    : Need();
    }
};

/// Selects the jobs with all the labels that are given.
struct JobLabels
{
    std::string name{};
    std::string ref{};

    bool areGiven() const { return !name.empty() || !ref.empty(); }
    Need need() const { return areGiven() ? Need{Release::V1_2, name.empty() ? "ref" : "name"} : Need(); }
};

/// A job is named by its seq, or else by the id of its message. An id that no message has stands for the
/// newest job with that reference.
struct JobName
{
    Seq seq;
    std::string msgId{};
    std::optional<std::string> idSpace{}; ///< none: that of the client
};

/// Whether the job waits for the end of the pause after an attempt. A job that was sent for later has had no
/// attempt, and one that an operator has rescheduled has no lease.
inline bool awaitsRetry(JobStatus status, const Job& job)
{
    return status == JobStatus::Delayed && job.attempts > 0 && job.lease != 0;
}

/// A predecessor or a successor of a job.
struct Relative
{
    Seq seq;
    std::string id{};
    std::string queue{};
    LinkState state = LinkState::Open;
    std::string outcome{};  ///< of a predecessor: its result if it is done, or else its reason
    bool isRemoved = false; ///< Predecessor::isRemoved
};

struct Relatives
{
    std::vector<Relative> jobs{};
    std::optional<std::uint64_t> next{}; ///< for ShowJob::after; none: the list has ended
};

/// The predecessors of a job, counted.
struct Awaited
{
    std::uint64_t total = 0;
    std::uint64_t open = 0;
    std::uint64_t unsuccessful = 0;
    std::string whyHeld{}; ///< empty: it is not held
};

struct JobReport
{
    std::shared_ptr<const messaging::StoredMessage> message;
    JobStatus status = JobStatus::Done;
    Job job{};                         ///< all empty if no operation has touched it
    std::optional<UnixTime> due{};     ///< none: it is dead or settled
    std::optional<UnixTime> expires{}; ///< when its lease ends
    messaging::JobHistory history{};
    Awaited awaited{};
    // Not in lists of jobs.
    Relatives predecessors{};
    Relatives successors{};
    std::string groupLimit{}; ///< GroupLimit::name, if it is ready and its group is at a limit
    Seq flow{};               ///< 0: it is in none
};

struct ShowJob
{
    using Answer = messaging::FromLeader<JobReport>;
    std::string queue;
    JobName job;
    messaging::TokenPtr principal{};
    Milliseconds wait{}; ///< how long to wait for the job to be dead or settled
    Cancellation cancelled{};
    /// Asks only for a page of these, from the place `after` on.
    enum class List : std::uint8_t
    {
        None,
        Predecessors,
        Successors
    };
    List list = List::None;
    std::uint64_t after = 0;

    Need need() const { return list != List::None ? Need{Release::V1_2, "list"} : Need(); }
};

struct JobPage
{
    std::vector<JobReport> jobs;
    std::optional<std::string> next; ///< for ShowJobs::after; none: the list has ended
};

/// Asks for a page of the jobs with one status: open ones in the order of JobIndex::next(), and
/// settled ones by their seqs. Jobs that are selected by their labels all ascend by their seqs.
struct ShowJobs
{
    using Answer = messaging::FromLeader<JobPage>;
    std::string queue;
    JobStatus status = JobStatus::Dead;
    std::string after{}; ///< a JobIndex::Place
    std::size_t limit = 50;
    std::string reason{};   ///< only those whose reason contains this
    bool backwards = false; ///< only where the jobs ascend by their seqs
    bool brief = false;     ///< of each message only the seq
    messaging::TokenPtr principal{};
    /// Asks for the last attempts of an endpoint instead of its jobs, the newest first. Each is shown as its
    /// job, with only that attempt in the history.
    enum class Attempts : std::uint8_t
    {
        None,
        All,
        Failed
    };
    Attempts attempts = Attempts::None;
    std::optional<bool> retrying{}; ///< only the jobs for which awaitsRetry() says this
    JobLabels labels{};
    bool hasAnyStatus = false; ///< with `labels`: `status` selects nothing

    Need need() const
    {
        if (status == JobStatus::Purged)
            return {Release::V2_0, "state=purged"};
        return status == JobStatus::Failed ? Need{Release::V1_2, "state=failed"} : labels.need();
    }
};

struct Schedules
{
    std::vector<SetSchedule> schedules; ///< by name
};

struct ShowSchedules
{
    using Answer = messaging::FromLeader<Schedules>;
    std::string queue;
};

/// A job that keeps its flow from being done.
struct Holdup
{
    Seq seq;
    std::string id{};
    std::string queue{};
    std::string name{};
    MemberState state = MemberState::Waiting;
    std::string reason{};
};

/// Shows no name, id or reason from a queue that the client may not follow.
struct FlowReport
{
    Flow flow;
    FlowState state = FlowState::Running;
    std::vector<Holdup> holdups{}; ///< a few of each state, the gravest first; not in lists
    std::uint64_t retried = 0;     ///< the jobs that a ChangeFlow has run again
};

/// A job that is in no flow counts as a flow of one.
struct ShowFlow
{
    using Answer = messaging::FromLeader<FlowReport>;
    JobName job; ///< any of its jobs
    messaging::TokenPtr principal{};
    Milliseconds wait{}; ///< how long to wait for the flow to end
    Cancellation cancelled{};

    static Need need() { return {Release::V2_0, "flow"}; }
};

struct FlowPage
{
    std::vector<FlowReport> flows;
    Seq next{}; ///< for ShowFlows::after; 0: the list has ended
};

/// Asks for a page of the flows whose first job the client may follow, the newest first.
struct ShowFlows
{
    using Answer = messaging::FromLeader<FlowPage>;
    std::optional<FlowState> state{};
    bool isUnfinished = false; ///< only those that are neither done nor cancelled
    // Only those whose first job has these.
    std::string ref{};
    std::string group{};
    Seq after{};
    std::size_t limit = 50;
    messaging::TokenPtr principal{};

    static Need need() { return {Release::V2_0, "flow"}; }
};

template <class Request>
concept ReadsQueues = std::is_same_v<Request, ShowFlow> || std::is_same_v<Request, ShowFlows> ||
    std::is_same_v<Request, ShowQueues> || std::is_same_v<Request, ShowJob> ||
    std::is_same_v<Request, ShowJobs> || std::is_same_v<Request, ShowSchedules>;

/// The time of a batch or a read, which the Raft thread gives the dispatcher.
struct QueueTime
{
    Instant now;          ///< by this node's steady clock, which times the leases
    UnixTime stamp;       ///< in the cluster's time
    bool maySend = false; ///< the batch may send the messages of schedules
    UnixTime certain{};   ///< the true time is at least this, so a ttl may end by it
    bool keepsOwners = true; ///< all members know the OwnerLedger
    bool keepsFlows = true;  ///< all members know the FlowTable
    /// Counts a schedule's message of so many bytes towards its quotas, or says why there is no room for it.
    /// Null: there is room.
    std::function<std::string(std::string_view recipient, std::size_t bytes)> admitTick{};
};

} // namespace dsmsg::queues
