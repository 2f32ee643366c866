// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which jobs that have ended may not run again.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

/// Why no job of the flow may run again; none: they may.
std::optional<Error> whyNotRevive(OpenBatch& batch, const Flow& flow);
/// The same for the flow of this job, which may be a flow of one.
std::optional<Error> whyNotGoOn(OpenBatch& batch, const std::string& queue, Seq job);
/// Why the job may not run again; none: it may. `job`: its record, or one with only its seq.
std::optional<Error> whyNotRevive(OpenBatch& batch, const Decision& decision, const Job& job);

/// Whether a request for many jobs leaves this one out. A dead job that was replaced is then cancelled, or
/// nothing would ever end it.
bool passesOver(OpenBatch& batch, Decision& decision, const Job& job);

} // namespace dsmsg::queues
