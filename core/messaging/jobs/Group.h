// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

inline constexpr std::size_t groupExceptionsMax = 10'000; ///< of one queue

/// What a queue keeps of one group of its jobs: its exception, and what it has used of its limits.
struct Group
{
    std::string key{};  ///< queues::shortName() of its name
    std::string name{}; ///< only with an exception
    // The exception. A limit that is unset is that of the queue, and 0 is none.
    std::optional<std::uint32_t> concurrency{};
    std::optional<std::uint32_t> rate{};
    std::optional<Duration> ratePeriod{};
    bool paused = false;

    UnixTime putOffAt{};  ///< when a worker put it off ...
    Duration putOffFor{}; ///< ... and for how long
    std::string starts{}; ///< its recent leases, if it has a rate; see queues::Starts
    UnixTime usedUntil{}; ///< from then on, the three above limit nothing

    bool isException() const { return concurrency || rate || ratePeriod || paused; }
    bool operator==(const Group&) const = default;
    static const Table table;
};

} // namespace dsmsg::messaging
