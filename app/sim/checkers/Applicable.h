// SPDX-License-Identifier: GPL-3.0-or-later
//
// No node writes an entry that the state machine could not apply, whether it is committed later or not.
#pragma once

#include "app/sim/checkers/Checker.h"
#include "core/messaging/Command.h"

namespace dsmsg::sim {

class Applicable final : public Checker
{
public:
    std::string name() const override { return "Applicable"; }
    void onWrite(const ClusterView&, const NodeView& node, const raft::Write& write) override
    {
        for (const raft::EntryPtr& entry : write.entries) {
            if (entry->kind != raft::EntryKind::Command)
                continue;
            if (const auto checked = messaging::checkCommand(entry->data); !checked)
                fail(nameOfSlot(node.slot), " writes entry ", entry->index, ", but ", checked.error().text);
        }
    }
};

} // namespace dsmsg::sim
