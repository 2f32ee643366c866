// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which queues a list has, and which stand first. Lists of endpoints have their own rules for both.
#pragma once

#include "core/queues/QueueQueries.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

/// Whether the search of the request finds the queue, and its principal may see it.
bool isAskedFor(const ShowQueues& request, const std::string& name);
/// Corrects the order of a sorted list, if the request asks for the worst endpoints.
void putFailingFirst(const ShowQueues& request, std::vector<const TrackedQueue*>& queues,
                     const JobLedger& ledger);

} // namespace dsmsg::queues
