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

    /// Corrections of a frequency are smaller: crystals are off by 100 ppm. Two clocks that each follow so
    /// much of a slew still differ by less than the 500 ppm that nodes assume.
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
