// SPDX-License-Identifier: GPL-3.0-or-later
//
// The totals of the cluster's work, or one node's part of them (WorkCounter.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/queues/state/JobTallies.h"

namespace dsmsg::node {

struct WorkCounts
{
    // Each queue and name costs Prometheus several series. The queues with the most jobs come first.
    static constexpr std::size_t queuesMax = 1000;
    static constexpr std::size_t timedQueuesMax = 200;
    static constexpr std::size_t namesMax = 1000;

    struct Queue
    {
        std::optional<std::uint64_t> sent{}; ///< none: the node is still reading a backlog
        queues::JobTotals totals{};
        std::optional<queues::Tally> times{}; ///< none: the queue is not among the timed ones
        std::map<std::string, queues::Tally> names{};
        bool hasAllNames = true;
    };
    struct Bridge
    {
        std::uint64_t moved = 0;
        std::uint64_t failures = 0;
    };

    std::map<std::string, Queue> queues{};
    bool hasAllQueues = true;
    std::map<std::string, Bridge> bridges{};
    std::uint64_t expiredSessions = 0;
    std::uint64_t lateMessages = 0;
    std::uint64_t reorderedMessages = 0;
};

} // namespace dsmsg::node
