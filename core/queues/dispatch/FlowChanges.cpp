// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/FlowChanges.h"

#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/Revivals.h"

namespace dsmsg::queues {

/// No later batch may hand out a job of the flow, so none begins until this one is applied.
Reply FlowChanges::cancel(const Flow& flow, ChangeFlow request)
{
    for (const FlowCounts& counts : flow.counts) {
        if (!counts.queue.empty() && counts.of(MemberState::Waiting) > 0) // a cancelled job needs a queue
            (void)batch_.create(counts.queue);
    }
    FlowChange change{.job = flow.seq, .cancels = true};
    if (flow.kept == 0) // it is one job
        change = {flow.seq, flow.queue, flow.id, flow.group, {}, true};
    batch_.addOperation(std::move(change));
    batch_.makeExclusive();
    request.applied = true;
    return {When::Applied, {}, std::move(request)};
}

std::optional<FlowMember> FlowChanges::nextUnsuccessful(const Flow& flow, Seq after) const
{
    using enum MemberState;
    if (flow.kept == 0 && after < flow.seq &&
        isUnsuccessful(batch_.state().flowJobs().memberStateIn(flow.queue, flow.seq)))
        return FlowMember{flow.seq, flow.queue};
    std::optional<FlowMember> first;
    for (const MemberState state : {Dead, Failed, Cancelled}) {
        if (auto next = batch_.state().flows().memberAfter(flow.seq, state, after);
            next && (!first || next->seq < first->seq))
            first = std::move(next);
    }
    return first;
}

Result<bool> FlowChanges::runAgain(Decision& decision, Seq seq)
{
    const UnixTime now = batch_.time().stamp;
    Job job = batch_.jobOf(decision, seq).value_or(Job{.seq = seq, .note = {}});
    if (batch_.guard().isBeingRemoved(seq) || passesOver(batch_, decision, job))
        return false;
    const auto read = batch_.reader().bySeqs({&seq, 1});
    if (!read)
        return read.error();
    if (read->empty())
        return false;
    batch_.used().work += 8;
    // A job that was cancelled before its time still waits for it.
    const UnixTime due = job.attempts == 0 ? std::max(now, read->front().message.at.value_or(now)) : now;
    job.time = {};
    job.lease = 0; // a late result from its last worker does not undo this
    if (const LinkState state = batch_.state().graph().stateIn(decision.queue(), seq);
        state == LinkState::Open || state == LinkState::Dead)
        batch_.revive(decision, std::move(job), due);
    else
        batch_.reopen(decision, read->front(), due);
    return true;
}

/// Goes by seq, so predecessors come first, and a job that fails again is not run twice.
Result<Reply> FlowChanges::retry(const Flow& flow, ChangeFlow request)
{
    if (auto why = whyNotRevive(batch_, flow))
        return Reply{When::Now, std::move(*why)};
    if (!request.sweep.through && flow.state() == FlowState::Stopping)
        return Reply{When::Now, Error{Error::Kind::Refused,
                                      "the flow has failed fast, and is still stopping its jobs; wait for "
                                      "its end (dsmsg flow wait), and retry it then"}};
    if (auto why = batch_.whyNoRoomForJobs())
        return Reply{When::Now, std::move(*why)};
    for (const FlowCounts& counts : flow.counts) {
        if (!counts.queue.empty() && counts.of(MemberState::Failed) + counts.of(MemberState::Cancelled) > 0 &&
            batch_.ledger().find(counts.queue) == nullptr)
            return Reply{When::Now, Error{Error::Kind::Refused,
                                          "some jobs of the flow were in the queue \"" + counts.queue +
                                              "\", which is gone; create it, and retry the flow then"}};
    }
    const std::size_t changes = batch_.used().changes;
    std::set<std::string> queues; // that this request has to itself
    auto member = nextUnsuccessful(flow, request.sweep.through);
    for (bool isFirst = true; member && (std::exchange(isFirst, false) || batch_.hasTime());
         member = nextUnsuccessful(flow, member->seq)) {
        ++batch_.used().work;
        if (batch_.ledger().find(member->queue) == nullptr) { // it has no counts of its own
            request.sweep.through = member->seq;
            continue;
        }
        Decision& decision = batch_.decision(member->queue);
        if (queues.insert(member->queue).second && !decision.isUndisturbed())
            break;
        const auto runs = runAgain(decision, member->seq);
        if (!runs)
            return runs.error();
        request.sweep.jobs += *runs ? 1U : 0U;
        request.sweep.through = member->seq;
    }
    request.applied = !member;
    return Reply{batch_.used().changes != changes ? When::Applied : When::NextBatch, {}, std::move(request)};
}

Result<Reply> FlowChanges::serve(ChangeFlow request)
{
    const FlowReports reports = inspector_.flows(batch_.time());
    auto found = reports.find(request.job, batch_.principal());
    if (!found)
        return found.error();
    if (!*found)
        return Reply{When::Now, noSuchFlow()};
    const Flow& flow = **found;
    if (auto why = request.applied ? std::nullopt : flowDenial(batch_.state(), flow, batch_.principal()))
        return Reply{When::Now, std::move(*why)};
    const bool hasNothingToCancel = flow.stop == Flow::Stop::Cancellation || flow.state() == FlowState::Done;
    if (request.applied || (request.cancels && hasNothingToCancel)) {
        FlowReport report = reports.reportOn(flow, batch_.principal(), true);
        report.retried = request.sweep.jobs;
        return Reply{When::Now, std::move(report)};
    }
    // A job that another request of this batch settles may begin a flow.
    if (!batch_.hasRoom() || (flow.kept == 0 && !batch_.decision(flow.queue).isUndisturbed()))
        return Reply{When::NextBatch};
    return request.cancels ? cancel(flow, std::move(request)) : retry(flow, std::move(request));
}

} // namespace dsmsg::queues
