// SPDX-License-Identifier: GPL-3.0-or-later
//
// Times and durations as clients write them: in seconds.
#pragma once

#include <optional>
#include <string_view>

#include "core/api/Names.h"
#include "core/base/Clock.h"
#include "core/base/Json.h"
#include "core/base/Result.h"

namespace dsmsg::api {

/// Converts seconds since the epoch to microseconds, rounded. The result is clamped to +-2^61 us, some 73 000
/// years: half of what 64 bits hold, so that adding an offset or a window to it cannot overflow.
UnixTime timeFromSeconds(double seconds);

/// A positive number of seconds, at most some 36 000 years; none: it is something else.
std::optional<Duration> durationFromSeconds(double seconds);
std::optional<Duration> readDuration(const JsonValue& value);

/// None: not a finite number.
std::optional<double> parseSeconds(std::string_view text);

/// Sets `time` when the query has a `name`.
std::optional<Refusal> readTime(const Query& query, std::string_view name, std::optional<UnixTime>& time);
/// As readTime(), for the end of a time range. A value beyond today's time in milliseconds means no end.
std::optional<Refusal> readEnd(const Query& query, std::string_view name, std::optional<UnixTime>& time);

} // namespace dsmsg::api
