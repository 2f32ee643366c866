// SPDX-License-Identifier: MIT
//
// Timestamps that people and their programs write as a number: many languages count milliseconds since 1970,
// and taken for seconds they lie tens of thousands of years ahead.
#pragma once

#include <string>

namespace dsmsg {

/// Why this is no time in seconds since the epoch: "in the year 58932: send seconds, not milliseconds".
/// Empty if the number is plausible.
std::string whyNotSeconds(double sinceEpoch);

} // namespace dsmsg
