// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives a new cluster the room of the node's option. A cluster is new if its log begins with a formation by
// nodes that know rooms, and it has neither a message nor a decision about its room. So an upgraded or a
// restored cluster never is. Each leader proposes the room before its first message: if a crash or an
// election loses the room, it loses all messages too, and the next leader finds the cluster still new.
#pragma once

#include "core/replica/Leadership.h"

namespace dsmsg::replica {

class FirstRoom final : public Part
{
public:
    FirstRoom(Engine& engine, Leadership& leadership, const Settings& settings, const raft::Restored& log);

    void freeSpaceIs(std::uint64_t bytes) { free_ = bytes; }
    void proposeIfDue()
    {
        if (isWanted_ && !isProposed_)
            propose();
    }

    void stepped(const raft::Ready& ready) override
    {
        if (isWanted_ && ready.write)
            findFormation(ready.write->entries);
    }
    void leadershipChanged() override { isProposed_ = false; }
    void applied(const StateReport& report) override
    {
        isWanted_ = isWanted_ && !report.isRoomDecided && !report.state.lastSeq;
    }
    /// Must run before that of any part which proposes messages.
    void endTurn() override { proposeIfDue(); }

private:
    void findFormation(const std::vector<raft::EntryPtr>& entries);
    void propose();

    Engine& engine_;
    Leadership& leadership_;
    const Settings& settings_;
    ClusterId formed_{}; ///< by the first entry of the log, at a level with rooms; otherwise zero
    std::optional<std::uint64_t> free_;
    bool isWanted_;
    bool isProposed_ = false; ///< in this term
};

} // namespace dsmsg::replica
