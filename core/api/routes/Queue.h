// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the routes of queues have in common.
#pragma once

#include <algorithm>
#include <charconv>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/api/Caller.h"
#include "core/api/json/Seconds.h"
#include "core/messaging/records/Forms.h"

namespace dsmsg::api {

/// The text of a lease is opaque: only these two functions know its form.
inline std::string leaseText(const queues::Lease& lease)
{
    std::string text = std::to_string(lease.seq.value) + "." + std::to_string(lease.number);
    if (!lease.endpoint.empty())
        text.append("@").append(lease.endpoint);
    return text;
}

inline std::optional<queues::Lease> leaseIn(std::string_view text)
{
    queues::Lease lease;
    const char* const end = text.data() + text.size();
    const auto seq = std::from_chars(text.data(), end, lease.seq.value);
    if (seq.ec != std::errc() || seq.ptr == end || *seq.ptr != '.')
        return std::nullopt;
    const auto number = std::from_chars(seq.ptr + 1, end, lease.number);
    if (number.ptr != end && *number.ptr == '@' && text.size() <= messaging::filterBytesMax)
        lease.endpoint.assign(number.ptr + 1, end);
    return number.ec == std::errc() && (number.ptr == end || !lease.endpoint.empty()) ? std::optional(lease)
                                                                                      : std::nullopt;
}

inline constexpr const char* leaseRefusal = "lease must be a number of seconds, from 0.1 to a year";
inline std::optional<Duration> readLease(const JsonValue& value)
{
    const auto time = readDuration(value);
    const bool sound = time && *time >= Duration(messaging::forms::leaseLeast) &&
                       *time <= Duration(messaging::forms::leaseMost);
    return sound ? time : std::nullopt;
}

/// Reads how long a request may wait at the leader. `seconds`: none if the client's value is no number.
inline std::optional<Refusal> readLeaderWait(std::optional<double> seconds, const HttpLimits& limits,
                                             Milliseconds& wait)
{
    if (!seconds || *seconds < 0)
        return Refusal{400, "wait must be a number of seconds, 0 or more"};
    const std::chrono::duration<double> most = limits.waitMax;
    wait = Milliseconds(static_cast<std::int64_t>(std::min(*seconds, most.count()) * 1000));
    return std::nullopt;
}

/// Reads the parameter `limit`, if the query has it.
inline std::optional<Refusal> readLimit(const Query& query, const HttpLimits& limits, std::size_t& limit)
{
    const auto text = query.find("limit");
    const auto asked = text ? decodeCounter(*text) : std::optional<std::uint64_t>(limit);
    if (!asked || *asked == 0 || (text && *asked > limits.pageMax))
        return Refusal{400, "limit must be a whole number from 1 to " + std::to_string(limits.pageMax)};
    limit = *asked;
    return std::nullopt;
}

/// Reads the parameters `name` and `ref`.
std::optional<Refusal> readLabels(const Query& query, queues::JobLabels& labels);
/// Refuses to select jobs of which the queue keeps no list.
std::optional<Refusal> unlessListed(messaging::JobStatus status, const queues::JobLabels& labels);

/// Reads how a list of queues or of endpoints is searched, sorted and paged.
std::optional<Refusal> readListing(const Request& request, const HttpLimits& limits,
                                   queues::ShowQueues& asked);

/// The value of an enumeration whose name `text` is. `names` are in the order of its values.
template <class Enum>
std::optional<Enum> named(std::span<const std::string_view> names, std::string_view text)
{
    const auto found = std::ranges::find(names, text);
    return found != names.end() ? std::optional(static_cast<Enum>(found - names.begin())) : std::nullopt;
}

} // namespace dsmsg::api
