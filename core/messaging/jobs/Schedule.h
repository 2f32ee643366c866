// SPDX-License-Identifier: GPL-3.0-or-later
//
// A schedule sends a message to its queue at each tick of a cron expression or an interval. The leader
// computes the ticks. One entry of the log holds a tick's message and the schedule's next tick, so each tick
// is sent once.
#pragma once

#include <optional>
#include <string>

#include "core/base/Cbor.h"
#include "core/messaging/Message.h"
#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

inline constexpr std::size_t schedulesMax = 10'000;
inline constexpr std::size_t schedulesPerQueueMax = 1000;
inline constexpr std::size_t scheduleBytesMax = std::size_t{64} * 1024; ///< of its message
inline constexpr std::size_t scheduleBytesPerQueueMax = std::size_t{4}
                                                        << 20; ///< one answer must be able to list them all

struct Schedule
{
    std::string cron; ///< empty with `every`
    std::string timezone;
    bool skipsMissed = false;       ///< false: one message stands for all ticks that were missed
    Message message{};              ///< without an id and times
    UnixTime created{};             ///< part of the ids of its messages
    std::optional<UnixTime> next{}; ///< none: no tick is left
    std::optional<UnixTime> last{}; ///< the last tick that was sent
    Duration every{};               ///< between two ticks; 0: `cron` has them
    bool skipsOverlap = false;      ///< a tick sends nothing while the job of an earlier one is open

    bool operator==(const Schedule&) const = default;
    static const Table table;
};

/// Creates or replaces a schedule of a queue; without one, removes it.
struct SetSchedule
{
    std::string queue;
    std::string name;
    std::optional<Schedule> schedule;

    bool operator==(const SetSchedule&) const = default;
};

} // namespace dsmsg::messaging
