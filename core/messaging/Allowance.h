// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much of a limit one token may use: at most its own limit, and of the last tenth of a shared one only
// while it holds less than is still free. So a greedy token leaves room for others.
#pragma once

#include <algorithm>

#include "core/messaging/owners/Owner.h"
#include <utility>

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

/// What is left of a token's rate. It holds the credit of one second.
struct RateCredit
{
    double balance = 0; ///< negative after a large batch
    Instant refilled{}; ///< 0: the next refill() fills it up

    void refill(double rate, Instant now)
    {
        const Instant last = std::exchange(refilled, now);
        balance = last == Instant() ? rate : std::min(rate, balance + rate * toSeconds(now - last));
    }
};

/// The most things of each Possession that a cluster has. Endpoints count as queues.
using SharedLimits = std::array<std::size_t, possessionCount>;
/// They must be equal on every node, so they are not options.
const SharedLimits& usualSharedLimits();

/// The error text for a token that has reached its limit of that name. `remedy`: what the client can do.
std::string overLimit(const std::string& token, std::string_view limit, std::uint32_t value,
                      std::string_view remedy);
/// The error text for a token that Stock::refuses().
std::string overShare(const std::string& token, std::string_view things, std::string_view remedy);

/// Why a token that owns `held` things of a kind may not make one more: OverLimit or LimitReached. None: it
/// may.
std::optional<Error> beyondAllowance(const Token& token, Possession kind, Stock stock, std::size_t held);

} // namespace dsmsg::messaging
