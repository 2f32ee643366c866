// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connects the jobs of the model with its GraphModel.
#include "app/sim/checkers/JobModel.h"

namespace dsmsg::sim {

using messaging::JobState;
using messaging::LinkState;

void ModelJob::follow(const ModelWait& next)
{
    if (next.freed != wait.freed) {
        hasVagueDue = hasVagueDue || wait.freed != UnixTime() || is(JobState::Leased) ||
                      (record && isFromWrongClock(next.freed, record->at - record->time));
    }
    const bool changes = next.awaits() != wait.awaits() || next.isHeld != wait.isHeld;
    const bool isRetimed = due < received;
    wait = next;
    received = std::max(received, wait.freed);
    due = changes && !isRetimed ? std::max(due, received) : due;
}

/// Of a job that is settled, only its history says whether it was done before a purge by an earlier release.
LinkState JobModel::stateOf(Seq seq, LogIndex index) const
{
    if (!seq || removed_.contains(seq))
        return LinkState::Removed;
    const ModelQueue& queue = at(message(seq).recipient, index);
    if (const ModelJob* job = queue.find(seq))
        return job->is(JobState::Dead) ? LinkState::Dead : LinkState::Open;
    if (queue.cancelled.contains(seq))
        return queue.failed.contains(seq) ? LinkState::Failed : LinkState::Cancelled;
    if (queue.purged.contains(seq))
        return LinkState::Purged;
    const std::vector<messaging::Attempt>& attempts = history(seq, index).attempts;
    const bool isDone =
        attempts.empty() ? seq > queue.purgedThrough : attempts.back().outcome == messaging::outcomes::done;
    return isDone ? LinkState::Done : LinkState::Purged;
}

void JobModel::link(Seq seq, const std::vector<Seq>& predecessors, LogIndex index)
{
    graph_.add(seq, message(seq).job->afterFailure);
    for (const Seq predecessor : predecessors)
        graph_.link(seq, predecessor, stateOf(predecessor, index), index);
    showWait(seq, index);
}

void JobModel::showWait(Seq seq, LogIndex index)
{
    if (const std::string& queue = message(seq).recipient; at(queue, index).open.contains(seq))
        edit(queue, index).open[seq].follow(graph_.waitOf(seq));
    const ModelWait wait = graph_.waitOf(seq);
    if (const Seq flow = flows_.flowOf(seq);
        flow && flows_.at(flow, index).jobs.at(seq) < queues::MemberState::Leased)
        flows_.follow(seq,
                      wait.isHeld     ? queues::MemberState::Held
                      : wait.awaits() ? queues::MemberState::Awaiting
                                      : queues::MemberState::Waiting,
                      index);
}

void JobModel::purgePredecessors(const std::string& queue, Seq through, LogIndex index)
{
    for (const Seq seq : graph_.unsettled()) {
        if (seq <= through && message(seq).recipient == queue)
            graph_.follow(seq, LinkState::Purged, index);
    }
}

void JobModel::followInGraph(const messaging::JobChange& change, const messaging::Batch& batch,
                             LogIndex index)
{
    const ModelQueue& queue = at(change.queue, index);
    if (change.anew)
        purgePredecessors(change.queue, change.through, index);
    for (const auto& [seqs, state] :
         {std::pair(&change.settled, LinkState::Done), std::pair(&change.dropped, LinkState::Purged)}) {
        for (const Seq seq : *seqs) {
            if (!queue.cancelled.contains(seq))
                graph_.follow(seq, state, index);
        }
    }
    for (const messaging::Job& job : change.jobs) {
        if (queue.open.contains(job.seq) || queue.cancelled.contains(job.seq))
            graph_.follow(job.seq, stateOf(job.seq, index), index);
        const bool forgives = batch.rules.followsReruns;
        if (job.regardless && (!forgives || job.state == JobState::Waiting) &&
            graph_.runRegardless(job.seq, batch.stamp, forgives))
            showWait(job.seq, index);
    }
}

void JobModel::tellSuccessors(UnixTime stamp, LogIndex index)
{
    while (const auto told = graph_.tellNext(stamp)) {
        showWait(told->job, index);
        const ModelQueue& queue = at(message(told->job).recipient, index);
        const ModelJob* job = queue.find(told->job);
        if (!told->cancels || !queue.exists || job == nullptr || !job->is(JobState::Waiting))
            continue;
        cancel(told->job, index, index.next(), false);
        ++cancelledSuccessors_;
    }
}

Seq JobModel::successorThatNeeds(Seq predecessor, LogIndex index) const
{
    for (const Seq seq : graph_.successorsOf(predecessor)) {
        const History& states = queues_.at(message(seq).recipient);
        const auto isOpen = [&](const auto& state) { return state.second.open.contains(seq); };
        const auto end = states.upper_bound(index);
        if (const auto sent = std::find_if(states.begin(), end, isOpen);
            sent != end && std::all_of(sent, end, isOpen))
            return seq;
    }
    return {};
}

} // namespace dsmsg::sim
