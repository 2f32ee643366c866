// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the history that a full room removes, and decides whom it refuses (README.md). Runs on the leader,
// like RetentionScan. Every call does a bounded amount of reading.
#pragma once

#include "core/state/retention/Holders.h"
#include "core/state/retention/RetentionScan.h"
#include "core/state/room/RoomPolicy.h"

namespace dsmsg::messaging {

struct RoomSearch;

/// The holders that the room respects at `now`.
inline Respect respectOfRoom(UnixTime now)
{
    return {.dueAfter = now, .readers = true, .room = true};
}

/// All that takes the room.
std::uint64_t usedOfRoom(const StateMachine& machine);

class RoomScan
{
public:
    /// The arguments outlive this.
    RoomScan(const StateMachine& machine, MessageReader& reader)
        : machine_(machine)
        , reader_(reader)
    {
    }

    /// As RetentionScan::find(), for a cluster with a room.
    Result<RetentionScan::Found> find(Holders& holders, UnixTime now, RemovalQuota quota);
    /// As of the last find(). Null: nobody is refused.
    const std::shared_ptr<const RoomGate>& gate() const { return gate_; }
    /// Whether the next find() must not wait: the room has changed, or it is full and has grown much.
    bool isUrgent() const;

private:
    /// Visits the accounts, the largest first, and corrects their `needs`. True: more is left to take.
    Result<bool> trim(RoomSearch& search, std::span<AccountNeed> needs);

    const StateMachine& machine_;
    MessageReader& reader_;
    std::shared_ptr<const RoomGate> gate_;
    Room searched_;               ///< at the last find()
    bool isTrimming_ = false;     ///< the room has passed fullPercent, and is not down to trimmedPercent yet
    std::uint64_t searches_ = 0;  ///< decides whose turn it is among many pinned accounts
    std::uint64_t usedAfter_ = 0; ///< usedOfRoom() after the removal that the last find() has drafted
};

} // namespace dsmsg::messaging
