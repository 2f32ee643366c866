// SPDX-License-Identifier: GPL-3.0-or-later
//
// Refuses the commands after which the cluster would stop. A change of members that costs the majority cannot
// be undone, because undoing it takes a majority.
//
// Adding, promoting and replacing need no check here. The leader makes a node a voter only while it is heard,
// has caught up and has room (raft/Membership.cpp), so the voters that work remain a majority.
#pragma once

#include "core/replica/Redundancy.h"

namespace dsmsg::replica {

/// What a leader knows when it gets a command.
struct MemberGuard
{
    raft::Status status;
    bool hasRoom = true;    ///< on its own disk
    bool syncs = false;     ///< acknowledgements await a quorum, so the setting of the quorum counts
    std::size_t quorum = 0; ///< its own setting
    Duration silenceMax{};
    /// The time since the command came. A voter that has not answered since may have died just before it.
    std::optional<Duration> waited{};

    /// Why the members must not change to `target`. Refused: the cluster would stop. Busy: that depends on a
    /// voter which may answer in a moment.
    std::optional<Error> objectionTo(const raft::Configuration& target) const;
    /// Refuses a transfer of leadership if the cluster would store no messages under `successor`.
    std::optional<Error> objectionToLeader(const raft::Member& successor) const;
};

} // namespace dsmsg::replica
