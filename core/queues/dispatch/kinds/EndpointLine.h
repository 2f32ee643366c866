// SPDX-License-Identifier: GPL-3.0-or-later
//
// The endpoints that may have a job for a deliverer, now or later, by the time at which a take looks at them.
// An endpoint at rest is not in the line, and so costs a take nothing.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/base/Clock.h"

namespace dsmsg::queues {

class EndpointLine
{
public:
    /// The queue is due at `at`, unless it is due earlier already.
    void add(const std::string& queue, UnixTime at)
    {
        const auto [known, isNew] = times_.try_emplace(queue, at);
        if (!isNew && known->second <= at)
            return;
        byTime_.erase({std::exchange(known->second, at), queue});
        byTime_.emplace(at, queue);
    }
    UnixTime nextDue() const { return byTime_.empty() ? UnixTime::max() : byTime_.begin()->first; }
    /// Takes out the queue of nextDue(), which there must be.
    std::string pop()
    {
        std::string queue = std::move(byTime_.extract(byTime_.begin()).value().second);
        times_.erase(queue);
        return queue;
    }

private:
    std::map<std::string, UnixTime, std::less<>> times_; ///< when each queue is due
    std::set<std::pair<UnixTime, std::string>> byTime_;  ///< always the same pairs as `times_`
};

} // namespace dsmsg::queues
