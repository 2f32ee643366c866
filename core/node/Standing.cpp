// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/Standing.h"

#include <algorithm>
#include <cstring>

namespace dsmsg::node {

const char* toString(Standing::Kind kind)
{
    switch (kind) {
    case Standing::Kind::Outside:
        return "outside";
    case Standing::Kind::Joining:
        return "joining";
    case Standing::Kind::Member:
        return "member";
    case Standing::Kind::Removed:
        break;
    }
    return "removed";
}

std::string readRefusal(Standing::Kind kind)
{
    switch (kind) {
    case Standing::Kind::Joining:
        return "this node is being taken into the cluster and has not caught up yet; ask another, or retry later";
    case Standing::Kind::Outside:
    case Standing::Kind::Member:
        return {};
    case Standing::Kind::Removed:
        break;
    }
    return "this node was removed from the cluster and gets no new messages; ask another";
}

std::string readRefusal(Standing::Kind kind, const std::optional<ClusterId>& of)
{
    if (kind == Standing::Kind::Outside && of)
        return "this node belongs to no cluster yet, and the position is of one; ask another, or retry later";
    return readRefusal(kind);
}

Standing standingOf(const raft::Status& status, ServerId self, const ClusterId& announced)
{
    const raft::Configuration& members = status.configuration;
    if (announced.isZero() || !members.formed())
        return {};
    if (status.removed)
        return {Standing::Kind::Removed, announced};
    // A snapshot may be older than the entry that made this node a member; a voter that is leaving is one
    // until the change is complete.
    const raft::Member* own = members.find(self);
    // In the moment after forming the leader has not met everybody: a slot without a server may be this
    // node's.
    const bool mayBeMeant =
        std::ranges::any_of(members.members, [](const raft::Member& member) { return !member.bound(); });
    const bool joining =
        own != nullptr ? own->role == raft::MemberRole::Joining : !mayBeMeant && !members.isVoter(self);
    return {joining ? Standing::Kind::Joining : Standing::Kind::Member, announced};
}

Standing standingOf(const replica::Replica& replica, ServerId self, Instant now)
{
    Standing standing = standingOf(replica.status(now), self, replica.core().announcedCluster());
    if (replica.leadership().removed())
        standing.kind = Standing::Kind::Removed;
    return standing;
}

void SharedStanding::set(const Standing& standing)
{
    std::uint64_t halves[2];
    static_assert(sizeof halves == sizeof standing.cluster.bytes);
    std::memcpy(halves, standing.cluster.bytes.data(), sizeof halves);
    high_.store(halves[0], std::memory_order_relaxed);
    low_.store(halves[1], std::memory_order_relaxed);
    kind_.store(standing.kind, std::memory_order_release);
}

Standing SharedStanding::get() const
{
    Standing standing;
    standing.kind = kind_.load(std::memory_order_acquire);
    if (standing.kind == Standing::Kind::Outside)
        return standing;
    const std::uint64_t halves[2] = {high_.load(std::memory_order_relaxed),
                                     low_.load(std::memory_order_relaxed)};
    std::memcpy(standing.cluster.bytes.data(), halves, sizeof halves);
    return standing;
}

} // namespace dsmsg::node
