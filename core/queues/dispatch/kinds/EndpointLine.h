// SPDX-License-Identifier: GPL-3.0-or-later
//
// The endpoints that may have a job for a deliverer, in the order of their batches, and those that may have
// one later. An endpoint at rest is in neither, and so costs a take nothing.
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
    /// The queue has its batch at `at`, unless it has an earlier one.
    void add(const std::string& queue, UnixTime at)
    {
        const auto [known, isNew] = times_.try_emplace(queue, at);
        if (!isNew && known->second <= at)
            return;
        turns_.erase({std::exchange(known->second, at), queue});
        turns_.emplace(at, queue);
    }
    UnixTime nextTurn() const { return turns_.empty() ? UnixTime::max() : turns_.begin()->first; }
    /// Takes out the queue of nextTurn(), which there must be.
    std::string pop()
    {
        std::string queue = std::move(turns_.extract(turns_.begin()).value().second);
        times_.erase(queue);
        return queue;
    }

private:
    std::map<std::string, UnixTime, std::less<>> times_;
    std::set<std::pair<UnixTime, std::string>> turns_;
};

} // namespace dsmsg::queues
