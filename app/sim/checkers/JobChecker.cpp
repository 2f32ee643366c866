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
            if (const auto* set = std::get_if<messaging::SetQueue>(&order); set != nullptr && !set->rule)
                onForget(set->queue);
            const auto* change = std::get_if<messaging::JobChange>(&order);
            if (change == nullptr)
                continue;
            Step step{entry,
                      *change,
                      model_.at(change->queue, seen_.previous()),
                      model_.at(change->queue, seen_),
                      {}};
            for (const messaging::Job& job : change->jobs) {
                const ModelJob* known = step.before.find(job.seq);
                const bool extends = known != nullptr && known->is(messaging::JobState::Leased) &&
                                     known->record->lease == job.lease;
                if (job.state == messaging::JobState::Leased && !extends)
                    step.leases.push_back(&job);
            }
            onChange(cluster, step);
        }
    }
}

} // namespace dsmsg::sim
