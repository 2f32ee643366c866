// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells the stored values that programs before raft::teamsSince would take for damage. A database or a
// snapshot that holds one has a later version, which those programs refuse in words.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/messaging/StatePart.h"

namespace dsmsg::messaging {

inline constexpr std::uint64_t teamsVersion = 13; ///< of commands

/// `command`: as the state keeps it.
bool hasTeamsFormat(std::string_view command);
bool hasTeamsFormat(const StatePart& part);

} // namespace dsmsg::messaging
