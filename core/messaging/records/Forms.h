// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ranges that the fields of records share.
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging::forms {

inline constexpr std::uint64_t leaseLeast = 100'000;
inline constexpr std::uint64_t leaseMost = std::uint64_t{366} * 24 * 3600 * 1'000'000;
/// The longest duration that a client may give, in microseconds: half of what a record can store.
inline constexpr std::uint64_t durationMost = std::uint64_t{1} << 59;
inline constexpr std::size_t pausesMax = 32;

// clang-format off
inline constexpr Form plain{};
inline constexpr Form binary{.isBinary = true};
inline constexpr Form name{};
inline constexpr Form number{0, UINT64_MAX, "a whole number"};
inline constexpr Form countLimit{0, UINT32_MAX, "a whole number up to 4294967295, or 0 for no limit"};
inline constexpr Form positiveLimit{.least = 1, .most = UINT64_MAX, .expected = "a positive whole number; leave it out for no limit", .isNullIfUnset = true};
inline constexpr Form lease{leaseLeast, leaseMost, "a number of seconds, from 0.1 to a year"};
inline constexpr Form leaseLimit{leaseLeast, leaseMost, "a number of seconds, from 0.1 to a year, or 0 for no limit", true};
inline constexpr Form pauses{leaseLeast, leaseMost, "an array of at most 32 numbers of seconds, each 0 or from 0.1 to a year, such as [1, 10, 60]", true};
inline constexpr Form seconds{0, durationMost, "a number of seconds, from 0 to 5e11"};
inline constexpr Form positiveSeconds{1, durationMost, "a positive number of seconds, at most 5e11"};
inline constexpr Form secondsOrZero{0, durationMost, "0 or a positive number of seconds, at most 5e11"};
// clang-format on

constexpr Form text(std::uint64_t bytesMax)
{
    return {.most = bytesMax};
}

constexpr Form orNull(Form form)
{
    form.isNullIfUnset = true;
    return form;
}

constexpr Form oneOf(std::string_view choices, Form form = {})
{
    form.choices = choices;
    return form;
}

} // namespace dsmsg::messaging::forms
