// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one node knows of the safety of its cluster. Every node has such a view, so what is wrong with the
// members stays known through a change of leader. api/concerns judges it.
#pragma once

#include "core/replica/Redundancy.h"

namespace dsmsg::node {

struct MemberHealth
{
    std::string name;
    bool isVoter = false;
    std::string silence{};       ///< why this node does not hear it; empty: it does
    bool isForeign = false;      ///< a node of another cluster answers at its address
    std::optional<bool> syncs{}; ///< it is set to sync_quorum; none: unknown
    std::uint64_t quorum = 0;    ///< its configured quorum; 0: unknown
};

/// The apply thread has not come back from one piece of work.
struct Stall
{
    Duration lasts{};
    std::uint64_t entries = 0;  ///< that are committed, and wait
    std::uint64_t messages = 0; ///< of the largest request among them; 0: unknown
    std::string token{};        ///< of that request; empty: it had none
};

struct ClusterHealth
{
    ClusterId cluster{};
    std::vector<MemberHealth> members{}; ///< including this node; empty while it is no member
    /// How many more voters may fail. None: this node does not lead, and hears too few voters to tell.
    std::optional<replica::Redundancy> redundancy{};
    bool syncs = false; ///< any voter is set to sync_quorum
    bool isRemoved = false;
    std::string whyNoLeader{};   ///< empty: there is one, or an election may still bring one
    std::string foreignCaller{}; ///< see net::PeerHub
    std::string disagreement{};  ///< between the states of the nodes; empty: there is none
    std::optional<Stall> stall{};
};

} // namespace dsmsg::node
