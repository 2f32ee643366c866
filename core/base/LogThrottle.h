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
    /// The most conditions that are remembered; the least recently met one is evicted.
    static constexpr std::size_t conditionsMax = 64;

    /// Notes that the condition `what` holds. True: the caller should log it.
    bool met(const std::string& what, Instant now);
    /// Notes that `what` does not hold. True once, when it has been over for a moment: log the recovery.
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
