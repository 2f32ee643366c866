// SPDX-License-Identifier: GPL-3.0-or-later
//
// Cuts a large output into the requests that stage it (state/StagedOutputs.h), and checks what the leader
// cannot see in one of them.
#pragma once

#include <deque>

#include "core/queues/QueueRequests.h"

namespace dsmsg::queues {

using OutputParts = std::deque<SettleJobs>;

/// `request` has one result, and each of its messages an id. The same request gives the same parts.
Result<OutputParts> cutOutput(SettleJobs request, std::size_t messagesMax);

} // namespace dsmsg::queues
