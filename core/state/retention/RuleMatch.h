// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds out whether a rule of retention has nothing to act on, which suggests a misspelt name.
#pragma once

#include "core/state/StateMachine.h"

namespace dsmsg::messaging {

/// Whether the rule certainly covers no kept message, no queue and no hook. Reads at most one page.
bool matchesNothing(const RetentionRule& rule, const StateMachine& machine, MessageReader& reader);

} // namespace dsmsg::messaging
