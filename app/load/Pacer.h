// SPDX-License-Identifier: GPL-3.0-or-later
//
// Computes when each message of a load is due. The caller supplies the time and does the sending. A message
// that is taken late keeps its due time, from which its latency counts, so that a stall shows in every
// message that it delayed ("coordinated omission", Gil Tene, "How NOT to Measure Latency").
#pragma once

#include <limits>
#include <optional>

#include "core/base/Clock.h"

namespace dsmsg::load {

using Elapsed = std::chrono::nanoseconds; ///< since the load began

struct Pace
{
    std::optional<double> perSecond{}; ///< over 0; none: a message is due whenever one is asked for
    Milliseconds ramp{0};              ///< the rate rises linearly for this long
    Elapsed duration = Elapsed::max(); ///< no message becomes due after it; includes the ramp
    std::uint64_t messagesMax = std::numeric_limits<std::uint64_t>::max();
};

class Pacer
{
public:
    explicit Pacer(Pace pace);

    /// How many messages are due and not yet taken.
    std::uint64_t backlog(Elapsed now) const;
    /// Takes the next message and returns its due time; none when no message is due.
    std::optional<Elapsed> take(Elapsed now)
    {
        if (backlog(now) == 0)
            return std::nullopt;
        const std::uint64_t number = next_++;
        return pace_.perSecond ? dueTime(number) : now;
    }
    /// The due time of the next message; none without a rate, or after messagesMax.
    std::optional<Elapsed> nextDue() const;
    /// Drops the oldest due messages until the load is at most `lagMax` behind. Returns how many it dropped.
    std::uint64_t skip(Elapsed now, Elapsed lagMax);
    /// No message is due, and none will be.
    bool isOver(Elapsed now) const;
    /// Ends the load, its backlog included.
    void stop() { pace_.messagesMax = next_; }

private:
    Elapsed dueTime(std::uint64_t number) const; ///< needs a rate

    Pace pace_;
    std::uint64_t next_ = 0; ///< messages taken or dropped; at most messagesMax
};

} // namespace dsmsg::load
