// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replicated state of the jobs of all queues: the result of every JobChange so far. It is the same on
// every node, and makes no decisions.
//
// A message with a Job record has the state in that record. Any other message is settled if it lies before
// the position of its queue or is marked; otherwise it waits. So a waiting message costs nothing, and a done
// one at most one bit.
#pragma once

#include <map>
#include <set>

#include "core/messaging/Command.h"
#include "core/messaging/topics/FanOut.h"
#include "core/queues/state/DoneTimes.h"
#include "core/queues/state/JobHistories.h"
#include "core/queues/state/JobOptionTable.h"
#include "core/queues/state/JobTallies.h"
#include "core/queues/state/PurgeTable.h"
#include "core/queues/state/QueueHead.h"
#include "core/queues/state/QueueRows.h"
#include "core/queues/state/compat/LegacyQueues.h"

namespace dsmsg::queues {

/// How a job has ended.
struct JobEnd
{
    JobStatus status = JobStatus::Done;
    Job job{}; ///< the record of a cancelled or failed job; of a done one, only attemptsOfDone()
};

class JobLedger
{
public:
    using Heads = std::map<std::string, QueueHead, std::less<>>;

    /// Both arguments outlive the ledger.
    JobLedger(QueueRows& rows, const JobOptionTable& options)
        : rows_(rows)
        , options_(options)
    {
    }
    Result<void> load(const std::vector<messaging::StatePart>& parts);

    const Heads& all() const { return heads_; }
    /// Null: the queue does not exist.
    const QueueHead* find(std::string_view queue) const;
    /// Counts the queues that were created, forgotten or given a rule.
    std::uint64_t headChanges() const { return headChanges_; }
    /// Calls `visit` with each queue whose filter matches.
    template <class Visit>
    void forEachFiltered(std::string_view recipient, const Visit& visit) const
    {
        matchOnce(recipient, [&](const QueueHead& queue) { visit(queue); });
    }
    /// As forEachFiltered(), and also with the queue of that name, unless it has a filter.
    template <class Visit>
    void forEachQueueOf(std::string_view recipient, const Visit& visit) const
    {
        if (const QueueHead* own = find(recipient); own != nullptr && !own->rule.filter)
            visit(*own);
        forEachFiltered(recipient, visit);
    }
    /// It may lack the latest changes, up to a sixty-fourth of the filters. Null: no queue has one.
    const std::shared_ptr<const messaging::FanOut>& fanOut() const;
    /// Whether the messages to `recipient` are jobs of that queue, or would be if it existed.
    bool takes(std::string_view queue, std::string_view recipient) const;
    std::optional<Job> job(const QueueHead& queue, Seq seq) const;
    std::optional<Job> jobAfter(const QueueHead& queue, Seq after) const;
    /// Whether the message waits, is leased, or is dead. `key`: the message's key.
    bool isOpen(const QueueHead& queue, Seq seq, std::string_view key) const;
    /// Of a job that is not open, also if its queue was purged or removed.
    JobEnd endOf(std::string_view queue, Seq seq) const;
    /// Up to here, the messages to a removed queue are settled. 0: the queue exists, or has no position.
    Seq removedThrough(std::string_view queue) const;
    /// Whether the queue's name would have the same jobs after its removal, so that it needs its position.
    bool takesOwnName(const QueueHead& queue) const;
    const PurgeTable& purges() const { return purges_; }
    /// The nearest seq after `from`, or before it, that may be a done job; 0: there is none.
    Seq nextMaybeDone(const QueueHead& queue, Seq from, bool backwards) const;
    /// The same for a cancelled job. The search ends where it has used up `budget`, one for each record.
    Seq nextMaybeCancelled(const QueueHead& queue, Seq from, bool backwards, std::size_t& budget) const;
    const DoneTimes& doneTimes() const { return doneTimes_; }
    const JobHistories& histories() const { return histories_; }
    const JobTallies& tallies() const { return tallies_; }
    /// The prefix of the list of a name's jobs with that settled status, for QueueRows::seqAfter(). The empty
    /// name has all failed jobs, and no others. A purge of the whole queue empties these lists.
    std::string listOfSettled(const QueueHead& queue, JobStatus status, std::string_view name) const;
    /// The job and the end of an attempt, by its number in QueueHead::health. None: it is no longer listed.
    std::optional<std::pair<Seq, UnixTime>> listedAttempt(const QueueHead& queue, std::uint64_t number) const;
    const LegacyQueues& legacy() const { return legacy_; }
    /// Null: the queue has no lines.
    const LegacyQueue* withLines(const QueueHead& queue) const;

    void beginCommand(const messaging::CommandRules& rules) { rules_ = rules; }
    /// Creates the queue if needed. With `paged`, moves it out of LegacyQueues, unless it has lines. Null:
    /// the limit of queues is reached.
    QueueHead* open(const std::string& queue, bool paged);
    void setRule(QueueHead& queue, const QueueRule& rule);
    /// Applies a change, except to jobs that were replaced or removed after the leader decided. Returns the
    /// skipped jobs that were to be leased.
    std::vector<Seq> change(QueueHead& queue, const JobChange& change, UnixTime stamp);
    /// Makes a settled job wait. False: it is open.
    bool reopen(QueueHead& queue, Seq seq);
    void forget(const std::string& queue);
    void dropPosition(std::string_view queue) { purges_.erase(queue); }
    void removed(const std::string& recipient, Seq seq);

    /// A queue in which a job has expired since the last call; empty: none.
    std::string takeExpiry() { return std::exchange(expiredIn_, {}); }
    std::vector<JobHistories::Growth> takeGrowth() { return histories_.takeGrowth(); }
    bool hasChanges() const { return !changed_.empty(); }
    /// Puts the changed heads into the rows, and returns the changed parts.
    std::vector<messaging::StatePart> takeChanges();

private:
    /// A queue, and the place of one of its filters.
    using Filtering = std::pair<QueueHead*, std::size_t>;
    template <class Visit>
    void matchOnce(std::string_view recipient, const Visit& visit) const
    {
        filtered_.match(recipient, [&](const Filtering& match) {
            if (match.second == 0 || match.first->rule.firstMatch(recipient) == match.second)
                visit(*match.first);
        });
    }
    void listFilters(QueueHead& queue);
    void unlistFilters(QueueHead& queue);
    void addToHistory(QueueHead& queue, const JobNote& note);
    void follow(QueueHead& queue) const;
    /// Notes a change of the head.
    void touch(QueueHead& queue);
    void countExpiry(QueueHead& queue);
    void removed(QueueHead& queue, Seq seq);
    void moveIntoRows(QueueHead& queue);
    void beginAnew(QueueHead& queue, const JobChange& change);
    std::vector<Seq> changeRows(QueueHead& queue, const JobChange& change, UnixTime stamp);
    /// `record`: the message's Job. `through`: the position before the change that is being applied.
    bool isOpen(const QueueHead& queue, Seq seq, const std::optional<Job>& record, Seq through) const;
    void put(const QueueHead& queue, const Job& job);
    void eraseRecord(const QueueHead& queue, Seq seq);
    void settle(QueueHead& queue, Seq seq, bool recorded);
    std::uint64_t marks(const QueueHead& queue, Seq seq) const;
    void dropPassedMarks(const QueueHead& queue);
    std::optional<Job> decode(Seq seq, std::string_view value) const;

    // --- JobEnds.cpp ---
    std::string fateOf(const QueueHead& queue, Seq seq) const;
    void notePurged(const QueueHead& queue, Seq seq);
    void noteRerun(const QueueHead& queue, Seq seq);
    /// As endOf(), by the rows of this head. A job that is open in them is purged.
    JobEnd endIn(const QueueHead& queue, Seq seq) const;
    /// Erases what purges have left of a removed message.
    void eraseEnd(std::string_view queue, Seq seq);

    // --- JobOutcomes.cpp ---
    /// An open job gets the record `job`; null: it is done.
    void noteTransition(QueueHead& queue, Seq seq, const std::optional<Job>& before, const Job* job,
                        UnixTime stamp);
    /// An attempt has run to its end. It is not timed unless `lease` is its lease.
    void noteTimes(const QueueHead& queue, const Job& lease, UnixTime began, UnixTime ended);
    /// Puts a settled job into its lists, or takes it out.
    void listSettled(const QueueHead& queue, Seq seq, JobStatus status, const std::string& name, bool lists);

    QueueRows& rows_;
    const JobOptionTable& options_;
    JobTallies tallies_{rows_};
    DoneTimes doneTimes_{rows_};
    JobHistories histories_{rows_};
    PurgeTable purges_{rows_};
    /// Those of the command being applied, so an old log replays as it was written.
    messaging::CommandRules rules_{.keepsHistories = false, .talliesJobs = false, .keepsPurges = false};
    /// The last queue in which an open job has expired, until takeExpiry(). Not replicated.
    std::string expiredIn_;
    LegacyQueues legacy_;
    /// The head of every queue, also of those in `legacy_`. It equals the stored one unless it is in
    /// `changed_`.
    Heads heads_;
    /// Only rises, so a cache that was made from the heads can tell that it is stale.
    std::uint64_t headChanges_ = 0;
    /// Every filter of every head. It points into `heads_`, so a head is unlisted before its rule changes or
    /// it is erased.
    messaging::FilterTree<Filtering> filtered_;
    std::map<std::string, std::uint64_t> queuesByFilter_;
    mutable std::shared_ptr<const messaging::FanOut> fanOut_;
    mutable std::uint64_t filterChanges_ = 0; ///< since `fanOut_` was made
    /// The heads that touch() has noted and takeChanges() has not written yet. Each is in `heads_`.
    std::set<std::string> changed_;
    CborWriter writer_;
};

} // namespace dsmsg::queues
