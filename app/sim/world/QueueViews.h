// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the checkers see of a node's queues: plain copies, so that they use none of the product's code.
#pragma once

#include "app/sim/checkers/Checker.h"
#include "core/replica/State.h"

namespace dsmsg::sim {

/// One report for each queue whose index is exact, at the time that the index has reached.
std::vector<queues::QueueReport> indexReports(const replica::State& state);
/// The names of those queues.
std::set<std::string> exactQueues(const replica::State& state);
LedgerView ledgerView(const replica::State& state, messaging::MessageReader& reader);

} // namespace dsmsg::sim
