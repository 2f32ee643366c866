// SPDX-License-Identifier: GPL-3.0-or-later
//
// The leader corrects the time of a client's draft, before it becomes a message of the log.
#pragma once

#include "core/replica/Submission.h"
#include "core/replica/Timekeeper.h"

namespace dsmsg::replica {

/// The correction of the client's timestamp, or of the leader's time if the client gave none.
messaging::Correction correctionOf(const Draft& draft, Timekeeper& time);

} // namespace dsmsg::replica
