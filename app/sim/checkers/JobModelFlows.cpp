// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connects the jobs of the model with its FlowModel.
#include <algorithm>

#include "app/sim/checkers/JobModel.h"

namespace dsmsg::sim {

using messaging::FlowChange;
using messaging::JobState;
using messaging::OutputStep;
using queues::MemberState;

MemberState JobModel::memberStateOf(Seq seq, LogIndex index) const
{
    const ModelQueue& queue = at(message(seq).recipient, index);
    if (const ModelJob* job = queue.find(seq)) {
        if (!job->is(JobState::Waiting))
            return job->is(JobState::Dead) ? MemberState::Dead : MemberState::Leased;
        return !job->awaits()     ? MemberState::Waiting
               : job->wait.isHeld ? MemberState::Held
                                  : MemberState::Awaiting;
    }
    if (queue.cancelled.contains(seq) && queue.replaced.contains(seq))
        return MemberState::Replaced;
    const messaging::LinkState state = stateOf(seq, index);
    return state == messaging::LinkState::Done     ? MemberState::Done
           : state == messaging::LinkState::Failed ? MemberState::Failed
                                                   : MemberState::Cancelled;
}

void JobModel::followInFlow(Seq seq, LogIndex index)
{
    if (flows_.flowOf(seq) && !removed_.contains(seq))
        flows_.follow(seq, memberStateOf(seq, index), index);
}

void JobModel::retakeNames(LogIndex index)
{
    for (const auto& [first, history] : flows_.all()) {
        const auto& [changed, flow] = *history.rbegin();
        if (changed != index || flow.hasEnded() || !flows_.at(first, LogIndex(index.value - 1)).hasEnded())
            continue;
        for (const auto& [seq, state] : flow.jobs) {
            if (!removed_.contains(seq) && message(seq).job && message(seq).job->isUniqueForFlow())
                listName(seq);
        }
    }
}

/// A job that is removed is in no flow, but its flow is still named after it.
Seq JobModel::flowNamedBy(Seq seq, LogIndex index) const
{
    const Seq flow = removed_.contains(seq) ? seq : flows_.flowOf(seq);
    return flows_.at(flow, index).exists() ? flow : Seq();
}

Seq JobModel::flowThatKeepsName(Seq seq, LogIndex index) const
{
    const Seq flow = flows_.flowOf(seq);
    const ModelQueue& queue = at(message(seq).recipient, index);
    return flow && !removed_.contains(seq) && message(seq).job->isUniqueForFlow() &&
                   (queue.exists || seq > queue.position) && !flows_.at(flow, index).hasEnded()
               ? flow
               : Seq();
}

void JobModel::addToFlow(Seq flow, Seq seq, LogIndex index)
{
    flows_.add(flow, seq, memberStateOf(seq, index), message(seq).job && message(seq).job->failFast, index);
}

void JobModel::beginFlows(const messaging::Batch& batch, LogIndex index)
{
    for (const messaging::Order& order : batch.orders) {
        if (const auto* change = std::get_if<FlowChange>(&order);
            change != nullptr && !change->queue.empty() && !flowNamedBy(change->job, index) &&
            !removed_.contains(change->job))
            addToFlow(change->job, change->job, index);
    }
}

void JobModel::joinFlows(const messaging::Batch& batch, const std::map<Seq, Seq>& stored, LogIndex index)
{
    for (const messaging::Order& order : batch.orders) {
        const auto* change = std::get_if<FlowChange>(&order);
        Seq flow = change != nullptr && change->job ? flowNamedBy(change->job, index) : Seq();
        for (const auto& [place, seq] : stored) {
            if (change == nullptr || !change->has(place.value - 1))
                continue;
            flow = flow ? flow : seq;
            addToFlow(flow, seq, index);
        }
    }
}

void JobModel::changeFlow(const messaging::Order& order, LogIndex index)
{
    if (const auto* change = std::get_if<FlowChange>(&order); change != nullptr && change->cancels) {
        if (const Seq flow = flowNamedBy(change->job, index))
            flows_.edit(flow, index).stop = queues::Flow::Stop::Cancellation;
    }
    const auto* step = std::get_if<OutputStep>(&order);
    if (step == nullptr)
        return;
    if (const Seq flow = flowNamedBy(step->job, index); flow && step->kind == OutputStep::Kind::Commit) {
        outputs_[step->job] = {flow, step->part + 1};
        ++flows_.edit(flow, index).outputs;
    }
    const auto output = outputs_.find(step->job);
    if (output != outputs_.end() &&
        (step->kind == OutputStep::Kind::Drop ||
         (step->kind == OutputStep::Kind::Advance && --output->second.second == 0))) {
        --flows_.edit(output->second.first, index).outputs;
        outputs_.erase(output);
    }
}

void JobModel::purgeMembers(const std::string& queue, Seq through, LogIndex index)
{
    for (Seq seq(1); seq <= std::min(through, lastSeq()); ++seq) {
        if (const Seq flow = flows_.flowOf(seq); flow && message(seq).recipient == queue &&
                                                 flows_.at(flow, index).jobs.at(seq) <= MemberState::Dead)
            purgedMembers_.insert(seq);
    }
}

void JobModel::stopFlows(LogIndex index)
{
    for (const Seq seq : std::exchange(purgedMembers_, {})) {
        const ModelJob* job = at(message(seq).recipient, index).find(seq);
        if (flows_.at(flows_.flowOf(seq), index).jobs.at(seq) <= MemberState::Dead &&
            (job == nullptr || !job->record))
            flows_.follow(seq, MemberState::Cancelled, index);
    }
    std::vector<Seq> stopped;
    for (const auto& [first, history] : flows_.all()) {
        const ModelFlow& flow = history.rbegin()->second;
        const MemberState last =
            flow.stop == queues::Flow::Stop::Cancellation ? MemberState::Dead : MemberState::Held;
        for (const auto& [seq, state] : flow.jobs) {
            if (flow.isStopped() && state <= last && state != MemberState::Leased)
                stopped.push_back(seq);
        }
    }
    for (const Seq seq : stopped)
        cancel(seq, index, index.next(), false);
}

} // namespace dsmsg::sim
