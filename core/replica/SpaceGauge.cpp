// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/SpaceGauge.h"

#include <algorithm>

namespace dsmsg::replica {

const raft::DiskSpace& SpaceGauge::judge(const Free& free, Instant now)
{
    constexpr std::chrono::seconds marginTimeout{10};
    const std::uint64_t lastReserve = reserve_ / 4;
    const std::uint64_t usable = free.disk + std::min(free.log, free.state);
    const bool journalsHaveRoom = free.disk >= lastReserve;
    if (usable < reserve_ || !journalsHaveRoom)
        belowAt_ = now;
    // Messages are accepted again only a margin above the reserve, or the result would flap. The margin is
    // required for a limited time only, because the log's own tail may be using it.
    const bool wantsMargin = !space_.sufficient && now - belowAt_ < marginTimeout;
    const std::uint64_t wanted = wantsMargin ? reserve_ + margin() : reserve_;
    space_.sufficient = journalsHaveRoom && usable >= wanted;
    space_.scarce = !space_.sufficient && journalsHaveRoom;
    space_.drains = space_.scarce && usable >= reserve_ / 5 * 2;
    return space_;
}

} // namespace dsmsg::replica
