// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/Seconds.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/api/Failures.h"
#include "core/front/Drafts.h"

namespace dsmsg::api {

UnixTime timeFromSeconds(double seconds)
{
    using messaging::timeMax;
    constexpr double boundSeconds = static_cast<double>(timeMax) / 1e6;
    if (std::abs(seconds) >= boundSeconds)
        return UnixTime(Duration(seconds < 0 ? -timeMax : timeMax));
    // Whole seconds as an integer: a product of doubles would spoil the digits of large ones.
    const double whole = std::trunc(seconds);
    const std::int64_t micros =
        static_cast<std::int64_t>(whole) * 1'000'000 + std::llround((seconds - whole) * 1e6);
    return UnixTime(Duration(micros));
}

std::optional<Duration> durationFromSeconds(double seconds)
{
    // Half of what messaging::Message allows (Command.cpp), so that the longest is not on its very edge.
    constexpr Duration most{std::int64_t(1) << 59};
    if (!(seconds > 0))
        return std::nullopt;
    const Duration duration = timeFromSeconds(seconds).time_since_epoch();
    return duration > most ? std::nullopt : std::optional(std::max(duration, Duration(1)));
}

std::optional<Duration> readDuration(const JsonValue& value)
{
    const auto seconds = decodeDouble(value.raw);
    return seconds ? durationFromSeconds(*seconds) : std::nullopt;
}

std::optional<double> parseSeconds(std::string_view text)
{
    double seconds = 0;
    const char* end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, seconds);
    const bool number = parsed.ec == std::errc() && parsed.ptr == end && std::isfinite(seconds);
    return number ? std::optional(seconds) : std::nullopt;
}

namespace {

std::optional<Refusal> unitRefusal(std::string_view name, UnixTime time)
{
    const auto failure = front::checkUnit(name, time);
    return failure ? std::optional(refusalOf(*failure)) : std::nullopt;
}

std::optional<Refusal> readSeconds(const Query& query, std::string_view name, std::optional<double>& seconds)
{
    const auto text = query.find(name);
    if (text)
        seconds = parseSeconds(*text);
    if (text && !seconds)
        return Refusal{400, std::string(name) + " must be a number of seconds since the Unix epoch"};
    return std::nullopt;
}

} // namespace

std::optional<Refusal> readTime(const Query& query, std::string_view name, std::optional<UnixTime>& time)
{
    std::optional<double> seconds;
    if (auto refusal = readSeconds(query, name, seconds); refusal || !seconds)
        return refusal;
    time = timeFromSeconds(*seconds);
    return unitRefusal(name, *time);
}

std::optional<Refusal> readEnd(const Query& query, std::string_view name, std::optional<UnixTime>& time)
{
    constexpr double noEnd = 1e13;
    std::optional<double> seconds;
    if (auto refusal = readSeconds(query, name, seconds); refusal || !seconds)
        return refusal;
    time = timeFromSeconds(*seconds);
    return *seconds > noEnd ? std::nullopt : unitRefusal(name, *time);
}

} // namespace dsmsg::api
