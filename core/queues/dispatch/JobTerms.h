// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/queues/JobTypes.h"

namespace dsmsg::queues {

/// The settings that hold for one job: its own, or else those of its queue.
struct JobTerms
{
    const QueueRule& rule;
    std::optional<JobOptions> own;

    std::uint32_t attempts() const { return own && own->attempts ? *own->attempts : rule.attempts; }
    bool isLast(std::uint32_t attempt) const { return attempts() != 0 && attempt >= attempts(); }
    /// The pause after that attempt has failed.
    Duration pauseAfter(std::uint32_t attempt) const
    {
        const std::vector<Duration>& pauses = own && !own->backoff.empty() ? own->backoff : rule.backoff;
        const std::size_t step = std::min<std::size_t>(std::max(attempt, 1U), pauses.size());
        return step == 0 ? Duration::zero() : pauses[step - 1];
    }
    /// How much longer an attempt that began at `since` may run. Duration::max(): it has no limit.
    Duration timeAllowed(UnixTime since, UnixTime now) const
    {
        const Duration most = own && own->maxTime ? *own->maxTime : rule.maxTime;
        return most > Duration::zero() ? since + most - now : Duration::max();
    }
};

} // namespace dsmsg::queues
