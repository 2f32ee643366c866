// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Replays.h"

namespace dsmsg::queues {

Result<Reply> Replays::serve(Decision& decision, ReviveJobs request)
{
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return Reply{When::NextBatch, {}, std::move(request)};
    Sweep& sweep = request.sweep;
    if (!sweep.end)
        sweep.end = decision.head->reach;
    if (auto why = request.which == ReviveJobs::Which::All ? batch_.whyNoRoomForJobs() : std::nullopt)
        return Reply{When::Now, std::move(*why)};
    if (request.which != ReviveJobs::Which::All)
        replayOpenJobs(decision, request);
    else if (const auto read = replayMessages(decision, request); !read)
        return read.error();
    if (sweep.through >= sweep.end)
        return decision.finished(sweep);
    return decision.unfinished(std::move(request));
}

void Replays::replayIfFailed(Decision& decision, const IndexedJob& job, ReviveJobs& request)
{
    const bool isSelected = job.status == JobStatus::Delayed ||
                            (job.status == JobStatus::Dead && request.which != ReviveJobs::Which::Retrying);
    if (auto failed = isSelected ? batch_.jobOf(decision, job.seq) : std::nullopt;
        failed && failed->lease != 0) {
        failed->time = {};
        batch_.revive(decision, std::move(*failed), batch_.time().stamp);
        ++request.sweep.jobs;
    }
}

void Replays::replayOpenJobs(Decision& decision, ReviveJobs& request)
{
    Sweep& sweep = request.sweep;
    for (; sweep.through < sweep.end && batch_.hasTime(); ++batch_.used().work) {
        const auto job = batch_.index().jobAfter(*decision.tracked, sweep.through);
        sweep.through = job ? job->seq : sweep.end;
        if (job && job->received >= request.since && job->received < request.until.value_or(UnixTime::max()))
            replayIfFailed(decision, *job, request);
    }
}

/// No index has the done jobs, so this reads one page of the queue's messages.
Result<void> Replays::replayMessages(Decision& decision, ReviveJobs& request)
{
    Sweep& sweep = request.sweep;
    messaging::PageQuery query = decision.head->messages();
    query.after = std::max(sweep.through, decision.head->beganAfter);
    query.limit = takenMax;
    query.bytesMax = std::size_t{4} << 20;
    query.from = request.since;
    query.to = request.until;
    const auto page = batch_.reader().page(query);
    if (!page)
        return page.error();
    for (const messaging::StoredMessage& stored : page->messages) {
        if (!batch_.hasRoom())
            return {};
        sweep.through = stored.seq;
        if (stored.seq > sweep.end || stored.message.group == messaging::testGroup ||
            batch_.guard().isBeingRemoved(stored.seq))
            continue;
        if (const auto open = batch_.index().job(*decision.tracked, stored.seq)) {
            replayIfFailed(decision, *open, request);
        } else if (batch_.ledger().histories().has(request.queue, stored.seq) &&
                   batch_.ledger().endOf(request.queue, stored.seq).status == JobStatus::Done) {
            batch_.reopen(decision, stored, batch_.time().stamp);
            ++sweep.jobs;
        }
    }
    sweep.through = page->more ? page->scannedThrough : sweep.end;
    return {};
}

} // namespace dsmsg::queues
