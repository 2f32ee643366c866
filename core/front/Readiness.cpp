// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/Readiness.h"

namespace dsmsg::front {

std::string problemOf(const node::NodeStatus& status)
{
    if (!status.disk.failure.empty())
        return status.disk.failure;
    if (status.raft.removed || status.membership == node::MembershipStatus::Kind::Removed)
        return "this node was removed from the cluster";
    if (status.catchUp.snapshot && !status.leaderUrl.empty())
        return status.catchUp.text;
    if (status.health.stall)
        return "this node has stopped applying entries; dsmsg status names the cause";
    if (status.membership == node::MembershipStatus::Kind::Joining)
        return node::readRefusal(status.membership);
    if (status.raft.role == raft::Role::Leader && !status.raft.serving)
        return "this leader is not serving yet: it is applying earlier entries, or comparing its clock";
    if (status.leaderUrl.empty())
        return status.explain.empty() ? "no leader is known" : status.explain;
    return status.catchUp.text;
}

} // namespace dsmsg::front
