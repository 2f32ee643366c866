// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Sweeps.h"

#include "core/queues/dispatch/JobSearch.h"
#include "core/queues/dispatch/QueueRemoval.h"
#include "core/queues/dispatch/Revivals.h"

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
        if (auto job = batch_.jobOf(decision, *seq); job && job->note.contains(request.reason) &&
                                                     hasLabels(batch_.state(), *seq, request.labels) &&
                                                     change(std::move(*job)))
            ++sweep.jobs;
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
    if (decision.head == nullptr)
        return Reply{When::Now, JobCount{}};
    if (request.what == PurgeQueue::What::Queue)
        return remove(decision);
    return sweepDead(request, [&](const Job& dead) {
        batch_.drop(decision, dead.seq);
        return true;
    });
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

Result<Reply> Sweeps::remove(Decision& decision)
{
    if (const auto prepared = batch_.prepare(decision); !prepared)
        return prepared.error();
    if (!decision.tracked->current) // the answer needs the exact number of jobs
        return Reply{When::NextBatch};
    removeQueue(batch_, decision, batch_.machine().applied().lastSeq);
    return Reply{When::Applied, JobCount{decision.tracked->open()}};
}

bool Sweeps::revive(Decision& decision, Job dead)
{
    if (passesOver(batch_, decision, dead))
        return false;
    batch_.revive(decision, std::move(dead), batch_.time().stamp);
    return true;
}

void Sweeps::reviveIfSelected(Decision& decision, Seq seq, ReviveJobs& request)
{
    auto job = batch_.jobOf(decision, seq);
    if (!job || decision.isTouched(seq) || !job->note.contains(request.reason) ||
        !hasLabels(batch_.state(), seq, request.labels))
        return;
    const bool isDelayed = job->state == JobState::Waiting && job->at > batch_.time().stamp;
    if (request.which == ReviveJobs::Which::Dead && job->state == JobState::Dead) {
        if (!revive(decision, std::move(*job)))
            return;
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
        return sweepDead(request, [&](Job dead) { return revive(decision, std::move(dead)); });
    ReviveJobs rest = request;
    for (; !rest.seqs.empty() && batch_.hasRoom(); rest.seqs.pop_back())
        reviveIfSelected(decision, rest.seqs.back(), rest);
    return Reply{decision.change.empty() ? When::Now : When::Applied, JobCount{rest.sweep.jobs},
                 rest.seqs.empty() ? std::nullopt : std::optional<QueueRequest>(rest)};
}

Result<void> Sweeps::changeSelected(Decision& decision, Seq seq, JobStatus status, ChangeJobs& request)
{
    const UnixTime now = batch_.time().stamp;
    Job job = batch_.jobOf(decision, seq).value_or(Job{.seq = seq, .note = {}});
    if (!job.note.contains(request.reason) || batch_.guard().isBeingRemoved(seq))
        return {};
    if (job.resent || job.stopping) // the next attempt of a resent job is another job
        return {};
    if (!request.cancels && passesOver(batch_, decision, job))
        return {};
    if (status == JobStatus::Leased) {
        batch_.stop(decision, std::move(job));
        ++request.sweep.jobs;
        return {};
    }
    job.time = {};
    job.lease = 0; // a late result from its last worker does not undo this
    if (request.cancels && status != JobStatus::Failed) {
        job.state = JobState::Cancelled;
        job.at = now;
        batch_.record(decision, std::move(job));
    } else if (status == JobStatus::Dead) {
        batch_.revive(decision, std::move(job), now);
    } else {
        constexpr std::size_t bytesPerStep = 1024;
        const auto read = batch_.reader().bySeqs({&seq, 1});
        if (!read)
            return read.error();
        if (read->empty())
            return {};
        batch_.used().work += 8 + messaging::carriedBytes(read->front().message) / bytesPerStep;
        request.cancels ? batch_.dismiss(decision, read->front(), job)
                        : batch_.reopen(decision, read->front(), now);
    }
    ++request.sweep.jobs;
    return {};
}

/// Goes by seq, so a job that ends again meanwhile is not run twice.
Result<Reply> Sweeps::serve(ChangeJobs request)
{
    using enum JobStatus;
    if (auto why = batch_.whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = batch_.decision(request.queue);
    if (!decision.isUndisturbed() || !batch_.hasRoom())
        return Reply{When::NextBatch};
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared || !decision.tracked->isExact())
        return Reply{When::NextBatch};
    Sweep& sweep = request.sweep;
    if (!sweep.end)
        sweep.end = batch_.machine().applied().lastSeq;
    const JobSearch search(batch_.state(), *decision.tracked, request.labels,
                           request.status    ? messaging::setOf({*request.status})
                           : request.cancels ? messaging::setOf({Ready, Delayed, Blocked})
                                             : messaging::setOf({Dead, Failed}));
    for (bool isFirst = true; std::exchange(isFirst, false) || batch_.hasTime(); ++batch_.used().work) {
        const auto seq = search.next(sweep.through, false);
        if (!seq || *seq > sweep.end)
            return decision.finished(sweep);
        sweep.through = *seq;
        const auto status = search.selected(*seq);
        if (auto changed = status ? changeSelected(decision, *seq, *status, request) : Result<void>();
            !changed)
            return changed.error();
    }
    return decision.unfinished(std::move(request));
}

} // namespace dsmsg::queues
