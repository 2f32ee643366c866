// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/GraphModel.h"

#include <utility>

namespace dsmsg::sim {

void GraphModel::link(Seq job, Seq predecessor, LinkState state, LogIndex index)
{
    successors_[job].after.push_back(predecessor);
    successors_[job].told[predecessor] = LinkState::Open;
    Predecessor& known = predecessors_[predecessor];
    if (known.successors.empty())
        known.states[index] = state;
    known.successors.insert(job);
    untold_.emplace(predecessor, job);
}

void GraphModel::follow(Seq predecessor, LinkState state, LogIndex index)
{
    const auto found = predecessors_.find(predecessor);
    if (found == predecessors_.end() || found->second.state() == LinkState::Done ||
        found->second.state() == LinkState::Removed)
        return;
    found->second.states[index] = state;
    for (const Seq job : found->second.successors)
        untold_.emplace(predecessor, job);
}

void GraphModel::remove(Seq seq, LogIndex index)
{
    follow(seq, LinkState::Removed, index);
    for (const Seq predecessor : predecessorsOf(seq)) {
        predecessors_[predecessor].successors.erase(seq);
        untold_.erase({predecessor, seq});
    }
}

void GraphModel::reopen(Seq predecessor, LogIndex index)
{
    const auto found = predecessors_.find(predecessor);
    if (found == predecessors_.end() || found->second.state() != LinkState::Done)
        return;
    found->second.states[index] = LinkState::Open;
    follow(predecessor, LinkState::Open, index);
}

bool GraphModel::runRegardless(Seq job, UnixTime now, bool forgives)
{
    if (!waitOf(job).isHeld)
        return false;
    for (const auto& [predecessor, state] : successors_[job].told) {
        if (state > LinkState::Done)
            successors_[job].forgiven.insert(predecessor);
    }
    if (!forgives)
        successors_[job].policy = "run";
    successors_[job].freed = now;
    return true;
}

std::optional<GraphModel::Told> GraphModel::tellNext(UnixTime now)
{
    while (!untold_.empty()) {
        const auto [predecessor, seq] = untold_.extract(untold_.begin()).value();
        Successor& job = successors_[seq];
        const LinkState state = predecessors_[predecessor].state();
        const bool awaited = waitOf(seq).awaits();
        if (std::exchange(job.told[predecessor], state) == state)
            continue;
        if (state <= LinkState::Done)
            job.forgiven.erase(predecessor);
        if (awaited && !waitOf(seq).awaits())
            job.freed = now;
        return Told{seq,
                    job.policy == "cancel" && state > LinkState::Done && !job.forgiven.contains(predecessor)};
    }
    return std::nullopt;
}

ModelWait GraphModel::waitOf(Seq job) const
{
    const auto found = successors_.find(job);
    if (found == successors_.end())
        return {};
    ModelWait wait{.freed = found->second.freed};
    for (const auto& [predecessor, state] : found->second.told) {
        if (state == LinkState::Open)
            ++wait.open;
        else if (state != LinkState::Done && found->second.policy != "run" &&
                 !found->second.forgiven.contains(predecessor))
            wait.isHeld = true;
    }
    return wait;
}

std::vector<Seq> GraphModel::predecessorsOf(Seq job) const
{
    const auto found = successors_.find(job);
    return found != successors_.end() ? found->second.after : std::vector<Seq>();
}

std::set<Seq> GraphModel::successorsOf(Seq predecessor) const
{
    const auto found = predecessors_.find(predecessor);
    return found != predecessors_.end() ? found->second.successors : std::set<Seq>();
}

std::vector<Seq> GraphModel::unsettled() const
{
    std::vector<Seq> seqs;
    for (const auto& [seq, job] : predecessors_) {
        if (job.state() == LinkState::Open || job.state() == LinkState::Dead)
            seqs.push_back(seq);
    }
    return seqs;
}

messaging::LinkState GraphModel::stateAt(Seq predecessor, LogIndex index) const
{
    const std::map<LogIndex, LinkState>& states = predecessors_.at(predecessor).states;
    const auto after = states.upper_bound(index);
    return after != states.begin() ? std::prev(after)->second : LinkState::Open;
}

} // namespace dsmsg::sim
