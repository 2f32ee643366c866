// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Arrival.h"

#include <algorithm>
#include <array>

namespace dsmsg::net {

bool isForwardingHeader(std::string_view name)
{
    // These cover Forwarded, X-Forwarded-For, X-Real-IP, CF-Connecting-IP, True-Client-IP and their variants.
    if (name.contains("forwarded") || name.ends_with("-ip") || name.ends_with("clientip"))
        return true;
    static constexpr auto prefixes = std::to_array<std::string_view>(
        {"cf-", "cloudfront-", "ngrok-", "tailscale-", "x-envoy-", "x-original-"});
    return name == "via" || name == "cdn-loop" ||
           std::ranges::any_of(prefixes,
                               [name](std::string_view prefix) { return name.starts_with(prefix); });
}

} // namespace dsmsg::net
