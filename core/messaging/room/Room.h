// SPDX-License-Identifier: GPL-3.0-or-later
//
// The room: the one budget of a cluster, in bytes. state/room/README.md says what happens when it fills.
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

/// What a message costs beside its contentBytes(): its times, and its entries in the indexes.
inline constexpr std::uint64_t bytesPerMessage = 110;
/// What a topic costs beyond that, in the index of topics.
inline constexpr std::uint64_t bytesPerTopic = 50;
/// What the id of a removed message costs: its tombstone, and its entry in the index.
inline constexpr std::uint64_t bytesPerRemovedId = 90;
/// The smallest room that a client or the option may set.
inline constexpr std::uint64_t roomBytesMin = std::uint64_t{1} << 20;
/// The key of the StatePart with the room. The part stays when the room is taken away.
inline constexpr std::string_view roomPartKey = "#room";

struct Room
{
    std::uint64_t bytes = 0; ///< 0: the cluster has no room

    bool isSet() const { return bytes != 0; }
    std::uint64_t percent(std::uint64_t share) const { return bytes / 100 * share; }
    bool operator==(const Room&) const = default;
    static const Table table;
};

} // namespace dsmsg::messaging
