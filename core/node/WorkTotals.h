// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the totals of the cluster's work from this node's own state, so it needs no leader.
#pragma once

#include "core/node/WorkCounts.h"

namespace dsmsg::messaging {
class StateMachine;
}

namespace dsmsg::node {

/// All nodes choose the same queues and names, because the choice depends only on the state.
WorkCounts workTotalsOf(const messaging::StateMachine& machine);

} // namespace dsmsg::node
