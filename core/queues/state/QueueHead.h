// SPDX-License-Identifier: GPL-3.0-or-later
//
// The row of the ledger that describes a queue as a whole, and its stored format. Memory holds the head of
// every queue.
#pragma once

#include "core/messaging/Store.h"
#include "core/queues/QueueTraits.h"
#include "core/queues/state/Starts.h"

namespace dsmsg::queues {

/// What has become of a queue's jobs since it was created, or was moved out of LegacyQueues.
struct JobTotals
{
    std::uint64_t done = 0;
    std::uint64_t retried = 0; ///< failed attempts after which the job came back
    std::uint64_t dead = 0;    ///< times that a job died
    std::uint64_t dropped = 0; ///< cancelled, purged or removed
    /// The dropped jobs that their ttl or a removal has ended while they were open.
    std::uint64_t expired = 0;
    std::uint64_t failed = 0; ///< ended by their workers with a failure; neither done nor dropped

    bool operator==(const JobTotals&) const = default;
};

/// The latest jobs of one name, if they have all failed.
struct FailureStreak
{
    static constexpr std::uint64_t jobsMin = 3;

    std::string name{};     ///< empty: they have none, or one that is not tallied
    std::uint64_t jobs = 0; ///< 0: there is no streak
    UnixTime last{};
};

struct QueueHead
{
    std::string name;
    /// The prefix of its rows; 0: it is in LegacyQueues. A purge of all jobs gives it a new one, and leaves
    /// the former rows to the PurgeTable.
    std::uint64_t number = 0;
    QueueRule rule{};
    /// The position: up to here, a message without a Job record is settled. It never goes back.
    Seq through{};
    /// No operation has touched a later message, so those wait and need no lookup. At least `through`.
    Seq reach{};
    /// The highest lease number that is applied. It only rises, also through a purge.
    std::uint64_t leases = 0;
    JobTotals totals{};
    /// When recent leases began, ascending; readers skip those before the period of the rate.
    std::vector<Starts> starts{};
    /// How often `rule.keepDone` has changed since this node loaded the queue. Not stored.
    std::uint64_t keepChanges = 0;
    /// After this seq, a settled job without a history was done at its first attempt. Up to it, such a job
    /// may have been purged, or run under 1.0. None: no release after 1.0 has changed the queue.
    std::optional<Seq> historiesAfter{};
    Seq beganAfter{}; ///< the messages up to here match its filter, but were never its jobs
    /// Updated after each attempt if the queue has QueueTraits::listsAttempts; otherwise empty.
    messaging::EndpointHealth health{};
    /// The streak that has grown last, until a job of its name succeeds, or a failed one is rerun or
    /// cancelled.
    FailureStreak failing{};

    const QueueTraits& traits() const { return traitsOf(name, rule); }
    /// A query for the messages to its name, or for those that match its filter.
    messaging::PageQuery messages() const
    {
        messaging::PageQuery query;
        if (rule.filter)
            query.filters = rule.allFilters();
        else
            query.recipient = name;
        return query;
    }
};

/// A head is [name, through, reach, leases, rule, done, retried, dead, dropped, [at, count, ...]]. Since
/// release 1.1 it goes on with [histories after, began after, expired], and once a job has failed, with
/// [failed, name, jobs and last of the streak]. The health of an endpoint follows the array.
void writeQueueHead(CborWriter& writer, const QueueHead& queue);
/// Reads what writeQueueHead() has written. `rows` becomes QueueHead::number.
QueueHead readQueueHead(CborReader& reader, std::uint64_t rows);

} // namespace dsmsg::queues
