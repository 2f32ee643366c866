// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one batch does to one queue.
#pragma once

#include <set>
#include <unordered_set>

#include "core/queues/DecidedBatch.h"
#include "core/queues/dispatch/JobPicker.h"
#include "core/queues/state/QueueHead.h"

namespace dsmsg::queues {

struct Decision
{
    /// The changes of jobs, for the log. OpenBatch::finish() moves them out, and leaves the name and the
    /// position.
    JobChange change;
    /// New rules and schedules. In the entry they stand before `change`.
    std::vector<messaging::Order> operations;

    // These four point into state that changes after the batch, so OpenBatch::finish() clears them.
    const QueueHead* head = nullptr;    ///< null: the queue does not exist yet
    const Decision* previous = nullptr; ///< of the batch that is still in the log; null: there is none
    TrackedQueue* tracked = nullptr;    ///< the queue in the index; null until OpenBatch::prepare()
    std::vector<JobPicker> pickers;     ///< one for each Suspicion, from the first take on

    /// The jobs in `change`. The applied state is out of date for them, so no other request may change them,
    /// in this batch or in the next one in flight.
    std::unordered_set<Seq> touched;
    /// The hashed ids of the takes that got jobs. A repeat of one waits until its leases are applied.
    std::set<std::uint64_t> takes;
    /// The workers that got a job of Suspicion::Apart. They get no second one.
    std::set<std::string> suspectsAt;
    /// The highest lease number so far. It begins at that of `head` or `previous`, so numbers only rise.
    std::uint64_t leases = 0;
    /// The jobs that are leased or reopened here, and the leases that end. Concurrency and rate add them to
    /// the applied counts.
    std::size_t handedOut = 0;
    std::size_t released = 0;
    /// By Group::key: the groups that this batch changes, and by how much their leases grow.
    std::map<std::string, Group> groups;
    std::map<std::string, std::int64_t> groupLeases;
    /// The lanes that its takes have found at a limit. They stop at QueueLimits::slice.
    std::size_t skippedLanes = 0;
    /// An attempt has failed that may throttle or disable the queue. Its pool skips it until that is applied.
    bool hasFailure = false;
    /// `change` goes into the log even if it is empty, so that the ledger has the queue.
    bool creates = false;
    /// The batch changes the rule, a schedule or the order of the jobs. Further takes wait until it is
    /// applied.
    bool isExclusive = false;

    /// The token that makes or uses the queue, if the OwnerLedger must learn of that.
    std::string claimant;

    const std::string& queue() const { return change.queue; }
    const QueueRule& rule() const;
    const QueueTraits& traits() const { return traitsOf(queue(), rule()); }
    /// The position of the queue once both batches are applied; see JobChange::through.
    Seq through() const;
    bool isTouched(Seq seq) const;
    /// Whether no unapplied operation can change that schedule, or forget its queue.
    bool maySetSchedule(const std::string& name) const;
    /// Whether the queue has no unapplied change. Most changes by an operator wait for that.
    bool isUndisturbed() const { return previous == nullptr && !isExclusive && !creates && change.empty(); }

    /// The reply to a request for many jobs that is complete.
    Reply finished(const Sweep& sweep) const
    {
        return {change.empty() ? When::Now : When::Applied, JobCount{sweep.jobs}};
    }
    /// The reply to a request for many jobs that goes on as `rest` in a later batch.
    Reply unfinished(QueueRequest rest) const
    {
        return {change.empty() ? When::NextBatch : When::Applied, {}, std::move(rest)};
    }
};

} // namespace dsmsg::queues
