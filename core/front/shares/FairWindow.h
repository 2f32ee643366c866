// SPDX-License-Identifier: GPL-3.0-or-later
//
// The work that may be in flight while several parties compete for a node.
#pragma once

#include <optional>

#include "core/front/shares/WindowEstimate.h"

namespace dsmsg::front {

class FairWindow
{
public:
    using Time = WindowEstimate::Time;

    /// `least`: the smallest window for all parties together, when each has more to send.
    explicit FairWindow(std::size_t least)
        : estimate_(least)
    {
    }

    /// See WindowEstimate.
    void answered(std::size_t cost, Time since, Time now, bool crowded)
    {
        estimate_.answered(cost, since, now, crowded);
    }

    /// The work that each of `parties` may have in flight; none: there is only one party, and no limit.
    /// Unless `allWait`, the share is halved, so that a party that sends little is served soon.
    std::optional<std::size_t> share(std::size_t parties, bool allWait, Time now)
    {
        if (parties > 1)
            alone_ = now + companyLasts;
        if (now >= alone_)
            return std::nullopt;
        const std::size_t shared = allWait && parties > 1 ? estimate_.holds() : estimate_.holds() / 2;
        return shared / std::clamp<std::size_t>(parties, 2, shared);
    }

private:
    /// A client that waits for each answer before it sends again has nothing in flight for a moment.
    static constexpr std::chrono::seconds companyLasts{1};

    WindowEstimate estimate_;
    Time alone_{}; ///< from this time on only one party is active; may be in the future
};

} // namespace dsmsg::front
