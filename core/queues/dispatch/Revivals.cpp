// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Revivals.h"

namespace dsmsg::queues {

namespace {

/// Reserves the flow's unique names within the batch. Returns the job of another flow that has one; 0: none.
Seq retakeNames(OpenBatch& batch, const Flow& flow)
{
    const QueueState& state = batch.state();
    auto& retaken = batch.used().retakenNames;
    std::map<JobOptionTable::Name, Seq> names;
    for (const Seq job : state.flowJobs().nameKeepersOf(flow.seq)) {
        const JobOptionTable::Name name = state.options().nameOf(job);
        if (!names.emplace(name, job).second)
            continue;
        if (const auto other = retaken.find(name); other != retaken.end())
            return other->second;
        const auto member = state.flows().member(job);
        if (const Seq holder =
                state.holderOf(name, member ? member->queue : flow.queue, batch.time().stamp, flow.seq))
            return holder;
    }
    retaken.merge(names);
    return {};
}

} // namespace

std::optional<Error> whyNotRevive(OpenBatch& batch, const Flow& flow)
{
    if (flow.stop == Flow::Stop::Cancellation)
        return Error{Error::Kind::Refused,
                     "the flow was cancelled, and that is final; send it again, with new ids"};
    if (!flow.hasEnded())
        return std::nullopt;
    const auto [checked, isNew] = batch.used().nameHolders.try_emplace(flow.seq);
    Seq& holder = checked->second;
    if (isNew)
        holder = retakeNames(batch, flow);
    if (!holder)
        return std::nullopt;
    return Error{Error::Kind::Refused, "the flow's unique name now belongs to seq " +
                                           std::to_string(holder.value) +
                                           "; wait for the end of that flow, or cancel it"};
}

std::optional<Error> whyNotGoOn(OpenBatch& batch, const std::string& queue, Seq job)
{
    const FlowTable& flows = batch.state().flows();
    const auto member = flows.member(queue, job);
    const auto flow = member ? flows.find(member->flow) : std::nullopt;
    return whyNotRevive(batch, flow.value_or(Flow{.seq = job, .queue = queue}));
}

std::optional<Error> whyNotRevive(OpenBatch& batch, const Decision& decision, const Job& job)
{
    const QueueState& state = batch.state();
    if (const auto replaced = state.asReplaced(job, batch.time().stamp))
        return Error{Error::Kind::Refused,
                     "this job was replaced by seq " + std::to_string(replaced->successor().value) +
                         ", and would undo its work; rerun that job, or send a new one"};
    return whyNotGoOn(batch, decision.queue(), job.seq);
}

bool passesOver(OpenBatch& batch, Decision& decision, const Job& job)
{
    if (!whyNotRevive(batch, decision, job))
        return false;
    if (auto replaced = batch.state().asReplaced(job, batch.time().stamp);
        replaced && job.state == JobState::Dead)
        batch.record(decision, std::move(*replaced));
    return true;
}

} // namespace dsmsg::queues
