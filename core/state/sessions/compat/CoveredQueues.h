// SPDX-License-Identifier: GPL-3.0-or-later
//
// How release 1.1 has charged the queue of a shared subscription: by the queues that a token's rights cover.
// Its entries of the log must keep their effect, so this is frozen.
#pragma once

#include "core/messaging/sessions/Steps.h"
#include "core/queues/state/JobLedger.h"

namespace dsmsg::messaging {

/// Why the token may not make one more queue; none: it may.
std::optional<StepRefusal> refusalByCoveredQueues(const Token& token, const queues::JobLedger::Heads& known);

} // namespace dsmsg::messaging
