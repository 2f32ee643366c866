// SPDX-License-Identifier: GPL-3.0-or-later
//
// When a worker last asked for a job of each queue, or settled one. A leader knows this only for the time
// since its election.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

class Attendance
{
public:
    /// The first call marks the beginning of the leadership.
    void begin(Instant now) { since_ = since_.value_or(now); }
    /// Records that a worker is present at the queue until `until`, which is in the future if a take waits.
    void note(const std::string& queue, Instant until) { until_[queue] = until; }
    /// Drops what it knows of forgotten queues, when those have become many.
    void tidy(const JobLedger& ledger)
    {
        if (until_.size() > 2 * ledger.all().size() + 64)
            std::erase_if(until_, [&](const auto& one) { return ledger.find(one.first) == nullptr; });
    }
    Duration idle(const std::string& queue, Instant now) const
    {
        const auto known = until_.find(queue);
        const Instant last = known != until_.end() ? known->second : since_.value_or(now);
        return std::max<Duration>(now - last, Duration::zero());
    }

private:
    /// The first batch or read since the election, or since a refused batch. A queue that is not in `until_`
    /// has been idle since then.
    std::optional<Instant> since_;
    /// By queue, until when a worker was last present. tidy() bounds it by the number of queues.
    std::map<std::string, Instant> until_;
};

} // namespace dsmsg::queues
