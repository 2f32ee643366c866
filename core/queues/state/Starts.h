// SPDX-License-Identifier: GPL-3.0-or-later
//
// The recent leases that count for a rate. They are stored, so a rate holds through an election.
#pragma once

#include <string>
#include <vector>

#include "core/base/Clock.h"

namespace dsmsg::queues {

/// Leases that began at about the same time, the last of them at `at`.
struct Starts
{
    UnixTime at;
    std::uint64_t count = 0;
};

/// Records the start of a lease. Starts within a 32nd of the period share one item, with the time of the
/// last. So the rate is never exceeded, and at most a 32nd of it is lost.
void noteStart(std::vector<Starts>& starts, Duration period, UnixTime at);
/// The leases that began in the period before `now`. Lowers `wake` to when they become fewer.
std::uint64_t startedWithin(const std::vector<Starts>& starts, Duration period, UnixTime now, UnixTime& wake);

/// The form of messaging::Group::starts.
std::string packed(const std::vector<Starts>& starts);
std::vector<Starts> startsIn(std::string_view packed);

} // namespace dsmsg::queues
