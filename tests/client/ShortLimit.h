// SPDX-License-Identifier: GPL-3.0-or-later
//
// A time limit that a test needs to expire, but only after something else has happened. No fixed value suits
// every machine, so the test is repeated with twice the limit when the limit has expired too early:
//
//     for (ShortLimit limit(700); limit.nextRun();) {
//         ... a run with limit.value() ...
//         if (limit.growsIf(it has expired too early))
//             continue;
//         ... the assertions ...
//     }
#pragma once

#include <chrono>
#include <utility>

#include "tests/support/Timeout.h"

namespace dsmsg::test {

class ShortLimit
{
public:
    explicit ShortLimit(int firstMs)
        : ms_(firstMs)
    {
    }

    std::chrono::milliseconds value() const { return std::chrono::milliseconds(ms_); }
    /// True for the first run, and after the limit has grown.
    bool nextRun() { return std::exchange(runs_, false); }
    /// Also false when the limit is near the default timeout of tests: that run is the last one, and counts.
    bool growsIf(bool tooShort)
    {
        runs_ = tooShort && 4 * ms_ <= patienceMs;
        if (runs_)
            ms_ *= 2;
        return runs_;
    }

private:
    int ms_;
    bool runs_ = true;
};

} // namespace dsmsg::test
