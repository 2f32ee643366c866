// SPDX-License-Identifier: GPL-3.0-or-later
//
// A cron expression on a calendar without time zones: `[second] minute hour day-of-month month weekday`, or a
// shorthand such as @daily. A field is a list of `*` (or `?`), values and ranges, each with an optional step.
// `L` is the last day of a month, `1#2` its second Monday and `5L` its last Friday. As in Vixie cron, a day
// must match both day fields if one of them begins with `*`, and either of them otherwise.
#pragma once

#include <bitset>
#include <chrono>
#include <string>
#include <string_view>

#include "core/base/Result.h"

namespace dsmsg {

class CronFields
{
public:
    /// Bit n is set if the value n matches. Among the days of the month, bit 0 is the last day.
    using Values = std::bitset<60>;

    /// Invalid: a field is wrong, or no date matches.
    static Result<CronFields> parse(std::string_view expression);

    /// The first match at or after `time`. One exists within 40 years.
    std::chrono::local_seconds firstFrom(std::chrono::local_seconds time) const;
    bool coversAllHours() const { return hours_.count() == 24; }

private:
    CronFields() = default;
    bool matchesDay(std::chrono::local_days day) const;
    bool matchesAnyDay() const;

    Values seconds_, minutes_, hours_, days_, months_, weekdays_;
    bool eitherDay_ = false;
};

/// A user's text for an error message: in quotes, short, and in printable ASCII.
std::string quotedCronText(std::string_view text);

} // namespace dsmsg
