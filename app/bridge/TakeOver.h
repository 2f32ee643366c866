// SPDX-License-Identifier: GPL-3.0-or-later
//
// dsmsg-bridge --take-over: the operator's decision about a position of another cluster (ClaimWatch.h).
#pragma once

#include "app/bridge/Settings.h"

namespace dsmsg::bridge {

/// `from` is the first message that is to cross: "first", "next", a seq, or empty after a restore. Returns
/// what was done, in words. Invalid: the request makes no sense, and nothing was changed.
Result<std::string> takeOver(const Settings& settings, const QString& name, const QString& from);

} // namespace dsmsg::bridge
