// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the versions of commands before release 1.0's have changed. Old entries of the log must keep their
// effect and their hash, so these numbers are frozen.
#pragma once

#include <cstdint>
#include <string_view>

namespace dsmsg::messaging {

inline constexpr std::uint64_t firstCommandVersion = 3;
/// The hash of the state covers the checksum of a command instead of all its bytes.
inline constexpr std::uint64_t summedVersion = 8;
/// From the first removal on, tombstones have the Marks of their messages.
inline constexpr std::uint64_t markingVersion = 9;
/// An Order moves its queue from LegacyQueues into the database.
inline constexpr std::uint64_t jobsVersion = 12;
/// A command ends with the leader's time.
inline constexpr std::uint64_t stampedVersion = 14;
/// The state indexes topics, and the queue of a shared subscription ends with its last member.
inline constexpr std::uint64_t topicsVersion = 17;

/// Whether release 1.0 knows the command's version. After a later version, no node can go back to 1.0.
bool allowsDowngrade(std::string_view command);

} // namespace dsmsg::messaging
