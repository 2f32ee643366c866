// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

/// What a message asks of the queues that hand it out. A setting that is unset is that of the queue.
struct JobOptions
{
    std::string unique{}; ///< a name that only one open job of its recipient and its id space has
    bool replace = false; ///< cancels the waiting job of the same `unique`, instead of being its duplicate
    std::optional<std::uint32_t> attempts{};
    std::vector<Duration> backoff{};
    std::optional<Duration> maxTime{};

    /// Whether an open job of its name keeps the message from being stored.
    bool yields() const { return !unique.empty() && !replace; }
    bool operator==(const JobOptions&) const = default;
    static const Table table;
};

} // namespace dsmsg::messaging
