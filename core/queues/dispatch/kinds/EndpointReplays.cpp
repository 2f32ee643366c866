// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends the events of an endpoint again, the oldest first, in as many batches as they need.
#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

Result<Reply> QueueDispatcher::replay(Decision& decision, ReviveJobs request)
{
    const auto prepared = prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return Reply{When::NextBatch, {}, std::move(request)};
    Sweep& sweep = request.sweep;
    if (!sweep.end)
        sweep.end = decision.head->reach;
    if (request.which != ReviveJobs::Which::All)
        replayOpenJobs(decision, request);
    else if (const auto read = replayMessages(decision, request); !read)
        return read.error();
    if (sweep.through >= sweep.end)
        return Reply{decision.change.empty() ? When::Now : When::Applied, JobCount{sweep.jobs}};
    return Reply{decision.change.empty() ? When::NextBatch : When::Applied, {}, std::move(request)};
}

Result<Reply> QueueDispatcher::hastenRetries(Decision& decision, ChangeQueue request)
{
    auto reply = replay(
        decision,
        {.queue = request.queue, .seqs = {}, .sweep = request.sweep, .which = ReviveJobs::Which::Retrying});
    if (!reply)
        return reply;
    reply->answer = decision.rule();
    if (std::optional<QueueRequest>& rest = reply->rest) {
        request.sweep = std::get<ReviveJobs>(*rest).sweep;
        rest = std::move(request);
    }
    return reply;
}

void QueueDispatcher::replayIfFailed(Decision& decision, const IndexedJob& job, ReviveJobs& request)
{
    const bool isMeant = job.status == JobStatus::Delayed ||
                         (job.status == JobStatus::Dead && request.which != ReviveJobs::Which::Retrying);
    if (auto failed = isMeant ? jobOf(decision, job.seq) : std::nullopt; failed && failed->lease != 0) {
        failed->time = {};
        revive(decision, std::move(*failed), time_.stamp);
        ++request.sweep.jobs;
    }
}

void QueueDispatcher::replayOpenJobs(Decision& decision, ReviveJobs& request)
{
    Sweep& sweep = request.sweep;
    for (; sweep.through < sweep.end && hasTime(); ++used_.work) {
        const auto job = queues_.index().jobAfter(*decision.tracked, sweep.through);
        sweep.through = job ? job->seq : sweep.end;
        if (job && job->received >= request.since && job->received < request.until.value_or(UnixTime::max()))
            replayIfFailed(decision, *job, request);
    }
}

/// No index has the done jobs, so this reads one page of the endpoint's messages.
Result<void> QueueDispatcher::replayMessages(Decision& decision, ReviveJobs& request)
{
    Sweep& sweep = request.sweep;
    messaging::PageQuery query = decision.head->messages();
    query.after = std::max(sweep.through, decision.head->beganAfter);
    query.limit = takenMax;
    query.bytesMax = std::size_t{4} << 20;
    query.from = request.since;
    query.to = request.until;
    const auto page = reader_.page(query);
    if (!page)
        return page.error();
    for (const messaging::StoredMessage& stored : page->messages) {
        if (!hasRoom())
            return {};
        sweep.through = stored.seq;
        if (stored.seq > sweep.end || stored.message.group == messaging::testGroup ||
            guard_.isBeingRemoved(stored.seq))
            continue;
        if (const auto open = queues_.index().job(*decision.tracked, stored.seq)) {
            replayIfFailed(decision, *open, request);
        } else if (!jobOf(decision, stored.seq) &&
                   queues_.ledger().histories().has(request.queue, stored.seq)) { // it was delivered
            reopen(decision, stored, time_.stamp);
            ++sweep.jobs;
        }
    }
    sweep.through = page->more ? page->scannedThrough : sweep.end;
    return {};
}

} // namespace dsmsg::queues
