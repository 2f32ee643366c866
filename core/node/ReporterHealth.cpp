// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which members a node hears, and how many more of them may fail.
#include "core/node/Reporter.h"

#include <algorithm>

#include <QLoggingCategory>

Q_DECLARE_LOGGING_CATEGORY(lcRaft)

namespace dsmsg::node {

/// Leaves out former members, which the hub goes on dialling so that they learn of their removal.
std::vector<net::PeerLinkStatus> Reporter::links() const
{
    std::vector<net::PeerLinkStatus> links = hub_.status();
    if (replica_.core().configuration().find(self_) != nullptr && replica_.core().configuration().formed())
        std::erase_if(links, [urls = replica_.core().memberUrls()](const net::PeerLinkStatus& link) {
            return std::ranges::count(urls, link.url) == 0;
        });
    return links;
}

/// How long a member may be silent. A busy machine or a single election must not look like a failure.
Duration Reporter::silenceMax() const
{
    return std::max<Duration>(std::chrono::seconds(3), 2 * options_.raft.electionTimeoutMax);
}

void Reporter::watchLeader()
{
    constexpr const char* noLeader = "no leader";
    const Instant now = clock_.now();
    if (replica_.core().leader()) {
        leaderSeen_ = now;
        if (troubles_.over(noLeader, now))
            qCInfo(lcRaft, "There is a leader again.");
    } else if (now - leaderSeen_ >= silenceMax() && troubles_.met(noLeader, now)) {
        qCWarning(lcRaft, "No messages are accepted. %s", whyNoLeader().c_str());
    }
}

std::string Reporter::whyNoLeader() const
{
    const raft::Configuration& members = replica_.core().configuration();
    const std::size_t majority = raft::majorityOf(members.voterSlots());
    std::size_t unreached = 0;
    std::string missing;
    for (const net::PeerLinkStatus& peer : links()) {
        const raft::Member* member = members.findUrl(peer.url);
        if (peer.problem.empty() || member == nullptr || member->role != raft::MemberRole::Voter)
            continue;
        ++unreached;
        missing += (missing.empty() ? "" : ", ") + peer.url;
    }
    if (!members.formed() || members.voterSlots() - unreached >= majority)
        return replica_.status(clock_.now()).explain;
    return "A majority is missing: " + std::to_string(majority) + " of " +
           std::to_string(members.voterSlots()) +
           " voters have to reach each other, and this one does not reach " + missing + ".";
}

MemberHealth Reporter::healthOf(const raft::Member& member, const raft::Status& status,
                                std::span<const net::PeerLinkStatus> links) const
{
    MemberHealth health{.name = replica::nameOf(member),
                        .isVoter = member.role == raft::MemberRole::Voter,
                        .syncs = member.syncs};
    if (member.server == self_) {
        health.syncs = options_.mode == replica::ReplicationMode::SyncQuorum;
        health.quorum = options_.quorum;
        return health;
    }
    const auto link = std::ranges::find(links, member.url, &net::PeerLinkStatus::url);
    const auto peer = std::ranges::find(status.peers, member.server, &raft::PeerStatus::server);
    if (link == links.end())
        return health;
    health.isForeign = link->isForeign;
    health.quorum = link->quorum;
    if (link->problem.empty() || !health.syncs)
        health.syncs = link->syncs;
    if (!link->problem.empty())
        health.silence = "the node " + options_.id + " has no link to " + member.url + ": " + link->problem;
    else if (!link->alive)
        health.silence = "the node " + options_.id + " gets no heartbeat from " + member.url;
    else if (peer != status.peers.end() && peer->sinceContact >= silenceMax())
        health.silence = "it has a link to the leader " + options_.id + ", but does not answer it";
    return health;
}

std::optional<Stall> Reporter::stall() const
{
    const Instant now = clock_.now();
    if (askedAt_ > now || now - askedAt_ < options_.writeTimeout || replica_.stopped())
        return std::nullopt;
    const replica::Workload::Load load = replica_.workload().heaviest(replica_.applyThrough());
    return Stall{now - askedAt_, replica_.applyThrough() - replica_.applied().index, load.messages,
                 load.token ? load.token->name : std::string()};
}

ClusterHealth Reporter::health(const raft::Status& status) const
{
    const raft::Configuration& members = status.configuration;
    ClusterHealth health{.cluster = members.cluster,
                         .syncs = replica_.core().anySyncs(),
                         .isRemoved = status.removed || replica_.leadership().removed(),
                         .foreignCaller = hub_.foreignCaller(),
                         .disagreement = replica_.divergence().unsettled(),
                         .stall = stall()};
    if (health.isRemoved || replica_.stopped())
        return health;
    if (!status.leader && clock_.now() - leaderSeen_ >= silenceMax())
        health.whyNoLeader = whyNoLeader();
    if (!members.formed() || !health.whyNoLeader.empty())
        return health;

    const std::vector<net::PeerLinkStatus> all = links();
    std::size_t quorum = options_.quorum;
    for (const raft::Member& member : members.members) {
        health.members.push_back(healthOf(member, status, all));
        if (status.leader && member.server == status.leader)
            quorum = health.members.back().quorum;
    }
    const auto obstacle = [&](const raft::Member& member) -> std::string_view {
        if (member.server == self_)
            return replica_.space().sufficient ? "" : replica::hasFullDisk;
        if (!healthOf(member, status, all).silence.empty())
            return replica::isNotHeard;
        const auto peer = std::ranges::find(status.peers, member.server, &raft::PeerStatus::server);
        return peer != status.peers.end() ? replica::obstacleOf(*peer, silenceMax()) : "";
    };
    replica::Redundancy redundancy = replica::redundancyOf(members, health.syncs ? quorum : 0, obstacle);
    // Only the leader reports a missing quorum: a follower knows neither the others' disks nor their links.
    if (status.role == raft::Role::Leader || (redundancy.suffices() && replica_.space().sufficient))
        health.redundancy = std::move(redundancy);
    return health;
}

} // namespace dsmsg::node
