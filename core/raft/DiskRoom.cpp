// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is written when disks are full. Messages are accepted while a majority is above its reserve. Below it,
// down to a last reserve, only entries for recovery are accepted: those that free space (removals), and tiny
// ones that removals need (rules, cursors, the watermark, members). The last reserve is for what a cluster
// needs to have a leader that serves reads: votes, and the empty entry that begins a term.
//
// A backlog shrinks only if workers can store their results and the messages that their jobs send. These are
// accepted while a majority is in the upper part of its reserve, so that removals still fit afterwards.
//
// A log has no gaps. A follower below its reserve gets a removal only with all that is before it, so it is
// sent entries when nothing commits without it, or up to the last entry that frees space, and else waits.
#include "core/raft/Core.h"

#include <algorithm>

namespace dsmsg::raft {

void Raft::Impl::on(const DiskSpace& told)
{
    space = told;
    yieldToRoom();
}

bool Raft::Impl::mayWrite(Cost cost) const
{
    if (cost == Cost::Nothing || cost == Cost::Frees)
        return space.takes(cost);
    // If no disk is full, space is not the problem: messages wait for the voters that are away.
    const bool someAreFull =
        std::ranges::any_of(progress, [](const auto& peer) { return peer.second.noSpace; });
    return space.takes(cost) && (!someAreFull || majorityHasRoom(cost));
}

/// Whether a majority of the voters has space for that cost. A voter that is away counts as having none.
bool Raft::Impl::majorityHasRoom(Cost cost) const
{
    const auto hasRoom = [this, cost](ServerId server) {
        if (server == identity.server)
            return int{space.takes(cost)};
        const auto peer = progress.find(server);
        return int{peer != progress.end() &&
                   (!peer->second.noSpace || (cost == Cost::Drains && peer->second.drains)) &&
                   now - peer->second.lastContact() < settings.electionTimeoutMax};
    };
    return reachedByQuorum<int>(config(), hasRoom) > 0;
}

/// On the leader: whether this follower gets the entry `next` now.
bool Raft::Impl::mayFill(const Progress& peer) const
{
    return !peer.noSpace || peer.next() <= lastThatFrees || !majorityHasRoom(Cost::Grows);
}

/// On a follower: whether its disk takes these entries.
bool Raft::Impl::hasRoomFor(const std::vector<EntryPtr>& entries) const
{
    return space.sufficient || space.scarce ||
           std::ranges::all_of(entries, [](const EntryPtr& entry) { return entry->kind == EntryKind::NoOp; });
}

/// A leader with a full disk takes no messages, so it hands over to an up-to-date voter that has room. Full
/// disks do not pass leadership back and forth, because the successor has told this leader that it has room.
void Raft::Impl::yieldToRoom()
{
    if (!leads() || space.sufficient || transferTo)
        return;
    const auto peer = progress.find(mostAdvancedVoter());
    if (peer == progress.end())
        return;
    const bool saidItHasRoom = peer->second.answeredRound > 0 && !peer->second.noSpace;
    if (saidItHasRoom && peer->second.match() == log.last())
        handOver(peer->first, "the leader's disk is full");
}

} // namespace dsmsg::raft
