// SPDX-License-Identifier: MIT
//
// A clock whose boot-time clock is not slewed. To correct an offset, chrony makes the kernel's clocks,
// including the boot-time clock, run up to 83 333 ppm fast or slow. Nodes estimate each other's clocks on the
// assumption that boot-time clocks differ by far less. So this clock follows the kernel's, including
// frequency corrections, only while that stays near the hardware's rate, and subtracts the excess. A slew
// then appears as a movement of the wall clock against the boot-time clock.
#pragma once

#include <atomic>
#include <functional>
#include <memory>

#include "core/base/Clock.h"

namespace dsmsg {

/// Any thread.
class SteadyClock final : public Clock
{
public:
    /// The kernel's clock that is slewed and the one that is not, at the same moment.
    struct Rates
    {
        std::chrono::nanoseconds slewed{};
        std::chrono::nanoseconds raw{};
    };

    /// The largest deviation from the hardware's rate that is followed. It covers crystals, which are off by
    /// 100 ppm, and keeps two slewed clocks within the 500 ppm of each other that nodes assume.
    static constexpr int followedPpm = 150;

    /// `base` outlives this. `read` reads the kernel's clocks; tests replace it.
    explicit SteadyClock(const Clock& base, std::function<Rates()> read = kernelRates);
    ~SteadyClock() override;

    Instant now() const override;
    UnixTime wall() const override { return base_.wall(); }

    static Rates kernelRates();

private:
    using Nanoseconds = std::chrono::nanoseconds;
    /// The last point at which the excluded slew was computed.
    struct Mark
    {
        Rates at;
        Nanoseconds leftOut{};
        Nanoseconds leftOutAt(const Rates& now) const;
    };

    const Clock& base_;
    const std::function<Rates()> read_;
    mutable std::atomic<std::shared_ptr<const Mark>> mark_;
};

} // namespace dsmsg
