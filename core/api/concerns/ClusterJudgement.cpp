// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/concerns/ClusterJudgement.h"

#include <algorithm>
#include <map>

#include "core/node/NodeStatus.h"

namespace dsmsg::api {

namespace {

using Kind = Concern::Kind;

constexpr std::uint64_t nearLimitPercent = 80;
constexpr std::uint64_t reservesOfLowDisk = 4;

void judgeOwnState(const node::NodeStatus& node, std::vector<Concern>& all)
{
    const std::string& self = node.nodeId;
    const node::ClusterHealth& health = node.health;
    const node::DiskStatus& disk = node.disk;
    const auto note = [&](Kind kind, const std::string& reason) {
        if (!reason.empty())
            all.push_back({kind, self, 1, {}, reason});
    };
    note(Kind::FailedStorage, disk.failure);
    note(Kind::DamagedNode, health.disagreement);
    note(Kind::NoLeader, health.whyNoLeader);
    if (!health.foreignCaller.empty())
        note(Kind::OtherCluster, health.foreignCaller + " treats it as a member of its own cluster");
    if (health.isRemoved)
        all.push_back({Kind::RemovedNode, self, 1});
    // A small disk that is mostly empty is not running out.
    const node::DiskOutlook& outlook = disk.outlook;
    const std::uint64_t room = disk.freeBytes + outlook.reusable;
    const bool isLow = disk.freeBytes > 0 && room / reservesOfLowDisk < disk.reserveBytes &&
                       room < outlook.messages + outlook.log + outlook.extras + outlook.others;
    if (!outlook.warning.empty() || !disk.sufficient || isLow)
        all.push_back({Kind::FillingDisk, self, 1, outlook.fullIn,
                       outlook.warning.empty()
                           ? std::to_string(disk.freeBytes >> 20) + " MiB are free, and below " +
                                 std::to_string(disk.reserveBytes >> 20) + " MiB the node refuses messages"
                           : outlook.warning});
    if (!outlook.smallerRoom.empty())
        all.push_back({Kind::SmallDisk,
                       self,
                       1,
                       {},
                       std::to_string(disk.freeBytes >> 20) + " MiB are free",
                       "give it more space, or keep less history: " + outlook.smallerRoom});
}

/// Only an administrator may know the names of tokens.
Concern concernAboutStall(const std::string& node, const node::Stall& stall, const messaging::Token* viewer)
{
    constexpr std::uint64_t messagesOfLargeRequest = 100;
    Concern concern{Kind::StalledNode, node, 1, stall.lasts};
    if (stall.entries == 0) {
        concern.reason = "its apply thread is reading or writing the database";
        return concern;
    }
    concern.reason = std::to_string(stall.entries) + " committed entries wait";
    if (stall.messages < messagesOfLargeRequest)
        return concern;
    concern.reason += "; the largest request in them has " + std::to_string(stall.messages) + " messages";
    if (!stall.token.empty() && (viewer == nullptr || viewer->administers())) {
        concern.reason += ", of the token \"" + stall.token + '"';
        concern.advice =
            "check whether its disk answers; if it does, limit or revoke that token once the node goes on";
    }
    return concern;
}

void judgeRedundancy(const replica::Redundancy& redundancy, std::vector<Concern>& all)
{
    if (!redundancy.suffices())
        all.push_back({Kind::NoQuorum, {}, redundancy.needed - redundancy.working(), {}, redundancy.text()});
    else if (redundancy.tolerated() == 0 && redundancy.voters > 1)
        all.push_back({Kind::NoRedundancy, {}, 1, {}, redundancy.text()});
    else if (!redundancy.obstacles.empty())
        all.push_back({Kind::LowRedundancy, {}, redundancy.tolerated(), {}, redundancy.text()});
}

/// Names the voters whose setting differs from the most common one; in a tie, the greater value wins.
/// `settingOf` gives 0 if it is unknown.
void judgeSetting(const node::ClusterHealth& health, Kind kind, const auto& settingOf, const auto& explain,
                  std::vector<Concern>& all)
{
    std::map<std::uint64_t, std::size_t, std::greater<>> voters;
    for (const node::MemberHealth& member : health.members) {
        if (member.isVoter && settingOf(member) != 0)
            ++voters[settingOf(member)];
    }
    if (voters.size() < 2)
        return;
    const std::uint64_t usual =
        std::ranges::max_element(voters, {}, [](const auto& one) { return one.second; })->first;
    for (const node::MemberHealth& member : health.members) {
        if (member.isVoter && settingOf(member) != 0 && settingOf(member) != usual)
            all.push_back({kind, member.name, 1, {}, explain(member)});
    }
}

void judgeMembers(const node::ClusterHealth& health, std::vector<Concern>& all)
{
    using node::MemberHealth;
    for (const MemberHealth& member : health.members) {
        if (!member.silence.empty())
            all.push_back({member.isForeign ? Kind::OtherCluster : Kind::SilentMember,
                           member.name,
                           1,
                           {},
                           member.silence});
    }
    judgeSetting(
        health, Kind::DifferingMode,
        [](const MemberHealth& member) { return member.syncs ? 1 + std::uint64_t{*member.syncs} : 0; },
        [](const MemberHealth& member) {
            return std::string("it is set to ") + toString(replica::modeOf(member.syncs.value_or(false))) +
                   ". The cluster uses sync_quorum as long as any voter has that mode";
        },
        all);
    const auto voters =
        static_cast<std::size_t>(std::ranges::count_if(health.members, &MemberHealth::isVoter));
    judgeSetting(
        health, Kind::DifferingQuorum,
        [&](const MemberHealth& member) {
            return member.quorum == 0 ? 0 : raft::effectiveQuorum(voters, member.quorum);
        },
        [](const MemberHealth& member) {
            return "it is set to " + std::to_string(member.quorum) +
                   ", which applies whenever it is the leader";
        },
        all);
}

/// Only a serving leader is sure to have the last note.
void judgeBackups(const node::NodeStatus& node, std::vector<Concern>& all)
{
    const Duration age = node.clusterTime - node.backup.at;
    if (node.raft.serving && node.backup.isSet() && age > node.backup.warnAfter)
        all.push_back({Kind::StoppedBackups, {}, 1, age});
}

} // namespace

std::vector<Concern> judgeCluster(const node::NodeStatus& node, std::span<const Bound> bounds,
                                  const messaging::Token* viewer)
{
    std::vector<Concern> all;
    judgeOwnState(node, all);
    if (node.health.stall)
        all.push_back(concernAboutStall(node.nodeId, *node.health.stall, viewer));
    if (node.health.redundancy)
        judgeRedundancy(*node.health.redundancy, all);
    judgeMembers(node.health, all);
    judgeBackups(node, all);
    for (const Bound& bound : bounds) {
        const std::uint64_t percent = bound.limit > 0 ? 100 * bound.used / bound.limit : 0;
        if (percent >= nearLimitPercent)
            all.push_back({Kind::NearLimit,
                           std::string(bound.name),
                           percent,
                           {},
                           std::to_string(bound.used) + " of " + std::to_string(bound.limit) +
                               (bound.isOfNode ? " on " + node.nodeId : ""),
                           std::string(bound.remedy)});
    }
    return all;
}

} // namespace dsmsg::api
