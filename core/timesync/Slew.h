// SPDX-License-Identifier: GPL-3.0-or-later
//
// Estimates how fast a wall clock is being slewed against its boot-time clock (base/SteadyClock.h), from its
// movement between two samples. A slew lasts for a while, so the rate also bounds how far the clock may have
// moved since the last sample.
#pragma once

#include "core/base/Clock.h"

namespace dsmsg::timesync {

class Slew
{
public:
    /// A slew is slower than 10 %, so it moves a clock by less than this in the second between two samples. A
    /// larger movement is a step.
    static constexpr Duration stepMax = std::chrono::milliseconds(100);

    static bool isSlewed(Duration moved) { return std::chrono::abs(moved) <= stepMax; }

    /// Records a sample at `at`. `moved` is the clock's movement since the previous sample, and may be zero.
    void look(Duration moved, Instant at);
    /// How far the clock may have moved since its last observed movement.
    Duration allowance(Instant now) const;
    /// An upper bound on the clock's movement within the last `age` before `now`.
    Duration movedWithin(Duration age, Instant now) const;
    /// Whether the clock has moved in at least three samples without a long pause.
    bool goesOn() const { return inARow_ >= 3; }
    double partsPerMillion() const { return rate_ * 1e6; }

private:
    double rate_ = 0; ///< not negative; 0: the clock is not being slewed
    int inARow_ = 0;
    Duration moved_{}; ///< the total movement since the last long pause
    Instant movedAt_ = Instant::min();
    Instant lookedAt_;
};

} // namespace dsmsg::timesync
