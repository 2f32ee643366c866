// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the routes of queues have in common.
#pragma once

#include <charconv>
#include <optional>
#include <string>
#include <string_view>

#include "core/api/Caller.h"
#include "core/api/json/Seconds.h"

namespace dsmsg::api {

/// The text of a lease is opaque: only these two functions know its form.
inline std::string leaseText(const replica::Lease& lease)
{
    return std::to_string(lease.seq.value) + "." + std::to_string(lease.number);
}

inline std::optional<replica::Lease> leaseIn(std::string_view text)
{
    replica::Lease lease;
    const char* const end = text.data() + text.size();
    const auto seq = std::from_chars(text.data(), end, lease.seq.value);
    if (seq.ec != std::errc() || seq.ptr == end || *seq.ptr != '.')
        return std::nullopt;
    const auto number = std::from_chars(seq.ptr + 1, end, lease.number);
    return number.ec == std::errc() && number.ptr == end ? std::optional(lease) : std::nullopt;
}

inline constexpr const char* leaseRefusal = "lease must be a number of seconds, from 0.1 to a year";
inline std::optional<Duration> readLease(const JsonValue& value)
{
    const auto time = readDuration(value);
    const bool sound =
        time && *time >= std::chrono::milliseconds(100) && *time <= std::chrono::hours(24 * 366);
    return sound ? time : std::nullopt;
}

/// Adds the messages that the leader has not scanned yet, as far as this node has counted them.
inline replica::QueueReport withAllReady(replica::QueueReport report, front::InboxLags& lags)
{
    const auto share =
        static_cast<std::uint32_t>(front::InboxLags::countedAtOnce / (report.queues.size() + 1) + 1);
    for (replica::QueueSummary& queue : report.queues) {
        const auto more = lags.queued(queue.queue, queue.seen, share);
        queue.ready += more ? more->messages : 0;
    }
    return report;
}

} // namespace dsmsg::api
