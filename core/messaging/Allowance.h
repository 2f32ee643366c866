// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much of a cluster-wide limit one token may use: at most its own limit, and of the last tenth only while
// it holds less than is still free. So a greedy token leaves room for others.
#pragma once

#include <algorithm>
#include <functional>

#include "core/messaging/Token.h"

namespace dsmsg::messaging {

/// The state of a shared limit.
struct Stock
{
    std::size_t used = 0;
    std::size_t max = 0;

    std::size_t free() const { return max - std::min(used, max); }
    bool isScarce() const { return free() <= max / 10; }
    /// Whether a token that already holds `held` is refused more.
    bool refuses(std::size_t held) const { return held > 0 && isScarce() && held >= free(); }
};

/// The error text for a token that has reached its limit of that name. `remedy`: what the client can do.
std::string overLimit(const std::string& token, std::string_view limit, std::uint32_t value,
                      std::string_view remedy);
/// The error text for a token that Stock::refuses().
std::string overShare(const std::string& token, std::string_view things, std::string_view remedy);

/// Resources, such as queues, that the cluster keeps under names that tokens may consume.
struct NamedThings
{
    std::string_view noun; ///< in the plural
    Stock stock;
    /// Counts the resources that the grant covers. It may stop at `enough`.
    std::function<std::size_t(const Grant& grant, std::size_t enough)> count;
    std::size_t pending = 0; ///< resources that the token is creating right now
    bool limited = true;     ///< TokenLimits::queues bounds them
};

/// Why the token may not create one more: OverLimit or LimitReached. None: it may.
std::optional<Error> beyondAllowance(const Token& token, const NamedThings& things);

/// NamedThings::count for a map that is ordered by name. `weight`: how many things an entry stands for.
std::size_t countCovered(const auto& byName, const Grant& grant, std::size_t enough, const auto& weight)
{
    std::size_t count = 0;
    auto entry = byName.lower_bound(std::string(grant.prefix()));
    for (; entry != byName.end() && count < enough && grant.covers(entry->first); ++entry)
        count += weight(entry->second);
    return count;
}

/// NamedThings::count for a map in which each entry counts once. `byName` outlives the result.
auto countingIn(const auto& byName)
{
    return [&byName](const Grant& grant, std::size_t enough) {
        return countCovered(byName, grant, enough, [](const auto&) { return std::size_t{1}; });
    };
}

} // namespace dsmsg::messaging
