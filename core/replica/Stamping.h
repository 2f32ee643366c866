// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns a client's draft into a message of the log: the leader fixes its times.
#pragma once

#include "core/replica/Submission.h"
#include "core/replica/Timekeeper.h"

namespace dsmsg::replica {

/// The correction of the client's timestamp, or of the leader's time if the client gave none.
messaging::Correction correctionOf(const Draft& draft, Timekeeper& time);
messaging::Message messageOf(Draft&& draft, UnixTime receiveTs, const messaging::Correction& correction);

} // namespace dsmsg::replica
