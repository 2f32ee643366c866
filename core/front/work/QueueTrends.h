// SPDX-License-Identifier: GPL-3.0-or-later
//
// Detects from successive samples of a queue that its backlog grows, or that its jobs fail. Reads no clock.
#pragma once

#include <deque>
#include <map>
#include <span>

#include "core/queues/QueueQueries.h"

namespace dsmsg::front {

struct QueueTrend
{
    std::uint64_t growth = 0;   ///< jobs a minute; 0: the backlog does not grow steadily
    std::uint64_t failures = 0; ///< failed attempts that no success has made up for
};

class QueueTrends
{
public:
    /// Returns the trend of each queue, and forgets all other queues.
    std::vector<QueueTrend> note(std::span<const queues::QueueSummary> queues, Instant now);

private:
    struct Depth
    {
        Instant at;
        std::uint64_t waiting = 0;
    };
    struct Past
    {
        std::deque<Depth> depths{};
        queues::JobTotals totals{};
        std::uint64_t failures = 0;
    };

    static std::uint64_t growthOf(std::deque<Depth>& depths, const queues::QueueSummary& queue, Instant now);

    std::map<std::string, Past> queues_;
};

} // namespace dsmsg::front
