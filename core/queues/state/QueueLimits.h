// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sizes by which a node works on queues and removals. No replicated result depends on them.
#pragma once

#include "core/messaging/PagedMap.h"

#include "core/messaging/Allowance.h"

namespace dsmsg::queues {

struct QueueLimits
{
    messaging::PagedMap::Sizes pages;
    /// Jobs that one step of a long task handles, so that entries are applied in between.
    std::size_t slice = 8192;
    /// The limit on the leases of all queues. At the limit, a queue with a thousandth of them refuses takes.
    std::size_t leases = 1'000'000;
    /// Ranges that RecentRemovals holds.
    std::size_t recentRemovals = 100'000;
    /// Stored bytes that one transaction of a removal rewrites, about.
    std::size_t removalBytes = std::size_t{4} << 20;
    /// The large outputs of jobs take at most this much, and those that have begun by then.
    std::size_t stagedBytes = std::size_t{512} << 20;

    // The exceptions, which differ from the usual ones only in tests.
    /// The calls of JobGraph::step() in one entry.
    std::size_t linkSteps = 8192;
    /// The jobs of flows that one entry cancels, or finds purged.
    std::size_t flowSteps = 1024;
    /// These decide what tokens may make.
    messaging::SharedLimits shared = messaging::usualSharedLimits();

    /// False: the operator has chosen that MQTT sessions drop messages, so the room need not keep any for
    /// them.
    bool sessionsHold = true;
};

} // namespace dsmsg::queues
