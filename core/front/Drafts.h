// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bounds of a message, whichever protocol brought it.
#pragma once

#include <optional>

#include "core/front/Failure.h"
#include "core/front/Limits.h"

namespace dsmsg::front {

/// Checks sizes and times, and gives the draft an id if it has none.
std::optional<Failure> completeDraft(const Limits& limits, replica::Draft& draft);

/// Checks the name of an inbox or a queue.
std::optional<Failure> checkRecipient(const Limits& limits, const std::string& recipient);

} // namespace dsmsg::front
