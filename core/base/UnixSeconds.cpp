// SPDX-License-Identifier: MIT
#include "core/base/UnixSeconds.h"

#include <cmath>
#include <cstdio>

namespace dsmsg {

std::string whyNotSeconds(double sinceEpoch)
{
    constexpr double year = 365.2425 * 86400;
    constexpr double farthest = (10000 - 1970) * year; // a later time must be in milliseconds or finer
    if (!(sinceEpoch >= farthest))
        return {};
    const char* const unit = sinceEpoch < farthest * 1e3   ? "milliseconds"
                             : sinceEpoch < farthest * 1e6 ? "microseconds"
                                                           : "nanoseconds";
    char years[32];
    std::snprintf(years, sizeof years, "%.0f", std::floor(1970 + sinceEpoch / year));
    return "in the year " + std::string(years) + ": send seconds, not " + unit;
}

} // namespace dsmsg
