// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a cluster comes to be, and which configuration is in force. The
// latest configuration in the log counts, committed or not (Raft, section 6), and goes when its entry is
// truncated.
#include "core/raft/Core.h"

#include <algorithm>

#include "core/base/Assert.h"

namespace dsmsg::raft {

namespace {

/// Members that were added later are not among the initial URLs, but they dial this node at least every 2 s.
constexpr Duration callersAwaited = std::chrono::seconds(3);

} // namespace

void Raft::Impl::restoreConfiguration(const Restored& restored)
{
    Configuration initial = restored.base.configuration;
    if (!initial.formed()) {
        initial.members.clear();
        for (const std::string& url : identity.initialUrls) {
            const bool own = url == identity.url;
            initial.members.push_back({own ? identity.server : ServerId{},
                                       own ? identity.id : std::string{},
                                       url,
                                       MemberRole::Voter,
                                       {}});
        }
        std::ranges::sort(initial.members, {}, &Member::url);
        foundsFrom = identity.awaitsCallers ? now + callersAwaited : now;
    }
    configurations.emplace_back(restored.base.index, std::move(initial));
    for (const EntryPtr& entry : restored.configurationEntries)
        adoptConfiguration(entry->index, *entry);
}

void Raft::Impl::adoptConfiguration(LogIndex index, const Entry& entry)
{
    auto decoded = decodeConfiguration(entry.data);
    DSMSG_ASSERT(decoded.ok(), "a configuration entry of the log cannot be read");
    noteReplaced(*decoded);
    configurations.emplace_back(index, std::move(*decoded));
    configurationChanged();
}

void Raft::Impl::noteReplaced(const Configuration& next)
{
    for (const auto& [url, peer] : identified) {
        const Member* slot = next.findUrl(url);
        if (slot != nullptr && slot->bound() && slot->server != peer.server &&
            config().find(peer.server) != nullptr)
            replaced.insert(peer.server);
    }
}

void Raft::Impl::rollBackConfiguration(LogIndex from)
{
    while (configurations.size() > 1 && configurations.back().first >= from)
        configurations.pop_back();
    configurationChanged();
    noteRemoval();
}

void Raft::Impl::configurationChanged()
{
    ++membersVersion;
    if (!leads())
        return;
    // A member that a change leaves out hears of everything until the change is committed, so that it knows.
    std::vector<ServerId> others;
    for (auto it = configurations.rbegin(); it != configurations.rend(); ++it) {
        const std::vector<ServerId> more = it->second.others(identity.server);
        others.insert(others.end(), more.begin(), more.end());
        if (it->first <= commit)
            break;
    }
    std::erase_if(progress, [&](const auto& peer) { return std::ranges::count(others, peer.first) == 0; });
    for (ServerId server : others)
        progress.try_emplace(server, log.last().next(), now);
}

void Raft::Impl::forgetConfigurations(LogIndex through)
{
    while (configurations.size() > 1 && configurations[1].first <= through)
        configurations.erase(configurations.begin());
}

/// Detects that this node was removed from the cluster. Only a committed configuration counts as having made
/// it a member, because a leader may be deposed while it adds a node. After a start the commit index may be
/// stale, so until a leader is heard, the newest configuration decides on the removal.
void Raft::Impl::noteRemoval()
{
    for (const auto& [index, configuration] : configurations)
        wasMember = wasMember || (index <= commit && configuration.formed() &&
                                  configuration.find(identity.server) != nullptr);
    const bool decided = configurations.back().first <= commit || !leaderContact;
    const bool wasRemoved = std::exchange(removed, wasMember && decided && config().formed() &&
                                                       config().find(identity.server) == nullptr &&
                                                       !config().isVoter(identity.server));
    if (removed && !wasRemoved)
        report(Event::Kind::Removed, "this node is no longer a member of the cluster");
}

/// A leader takes commands only after the first entry of its term is applied, so a command in the log proves
/// that the Form entry is committed, even when the commit index was forgotten. Counted without reading the
/// log: besides configurations and commands it has one no-op a term, but for the first term, which begins
/// with the Form.
bool Raft::Impl::holdsCommands(const Restored& restored)
{
    if (restored.base.index)
        return true;
    const std::size_t others = restored.configurationEntries.size() + restored.termRuns.size();
    return restored.lastIndex && restored.lastIndex.value + 1 > others;
}

std::string Raft::Impl::absentFounders() const
{
    std::string absent;
    for (const std::string& url : identity.initialUrls) {
        if (url != identity.url && !identified.contains(url))
            absent += (absent.empty() ? "" : ", ") + url;
    }
    return absent;
}

/// A greeting that said "empty" may be stale, and a node announces its cluster only when the Form entry is
/// committed. A vote is neither: a node with any entry refuses it to a candidate with none.
bool Raft::Impl::lacksFoundingVotes() const
{
    const auto hasGranted = [this](const Member& member) {
        const auto vote = votes.find(member.server);
        return vote != votes.end() && vote->second;
    };
    return !config().formed() && !std::ranges::all_of(config().members, hasGranted);
}

bool Raft::Impl::mayForm() const
{
    return !identity.joinsOnly && !foreignCluster && now >= foundsFrom && absentFounders().empty();
}

void Raft::Impl::on(const PeerIdentified& peer)
{
    if (const auto found = progress.find(peer.server); found != progress.end()) {
        report(Event::Kind::PeerFound, "the link is up", peer.server);
        found->second.restart();
        replicateTo(peer.server, found->second);
    }
    replaced.erase(std::exchange(identified[peer.url], peer).server);
    replaced.erase(peer.server);
    if (config().formed()) {
        tendMembers();
        return;
    }
    if (peer.server == identity.server)
        return;
    auto& founders = configurations.back().second.members;
    if (const auto slot = std::ranges::find(founders, peer.url, &Member::url); slot != founders.end()) {
        slot->server = peer.server;
        slot->id = peer.id;
    }
    // Kept when the link goes down: only the same URL may take it back. Wiped nodes must not form anew just
    // because the one that still has the data is away.
    if (peer.cluster.isZero())
        formedPeers.erase(peer.url);
    else
        formedPeers.insert(peer.url);
    foreignCluster = !formedPeers.empty();
}

void Raft::Impl::bindSlots()
{
    if (!mayChangeMembers())
        return;
    for (const Member& slot : config().members) {
        const auto known = identified.find(slot.url);
        if (slot.bound() || known == identified.end() || config().find(known->second.server) != nullptr)
            continue;
        const PeerIdentified& peer = known->second;
        // A slot added by an administrator names who is to fill it.
        const Member* namesake = config().findId(peer.id);
        const bool idTaken =
            (namesake != nullptr && namesake != &slot) || (!slot.id.empty() && slot.id != peer.id);
        const bool stranger = !peer.cluster.isZero() && peer.cluster != config().cluster;
        if (idTaken || stranger || peer.level < config().level)
            continue;
        Configuration bound = config();
        auto& member = *std::ranges::find(bound.members, slot.url, &Member::url);
        member.server = peer.server;
        member.id = peer.id;
        appendOwn(EntryKind::Configuration, encodeConfiguration(withModes(bound)));
        report(Event::Kind::MemberBound, member.id + " at " + member.url, peer.server, log.last());
        replicate();
        return;
    }
}

std::string Raft::Impl::formationProblem() const
{
    if (identity.joinsOnly) {
        return "This node has no data and belongs to a cluster that exists: it cannot know its earlier "
               "votes, so it does not vote, and waits for the leader to admit it as a learner. If the "
               "cluster has no member at " +
               identity.url +
               ", add it with dsmsg cluster add, which a cluster with tokens and no shared secret needs.";
    }
    if (foreignCluster) {
        return "This node has no data, and " + *formedPeers.begin() +
               " has: this node forms no cluster, and waits for that cluster's leader to admit it. If "
               "this lasts, run dsmsg status on that node to see why it has no leader, or add this node "
               "there with dsmsg cluster add.";
    }
    const std::string absent = absentFounders();
    if (absent.empty())
        return "All listed nodes are empty. They form a cluster in a moment, unless a node with data connects.";
    return "This node has no data, and forms a cluster only when all listed nodes answer and are empty. "
           "Not heard from " +
           absent +
           ", which may have the data. Start every node, with the same --join or --peers and the same secret; "
           "start one empty if its data is gone for good.";
}

} // namespace dsmsg::raft
