// SPDX-License-Identifier: GPL-3.0-or-later
//
// Settles jobs: by a worker's action, or by the end of a lease.
#pragma once

#include "core/queues/dispatch/Attendance.h"
#include "core/queues/dispatch/FollowUps.h"
#include "core/queues/dispatch/GroupLimits.h"
#include "core/queues/dispatch/LargeOutputs.h"
#include "core/queues/dispatch/QueueKind.h"

namespace dsmsg::queues {

class Settlements
{
public:
    Settlements(OpenBatch& batch, Attendance& attendance, LargeOutputs& outputs)
        : batch_(batch)
        , attendance_(attendance)
        , outputs_(outputs)
    {
    }

    Result<Reply> serve(const SettleJobs& request, QueueKind& kind);
    /// Takes back the jobs whose leases have run out.
    void endLeases();

private:
    /// The decision on the queue that has the job.
    Decision& decisionOf(const SettleJobs& request, const JobResult& result);
    /// Whether this batch has room for the request, and no unapplied batch has changed its jobs.
    Result<bool> maySettle(const SettleJobs& request, std::size_t noteBytes);
    /// False if the request's take may be a repeat, and only a later batch can give it its earlier leases.
    Result<bool> mayTakeAlong(const SettleJobs& request);
    /// Why a worker's action no longer counts; empty: it counts, or is a harmless repeat.
    Result<std::string> objection(const Decision& decision, const std::optional<Job>& job,
                                  const JobResult& result, bool sends);
    SettledJob settle(QueueKind& kind, Decision& decision, const Job& job, const JobResult& result,
                      std::size_t reasonBytes);
    /// Frees the job's place in the concurrency of its queue and its group, if it is leased.
    void countRelease(Decision& decision, const Job& job);
    /// Records `next`, which follows a lease that has not succeeded, and how the attempt has ended.
    SettledJob release(Decision& decision, const Job& job, Job next, std::string_view outcome,
                       const JobResult& result);
    /// Adds the reported progress and the ended attempt to the job's history. Empty `outcome`: none ends.
    void addToHistory(Decision& decision, const Job& job, std::string_view outcome, std::string_view reason,
                      const JobResult& result);
    /// Settles the jobs of a request that has passed all checks. Both spans have one item for each result.
    Result<void> settleAll(const SettleJobs& request, QueueKind& kind,
                           std::span<const std::optional<Job>> jobs, std::span<const std::string> objections,
                           std::size_t reasonBytes, SettledJobs& settled);
    /// The reply to a request with `send` that is refused or put off. None: its messages can be stored, as
    /// jobs of these flows.
    Result<std::optional<Reply>> admitOutput(const SettleJobs& request, QueueKind& kind,
                                             std::span<const std::optional<Job>> jobs,
                                             const std::vector<std::string>& objections, SettledJobs& settled,
                                             std::vector<Joiners>& joiners);
    /// Ends the attempts that were cancelled and return something. None: there is no such attempt.
    std::optional<Reply> refuseCancelled(const SettleJobs& request, std::span<const std::optional<Job>> jobs);
    /// Answers a request with `send` that has a lost lease. It may be the repeat of a request that succeeded.
    Result<Reply> refuseOrRepeat(const SettleJobs& request, QueueKind& kind,
                                 std::span<const std::optional<Job>> jobs,
                                 const std::vector<std::string>& objections);
    /// The reply to a settlement, with the next jobs if the request includes a take.
    Result<Reply> takeAlong(const SettleJobs& request, QueueKind& kind, When when, SettledJobs settled);

    OpenBatch& batch_;
    Attendance& attendance_;
    LargeOutputs& outputs_;
    FollowUps followUps_{batch_};
    GroupLimits groups_{batch_};
};

} // namespace dsmsg::queues
