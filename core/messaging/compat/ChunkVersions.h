// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the versions of snapshot pieces up to release 1.1's have added. Backups hold all of them, so these
// numbers are frozen.
#pragma once

#include <cstdint>

namespace dsmsg::messaging {

inline constexpr std::uint64_t tokenChunkVersion = 4;
inline constexpr std::uint64_t partChunkVersion = 5;
/// The fields of version 5, from a store that marks its tombstones.
inline constexpr std::uint64_t markedChunkVersion = 6;
inline constexpr std::uint64_t leafChunkVersion = 7;
/// Adds the fields of a state that forgets the ids of removed messages.
inline constexpr std::uint64_t forgettingChunkVersion = 9;
/// The fields of version 9, also from a state that forgets no ids.
inline constexpr std::uint64_t hookChunkVersion = 10;
/// The fields of version 9, from a state that indexes topics.
inline constexpr std::uint64_t topicsChunkVersion = 11;
/// Adds whether the state indexes topics. Records may be maps of tags, and any piece may name removals.
inline constexpr std::uint64_t taggedChunkVersion = 12;

} // namespace dsmsg::messaging
