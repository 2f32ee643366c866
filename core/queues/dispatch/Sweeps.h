// SPDX-License-Identifier: GPL-3.0-or-later
//
// Serves an operator's requests for many jobs: purges, cancels, revives or reruns them. Such a
// request takes as many batches as it needs, and carries its progress in a Sweep.
#pragma once

#include "core/queues/dispatch/Replays.h"

namespace dsmsg::queues {

class Sweeps
{
public:
    Sweeps(OpenBatch& batch, Replays& replays)
        : batch_(batch)
        , replays_(replays)
    {
    }

    Result<Reply> serve(const PurgeQueue& request);
    Result<Reply> serve(const ReviveJobs& request);
    Result<Reply> serve(ChangeJobs request);

private:
    Result<Reply> purgeAll(Decision& decision);
    Result<Reply> remove(Decision& decision);
    /// Calls `change` for the dead jobs that the request selects, as many as this batch has room for.
    /// It says whether the job counts.
    template <class Request, class Change>
    Result<Reply> sweepDead(Request request, const Change& change);
    /// False: the job may not run again.
    bool revive(Decision& decision, Job dead);
    /// Revives the job or makes it due, if the request selects it.
    void reviveIfSelected(Decision& decision, Seq seq, ReviveJobs& request);
    Result<Reply> runRetries(Decision& decision, ReviveJobs request);
    /// Cancels or reruns a job with the request's labels and status, if it has its reason.
    Result<void> changeSelected(Decision& decision, Seq seq, JobStatus status, ChangeJobs& request);

    OpenBatch& batch_;
    Replays& replays_;
};

} // namespace dsmsg::queues
