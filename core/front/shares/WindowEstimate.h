// SPDX-License-Identifier: GPL-3.0-or-later
//
// Estimates how much work must be in flight to keep a cluster busy: its rate, times the latency without
// queueing. More than that only waits. Nodes that are far apart need much more than nodes in one room.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace dsmsg::front {

class WindowEstimate
{
public:
    using Time = std::chrono::steady_clock::time_point;

    explicit WindowEstimate(std::size_t least)
        : least_(least)
        , holds_(least)
    {
    }

    /// A request of that `cost`, made at `since`, is answered. `crowded`: other requests wait for admission.
    void answered(std::size_t cost, Time since, Time now, bool crowded)
    {
        if (now - begun_ >= window)
            measure(now);
        answered_ += cost;
        crowded_ = crowded_ || crowded;
        quickest_ = std::min<Seconds>(quickest_, now - since);
    }
    std::size_t holds() const { return holds_; }

private:
    using Seconds = std::chrono::duration<double>;

    void measure(Time now)
    {
        // Under load, queueing inflates the latency, so the estimate may rise only slowly. It must rise,
        // because the path may have become slower.
        way_ = crowded_ ? std::min(way_ * forgetting, quickest_) : quickest_;
        // The estimate is doubled, or it would never discover spare capacity.
        const double rate = static_cast<double>(answered_) / Seconds(now - begun_).count();
        holds_ = std::max(least_, static_cast<std::size_t>(2 * rate * way_.count()));
        begun_ = now;
        answered_ = 0;
        crowded_ = false;
        quickest_ = never;
    }

    static constexpr std::chrono::milliseconds window{250};
    static constexpr double forgetting = 1.001; ///< doubles in three minutes
    static constexpr Seconds never = std::chrono::hours(1);

    const std::size_t least_;
    std::size_t holds_;
    // The measurements of the current window.
    Time begun_{};
    std::size_t answered_ = 0; ///< the total cost of the answered requests
    bool crowded_ = false;
    Seconds quickest_ = never;
    Seconds way_ = never; ///< the latency without queueing
};

} // namespace dsmsg::front
