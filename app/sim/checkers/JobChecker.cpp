// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

void JobChecker::onStep(const ClusterView& cluster, const NodeView&)
{
    while (seen_ < committed_.last()) {
        ++seen_;
        const raft::Entry& entry = *committed_.at(seen_).effect;
        if (entry.kind != raft::EntryKind::Command)
            continue;
        const auto batch = messaging::readBatch(entry.data);
        if (!batch)
            continue; // another checker's concern
        onCommand(entry, *batch);
        for (const messaging::Order& order : batch->orders) {
            if (const auto* set = std::get_if<messaging::SetQueue>(&order);
                set != nullptr && !set->rule && !set->dropsPosition)
                onForget(set->queue);
            if (const auto* change = std::get_if<messaging::JobChange>(&order))
                show(cluster, entry, *change);
        }
    }
}

/// Passes a change to onChange(), without the jobs that another job has cancelled since the leader decided.
void JobChecker::show(const ClusterView& cluster, const raft::Entry& entry, messaging::JobChange change)
{
    Step step{entry, change, model().at(change.queue, seen_.previous()), model().at(change.queue, seen_), {}};
    const auto isVoid = [&](Seq seq) {
        return model().cancelledAt(seq) > batchOf(entry).applied && model().cancelledAt(seq) <= seen_;
    };
    std::erase_if(change.settled, isVoid);
    std::erase_if(change.notes, [&](const messaging::JobNote& note) { return isVoid(note.seq); });
    std::erase_if(change.jobs, [&](const messaging::Job& job) {
        step.hadVoidLease =
            step.hadVoidLease || (isVoid(job.seq) && job.state == messaging::JobState::Leased);
        return isVoid(job.seq);
    });
    for (const messaging::Job& job : change.jobs) {
        const ModelJob* known = step.before.find(job.seq);
        const bool extends =
            known != nullptr && known->is(messaging::JobState::Leased) && known->record->lease == job.lease;
        if (job.state == messaging::JobState::Leased && !extends)
            step.leases.push_back(&job);
    }
    onChange(cluster, step);
}

} // namespace dsmsg::sim
