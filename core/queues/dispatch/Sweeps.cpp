// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Sweeps.h"

namespace dsmsg::queues {

template <class Request, class Change>
Result<Reply> Sweeps::sweepDead(Request request, const Change& change)
{
    Decision& decision = batch_.decision(request.queue);
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return Reply{When::NextBatch};
    Sweep& sweep = request.sweep;
    JobIndex::Place place = JobIndex::placeOf(sweep.through);
    for (std::size_t left = batch_.state().limits().slice; left > 0 && batch_.hasRoom(); --left) {
        const auto seq = batch_.index().next(*decision.tracked, JobStatus::Dead, place);
        if (!seq)
            return decision.finished(sweep);
        sweep.through = *seq;
        if (auto job = batch_.jobOf(decision, *seq);
            job && job->note.find(request.reason) != std::string::npos) {
            change(std::move(*job));
            ++sweep.jobs;
        }
    }
    return decision.unfinished(std::move(request));
}

Result<Reply> Sweeps::serve(const PurgeQueue& request)
{
    Decision& decision = batch_.decision(request.queue);
    if (!decision.isUndisturbed() || !batch_.hasRoom())
        return Reply{When::NextBatch};
    if (request.what == PurgeQueue::What::All)
        return purgeAll(decision);
    if (request.what == PurgeQueue::What::Queue) {
        batch_.setRule(decision, std::nullopt);
        return Reply{When::Applied, JobCount{decision.head != nullptr ? 1U : 0U}};
    }
    if (decision.head == nullptr)
        return Reply{When::Now, JobCount{}};
    return sweepDead(request, [&](const Job& dead) { batch_.drop(decision, dead.seq); });
}

Result<Reply> Sweeps::purgeAll(Decision& decision)
{
    if (auto why = batch_.whyNotCreate(decision.queue()))
        return Reply{When::Now, std::move(*why)};
    if (const auto prepared = batch_.prepare(decision); !prepared)
        return prepared.error();
    if (!decision.tracked->current) // the answer and the totals need the exact number of jobs
        return Reply{When::NextBatch};
    const JobTotals totals = decision.head != nullptr ? decision.head->totals : JobTotals();
    decision.isExclusive = decision.change.anew = true;
    decision.change.through = batch_.machine().applied().lastSeq;
    decision.change.sent = totals.done + totals.dropped + decision.tracked->open();
    return Reply{When::Applied, JobCount{decision.tracked->open()}};
}

void Sweeps::reviveIfSelected(Decision& decision, Seq seq, ReviveJobs& request)
{
    auto job = batch_.jobOf(decision, seq);
    if (!job || decision.isTouched(seq) || job->note.find(request.reason) == std::string::npos)
        return;
    const bool isDelayed = job->state == JobState::Waiting && job->at > batch_.time().stamp;
    if (request.which == ReviveJobs::Which::Dead && job->state == JobState::Dead) {
        batch_.revive(decision, std::move(*job), batch_.time().stamp);
    } else if (request.which == ReviveJobs::Which::Retrying && isDelayed &&
               awaitsRetry(JobStatus::Delayed, *job)) {
        job->at = batch_.time().stamp;
        job->time = {};
        job->lease = 0; // a repeated result from its last worker does not undo this
        batch_.record(decision, std::move(*job));
    } else {
        return;
    }
    ++request.sweep.jobs;
}

/// Makes the selected retries due. It goes by seq, not due time, so a job that fails again is not run twice.
Result<Reply> Sweeps::runRetries(Decision& decision, ReviveJobs request)
{
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    Sweep& sweep = request.sweep;
    if (!sweep.end)
        sweep.end = decision.head->reach;
    for (; *prepared && sweep.through < sweep.end && batch_.hasTime(); ++batch_.used().work) {
        const auto job = batch_.ledger().jobAfter(*decision.head, sweep.through);
        sweep.through = job ? job->seq : sweep.end;
        if (job)
            reviveIfSelected(decision, job->seq, request);
    }
    if (sweep.through >= sweep.end)
        return decision.finished(sweep);
    return decision.unfinished(std::move(request));
}

Result<Reply> Sweeps::serve(const ReviveJobs& request)
{
    Decision& decision = batch_.decision(request.queue);
    if (decision.head == nullptr)
        return Reply{When::Now, JobCount{}};
    if (!decision.isUndisturbed() || !batch_.hasRoom())
        return Reply{When::NextBatch};
    if (request.which > ReviveJobs::Which::Retrying)
        return replays_.serve(decision, request);
    if (request.seqs.empty() && request.which == ReviveJobs::Which::Retrying)
        return runRetries(decision, request);
    if (request.seqs.empty())
        return sweepDead(request,
                         [&](Job dead) { batch_.revive(decision, std::move(dead), batch_.time().stamp); });
    ReviveJobs rest = request;
    for (; !rest.seqs.empty() && batch_.hasRoom(); rest.seqs.pop_back())
        reviveIfSelected(decision, rest.seqs.back(), rest);
    return Reply{decision.change.empty() ? When::Now : When::Applied, JobCount{rest.sweep.jobs},
                 rest.seqs.empty() ? std::nullopt : std::optional<QueueRequest>(rest)};
}

} // namespace dsmsg::queues
