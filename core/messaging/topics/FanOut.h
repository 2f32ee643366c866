// SPDX-License-Identifier: GPL-3.0-or-later
//
// How many queues have each filter. A message becomes a job in each of them, so its size says little about
// the work of applying it. The apply thread makes this table, and the other threads share it.
#pragma once

#include "core/messaging/topics/FilterTree.h"

namespace dsmsg::messaging {

/// The copies that one entry is to make. Applying them takes about as long as a sync.
inline constexpr std::uint64_t copiesPerEntry = 2048;
/// The limit for a request that must be stored in one entry, such as a graph.
inline constexpr std::uint64_t copiesPerRequestMax = 200'000;

class FanOut
{
public:
    /// Call it once for each filter.
    void add(const TopicFilter& filter, std::uint64_t queues) { queues_.insert(filter, queues); }

    /// The jobs that a message to `recipient` becomes in queues with filters, beyond the first.
    std::uint64_t copiesOf(std::string_view recipient) const
    {
        std::uint64_t jobs = 0;
        queues_.match(recipient, [&jobs](std::uint64_t queues) { jobs += queues; });
        return jobs > 0 ? jobs - 1 : 0;
    }

private:
    FilterTree<std::uint64_t> queues_;
};

} // namespace dsmsg::messaging
