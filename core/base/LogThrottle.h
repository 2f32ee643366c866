// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps conditions that last from flooding the log. A condition that recurs at every retry, message or
// connection is logged when it begins, every ten minutes while it lasts, and once when it is over.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "core/base/Clock.h"

namespace dsmsg {

class LogThrottle
{
public:
    static constexpr Duration sayAgainAfter = std::chrono::minutes(10);
    /// A condition that was not met for this long is over. One that comes and goes faster counts as lasting.
    static constexpr Duration calm = std::chrono::seconds(1);
    /// Conditions remembered at once; the one that was met longest ago makes room.
    static constexpr std::size_t conditionsMax = 64;

    /// `what` is the case, still or once more. True when that is worth a line.
    bool met(const std::string& what, Instant now);
    /// `what` is not the case now. True once, when it was and has been over for a moment: log that, too.
    bool over(const std::string& what, Instant now);

private:
    struct Condition
    {
        Instant said;
        Instant lastMet;
    };
    std::map<std::string, Condition> conditions_;
};

} // namespace dsmsg
