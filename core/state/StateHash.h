// SPDX-License-Identifier: GPL-3.0-or-later
//
// The running hash by which nodes compare their states.
#pragma once

#include "core/state/StateMachine.h"

namespace dsmsg::messaging {

/// The hash covers what was applied (index, term, kind, data or its checksum) and the results (every seq and
/// duplicate flag, the order of delivery, the outcome of each Order, what removals left), so that two nodes
/// with the same hash agree on all of it.
Bits128 nextHash(const AppliedState& state, const raft::Entry& entry, const AppliedEntry& outcome);

} // namespace dsmsg::messaging
