// SPDX-License-Identifier: GPL-3.0-or-later
//
// A job may return more messages than one entry of the log can have. They go to the leader in parts, and the
// last part settles the job (queues/state/StagedOutputs.h).
#pragma once

#include "core/front/Client.h"

namespace dsmsg::front {

/// As Client::settle(), for a request with over messaging::entryMessagesMax messages. The answer lists no
/// messages, and takes no jobs.
void settleInParts(const Client& client, queues::SettleJobs request, Then<queues::SettledJobs> then);

} // namespace dsmsg::front
