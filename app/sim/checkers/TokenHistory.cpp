// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/TokenHistory.h"

#include "core/messaging/Command.h"

namespace dsmsg::sim {

void TokenHistory::onStep(const ClusterView&, const NodeView&)
{
    while (seen_ < committed_.last()) {
        ++seen_;
        const raft::Entry& entry = *committed_.at(seen_).entry;
        if (entry.kind != raft::EntryKind::Command)
            continue;
        const auto batch = messaging::readBatch(entry.data);
        for (const messaging::Order& order : batch->orders) {
            const auto* change = std::get_if<messaging::SetToken>(&order);
            if (change != nullptr && !versions_.back().access.objection(*change))
                versions_.push_back({seen_, versions_.back().access.after(*change)});
        }
    }
}

void TokenHistory::onTokens(const ClusterView&, const NodeView& node, const TokenView& view)
{
    if (node.role != raft::Role::Leader)
        return;
    while (inForce_ + 1 < versions_.size() && versions_[inForce_ + 1].since <= view.applied)
        ++inForce_;
}

} // namespace dsmsg::sim
