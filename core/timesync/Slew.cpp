// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/timesync/Slew.h"

#include <algorithm>

namespace dsmsg::timesync {

namespace {

/// The highest slew rate that a kernel allows; chrony's 83 333 ppm is within it.
constexpr double rateMax = 0.1;
/// A slew has ended when the clock has not moved for this long, which covers two samples.
constexpr Duration over = std::chrono::milliseconds(2500);
/// How long a movement of the clock is remembered. Older ones affect no timestamp (correctionAgeMax).
constexpr Duration forgotten = std::chrono::seconds(60);

} // namespace

void Slew::look(Duration moved, Instant at)
{
    const bool quiet = movedAt_ == Instant::min() || at - movedAt_ > over;
    if (moved == Duration::zero()) {
        rate_ = quiet ? 0 : rate_;
        inARow_ = quiet ? 0 : inARow_;
    } else {
        const double elapsed = static_cast<double>(std::max(at - lookedAt_, Duration(1)).count());
        rate_ = std::min(static_cast<double>(std::chrono::abs(moved).count()) / elapsed, rateMax);
        inARow_ = quiet ? 1 : inARow_ + 1;
        moved_ = movedWithin(forgotten, at) + std::chrono::abs(moved);
        movedAt_ = at;
    }
    lookedAt_ = at;
}

Duration Slew::allowance(Instant now) const
{
    return rate_ > 0
               ? Duration(static_cast<Duration::rep>(static_cast<double>((now - movedAt_).count()) * rate_) +
                          1)
               : Duration::zero();
}

Duration Slew::movedWithin(Duration age, Instant now) const
{
    if (movedAt_ == Instant::min() || now - movedAt_ > age)
        return Duration::zero();
    return std::min(moved_, Duration(static_cast<Duration::rep>(static_cast<double>(age.count()) * rateMax)));
}

} // namespace dsmsg::timesync
