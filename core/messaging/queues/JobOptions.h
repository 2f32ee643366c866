// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

/// What a message asks of the queues that hand it out. A setting that is unset is that of the queue.
struct JobOptions
{
    std::optional<std::uint32_t> attempts{};
    std::vector<Duration> backoff{};
    std::optional<Duration> maxTime{};

    bool operator==(const JobOptions&) const = default;
    static const Table table;
};

} // namespace dsmsg::messaging
