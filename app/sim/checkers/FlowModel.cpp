// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/FlowModel.h"

#include <algorithm>

namespace dsmsg::sim {

using queues::MemberState;
using Stop = queues::Flow::Stop;

std::size_t ModelFlow::count(MemberState state) const
{
    return static_cast<std::size_t>(
        std::ranges::count_if(jobs, [&](const auto& job) { return job.second == state; }));
}

bool ModelFlow::hasEnded() const
{
    using enum MemberState;
    if (count(Waiting) + count(Leased) + outputs > 0)
        return false;
    if (isStopped())
        return count(Awaiting) + count(Held) == 0 && (stop == Stop::Failure || count(Dead) == 0);
    return count(Awaiting) == 0 || count(Held) + count(Dead) + count(Failed) + count(Cancelled) > 0;
}

Seq FlowModel::flowOf(Seq seq) const
{
    const auto found = members_.find(seq);
    return found != members_.end() ? found->second : Seq();
}

const ModelFlow& FlowModel::at(Seq flow, LogIndex index) const
{
    static const ModelFlow none;
    const auto history = flows_.find(flow);
    if (history == flows_.end())
        return none;
    const auto after = history->second.upper_bound(index);
    return after == history->second.begin() ? none : std::prev(after)->second;
}

bool FlowModel::wasEverStopped(Seq job) const
{
    const Seq flow = flowOf(job);
    return flow &&
           std::ranges::any_of(flows_.at(flow), [](const auto& state) { return state.second.isStopped(); });
}

ModelFlow& FlowModel::edit(Seq flow, LogIndex index)
{
    const ModelFlow& before = at(flow, index);
    return flows_[flow].try_emplace(index, before).first->second;
}

void FlowModel::add(Seq flow, Seq job, MemberState state, bool failsFast, LogIndex index)
{
    members_[job] = flow;
    ModelFlow& changed = edit(flow, index);
    changed.jobs[job] = state;
    ++changed.kept;
    changed.failsFast = changed.failsFast || failsFast;
}

void FlowModel::follow(Seq job, MemberState state, LogIndex index)
{
    if (!flowOf(job))
        return;
    ModelFlow& flow = edit(flowOf(job), index);
    const bool hadEnded = std::exchange(flow.jobs[job], state) > MemberState::Leased;
    const bool fails =
        state == MemberState::Dead || state == MemberState::Failed || state == MemberState::Cancelled;
    if (hadEnded && state < MemberState::Leased && flow.stop == Stop::Failure)
        flow.stop = Stop::None;
    else if (!hadEnded && fails && flow.failsFast && !flow.isStopped())
        flow.stop = Stop::Failure;
}

void FlowModel::remove(Seq job, LogIndex index)
{
    if (!flowOf(job))
        return;
    if (edit(flowOf(job), index).jobs[job] <= MemberState::Dead)
        follow(job, MemberState::Cancelled, index);
    --edit(flowOf(job), index).kept;
}

} // namespace dsmsg::sim
