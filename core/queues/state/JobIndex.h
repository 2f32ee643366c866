// SPDX-License-Identifier: GPL-3.0-or-later
//
// The open jobs of each queue, sorted into lists by their status and counted. The cost of the next job, of a
// page of a list and of every count does not depend on the backlog.
//
// The index is not replicated. Every node derives it from the messages and the ledger, and stores it in the
// transaction that applies an entry, so a new leader has it at once. A queue that the index begins to track
// is behind until QueueState has read its earlier messages.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <set>

#include "core/queues/JobTypes.h"
#include "core/queues/state/GroupGates.h"

namespace dsmsg::queues {

struct Successor;

struct IndexedJob
{
    Seq seq;
    JobStatus status = JobStatus::Ready;
    Suspicion suspicion = Suspicion::None;
    std::int8_t priority = 0;
    bool recorded = false;   ///< the ledger has a Job for it
    std::uint64_t bytes = 0; ///< carriedBytes()
    UnixTime received{};     ///< or freed by its predecessors
    UnixTime due{};                    ///< `received`, unless it has a time
    std::string key{};                 ///< shortName() of the message's key
    std::string group{};               ///< shortName() of its group
    std::optional<UnixTime> expires{}; ///< the end of its ttl
    std::string name{};                ///< JobOptions::name
    bool awaits = false;               ///< Successor::awaits()
    bool isHeld = false;               ///< Successor::isHeld()

    bool waits() const { return status != JobStatus::Leased && status != JobStatus::Dead; }
    void follow(const Job& job);
    void follow(const Successor& job);
    /// hashOf() the whole key; 0: it has none.
    std::uint64_t keyHash() const;
};

struct TrackedQueue
{
    std::string name;
    std::uint64_t number = 0; ///< the queue's number in the keys of its rows (QueueRows)
    Seq indexed{};            ///< the messages up to here are in the index, unless `current`
    bool current = false;     ///< all messages are in the index
    /// QueueRule::deadHold as the lists reflect it; only JobIndex::setDeadHold() changes it.
    bool deadHold = false;
    /// Set after a change of `deadHold`: the keys of the dead jobs after this seq are not sorted anew yet.
    std::optional<Seq> rechecked{};
    UnixTime now{}; ///< no job counts as due whose time is later
    /// The length of the list of each open status. JobIndex::relist() changes a list and its count together.
    std::array<std::uint64_t, messaging::openStatuses> counts{};
    /// The earliest time of a delayed job. Valid unless `stale`.
    std::optional<UnixTime> nextDue{};
    /// The earliest due time of a ready, blocked or leased job. Valid unless `stale`.
    std::optional<UnixTime> oldestDue{};
    /// Set by a change of its jobs, and cleared by JobIndex::refresh().
    bool stale = false;
    bool changed = false; ///< since it was written
    bool news = false;    ///< changed since JobIndex::takeNews()
    std::uint64_t awaiting = 0; ///< the blocked jobs that wait for their predecessors
    std::uint64_t held = 0;     ///< of those
    /// Null until a leader finds a limit on the groups of this queue; see JobIndex::gatesOf().
    std::shared_ptr<GroupGates> gates{};

    std::uint64_t count(JobStatus status) const { return counts[static_cast<std::size_t>(status)]; }
    std::uint64_t open() const;
    bool covers(Seq seq) const { return current || indexed >= seq; }
    /// Whether every job has its true status at `now`. Valid after refresh().
    bool isExact() const { return current && !rechecked && nextDue.value_or(UnixTime::max()) > now; }
};

class JobIndex
{
public:
    using Queues = std::map<std::string, TrackedQueue, std::less<>>;

    /// `rows` outlives the index.
    explicit JobIndex(QueueRows& rows)
        : rows_(rows)
    {
    }

    /// From now on jobs are stored with their expiries, which release 1.0 cannot read.
    void keepExpiries() { keepsExpiries_ = true; }

    // --- queues (JobIndexQueues.cpp) ---
    Result<void> load();
    const Queues& all() const { return queues_; }
    /// Null: it is not tracked.
    TrackedQueue* find(std::string_view queue);
    TrackedQueue& track(const std::string& queue);
    void drop(const std::string& queue);
    void indexedThrough(TrackedQueue& queue, Seq seq, bool current);
    void setDeadHold(TrackedQueue& queue, bool deadHold);
    /// Brings `nextDue` and `oldestDue` up to date.
    void refresh(TrackedQueue& queue);
    /// Notes a change.
    void touch(TrackedQueue& queue);
    /// A queue that is behind or has jobs to recheck, or else one with a delayed job that is due at `now`.
    TrackedQueue* needingWork(UnixTime now);
    /// The queues that have changed since the last call.
    std::vector<std::string> takeNews();
    /// Puts the changed heads into the rows.
    void putHeads();
    /// Makes the gates of the queue, if it has none. The index keeps them true until its time goes back.
    GroupGates& gatesOf(TrackedQueue& queue) const;
    void dropGates();

    // --- changes of jobs (JobIndex.cpp) ---
    void add(TrackedQueue& queue, IndexedJob job);
    /// change() and erase() ignore a job that is not in the index.
    void change(TrackedQueue& queue, const Job& job);
    void change(TrackedQueue& queue, const Successor& job);
    void erase(TrackedQueue& queue, Seq seq);
    /// Sorts the jobs that are due at `now`, or are no longer due, and those that wait for a recheck.
    /// Subtracts the work from `budget`.
    void advance(TrackedQueue& queue, UnixTime now, std::size_t& budget);

    // --- reading (JobIndexLists.cpp) ---
    std::optional<IndexedJob> job(const TrackedQueue& queue, Seq seq) const;
    std::optional<IndexedJob> jobAfter(const TrackedQueue& queue, Seq after) const;
    /// A place in a list. The empty place lies before the first job; that of a dead job is its placeOf().
    using Place = std::string;
    static Place placeOf(Seq seq);
    /// The next job of a list, to which `place` is moved. Delayed jobs ascend by their times, ready ones by
    /// their lanes, and all others by their seqs.
    std::optional<Seq> next(const TrackedQueue& queue, JobStatus status, Place& place) const;
    /// As next(), backwards, in a list that ascends by seqs. The empty place lies behind the last job.
    std::optional<Seq> previous(const TrackedQueue& queue, JobStatus status, Place& place) const;
    /// The prefix of the list of a name's jobs with that open status, for QueueRows::seqAfter().
    std::string listOfName(const TrackedQueue& queue, JobStatus status, std::string_view name) const;
    using Counts = std::array<std::uint64_t, messaging::openStatuses>;
    Counts countsOfName(const TrackedQueue& queue, std::string_view name) const;
    /// The next name that has open jobs; empty: none.
    std::string nameAfter(const TrackedQueue& queue, std::string_view after) const;
    /// The ready jobs of one suspicion, priority and group.
    struct Lane
    {
        Suspicion suspicion = Suspicion::None;
        std::int8_t priority = 0;
        std::string group;
    };
    /// The first lane of that suspicion whose priority is at most `priority`.
    std::optional<Lane> firstLane(const TrackedQueue& queue, Suspicion suspicion, int priority) const;
    /// The lane of the next group with the same suspicion and priority.
    std::optional<Lane> laneAfter(const TrackedQueue& queue, const Lane& lane) const;
    std::optional<Seq> next(const TrackedQueue& queue, const Lane& lane, Seq after) const;
    /// Has firstLane() and laneAfter() pass over the lane of this job; see GroupGates::close().
    void closeLane(TrackedQueue& queue, const IndexedJob& job, UnixTime until) const;
    struct BusyKey
    {
        std::uint64_t blocked = 0;
        Seq first; ///< the job that blocks them
    };
    /// The keys with the most blocked jobs.
    std::vector<BusyKey> busyKeys(const TrackedQueue& queue, std::size_t limit) const;

private:
    /// Ordered so that the lists which a take and a settlement change are stored next to the head.
    enum List : char // NOLINT(performance-enum-size)
    {
        LeasedJobs = 1,
        JobsByAge,
        DeadJobs,
        BlockedJobs,
        KeysByBlocked,
        DelayedJobs,
        AllJobs,
        JobsByKey,
        ReadyJobs,
        CountsByName,
        JobsByName
    };
    /// Sorts the rows of one job key: its jobs by state, and then the count of its blocked jobs.
    enum Rank : char
    {
        Running,
        Waiting,
        Dead,
        BlockedCount
    };
    /// The first waiting job of a key.
    struct Front
    {
        Seq seq;     ///< 0: none waits
        Seq blocker; ///< 0: it may be handed out
    };

    static List listOf(JobStatus status);
    std::string listKey(const TrackedQueue& queue, const IndexedJob& job) const;
    std::string timeKey(const TrackedQueue& queue, List list, UnixTime time, Seq seq) const;
    static UnixTime timeIn(std::string_view key);
    std::string laneKey(const TrackedQueue& queue, const Lane& lane) const;
    std::optional<Lane> laneAt(const TrackedQueue& queue, const std::string& from,
                               std::size_t prefixBytes) const;
    std::string lineKey(const TrackedQueue& queue, std::string_view key, Rank rank) const;
    Front frontOf(const TrackedQueue& queue, std::string_view key) const;
    std::optional<IndexedJob> decode(Seq seq, std::string_view value) const;
    void put(const TrackedQueue& queue, const IndexedJob& job);

    /// Moves a job between the lists. `before` is null for a new job, and `after` for one that leaves.
    void update(TrackedQueue& queue, const IndexedJob* before, IndexedJob* after);
    void reline(const TrackedQueue& queue, const IndexedJob* before, const IndexedJob* after);
    void relist(TrackedQueue& queue, const IndexedJob* before, const IndexedJob* after);
    void relistByName(const TrackedQueue& queue, const IndexedJob* before, const IndexedJob* after);
    void putCountsOfName(const TrackedQueue& queue, std::string_view name, const Counts& counts);
    void countBlocked(const TrackedQueue& queue, const std::string& key, bool more);
    /// Gives a waiting job the status that it has now. `front`: of its key, if that is known.
    void sort(TrackedQueue& queue, Seq seq, const Front* front = nullptr);
    void rewind(TrackedQueue& queue);
    void enter(TrackedQueue& queue);

    QueueRows& rows_;
    /// Every queue of the ledger, and the other recipients that QueueState tracks.
    Queues queues_;
    /// Has every queue that is not `current`, or has `rechecked`. needingWork() takes out the others.
    std::set<std::string> unsorted_;
    /// The `nextDue` of each queue that has one. refresh() replaces both together.
    std::set<std::pair<UnixTime, std::string>> dues_;
    /// The queues whose flag `changed` touch() has set, until putHeads().
    std::vector<std::string> changed_;
    /// The queues whose flag `news` touch() has set, until takeNews().
    std::vector<std::string> news_;
    /// Whether jobs are stored with their expiries. keepExpiries() sets it for good.
    bool keepsExpiries_ = false;
    CborWriter writer_;
};

} // namespace dsmsg::queues
