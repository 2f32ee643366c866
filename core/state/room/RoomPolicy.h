// SPDX-License-Identifier: GPL-3.0-or-later
//
// The figures by which the room trims and refuses. README.md gives their reasons.
#pragma once

#include "core/messaging/room/RoomGate.h"
#include "core/state/room/RoomAccounts.h"

namespace dsmsg::messaging {

// In percent of the room.
inline constexpr std::uint64_t fullPercent = 90;    ///< trimming begins, and with needed bytes refusing
inline constexpr std::uint64_t trimmedPercent = 85; ///< trimming ends
inline constexpr std::uint64_t historyPercent = 10; ///< so much history always stays
inline constexpr std::uint64_t overrunPercent = 150; ///< with so many needed bytes, workers are refused, too
inline constexpr std::uint64_t sessionsPercent = 25; ///< the most that MQTT sessions take

inline std::uint64_t excessOf(std::uint64_t bytes, std::uint64_t limit)
{
    return bytes - std::min(bytes, limit);
}

inline std::uint64_t idBytesOf(const AppliedState& state)
{
    return state.tombstones() * bytesPerRemovedId;
}

struct AccountNeed
{
    const Account* account = nullptr;
    std::uint64_t bytes = 0; ///< that are known to be needed
    Holder::Kind holder = Holder::Kind::Nobody;
};

/// Decides whom the room refuses. `needs` has an item for every account. `used` includes
/// `idBytes`, and rows that are in no account. Null: nobody.
std::shared_ptr<RoomGate> gateFor(const Room& room, std::uint64_t used, std::uint64_t idBytes,
                                  std::span<const AccountNeed> needs);

} // namespace dsmsg::messaging
