// SPDX-License-Identifier: GPL-3.0-or-later
//
// Waiting for a condition while the window lives on. For scripts that drive the window from outside; nothing
// in the application itself waits.
#pragma once

#include <functional>

#include "core/base/Clock.h"

namespace dsmsg::monitor {

/// Waits for the condition; false after the timeout. Only a failure waits that long, so the default is
/// generous enough for a busy machine.
bool await(const std::function<bool()>& condition, Milliseconds patience = Milliseconds(60'000));
/// Lets everything that is queued happen.
void handleEvents();

} // namespace dsmsg::monitor
