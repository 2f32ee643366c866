// SPDX-License-Identifier: GPL-3.0-or-later
//
// How far a follower is behind its cluster, as numbers and as text.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/Ids.h"

namespace dsmsg::replica {

struct SnapshotIntake
{
    Seq through;                ///< the messages that have arrived
    std::uint64_t failures = 0; ///< attempts that were dropped
    std::string problem{};      ///< why the last attempt failed, and what to do
};

struct CatchUpStatus
{
    bool behind = false;
    std::optional<SnapshotIntake> snapshot{};
    std::string text{}; ///< empty: it is not behind
};

} // namespace dsmsg::replica
