// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's status, and the sentence that explains a stall.
#include "core/node/Reporter.h"

#include <cmath>

#include <QLoggingCategory>

Q_DECLARE_LOGGING_CATEGORY(lcRaft)

namespace dsmsg::node {

namespace {

constexpr Duration worthExplaining = std::chrono::milliseconds(500);

std::string seconds(Duration d)
{
    const auto tenths = d.count() / 100'000;
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s";
}

/// The followers that this leader sends a snapshot to.
std::string snapshotsOf(const raft::Status& status)
{
    std::string text;
    for (const raft::PeerStatus& peer : status.peers) {
        const raft::Member* member = status.configuration.find(peer.server);
        if (peer.state != raft::PeerStatus::State::Snapshot || member == nullptr ||
            peer.sinceContact > std::chrono::seconds(10))
            continue;
        text += (text.empty() ? "" : " ") + member->id +
                (peer.noSpace ? " needs a snapshot, and its disk is below its reserve: "
                              : " is receiving a snapshot: ") +
                std::to_string(static_cast<int>(100 * peer.snapshot.ratio())) + " % sent.";
    }
    return text;
}

} // namespace

std::string Reporter::slowLinks() const
{
    const auto roundTrip = roundTrips_.toMajority(replica_.core().configuration(), self_);
    return roundTrip ? RoundTrips::advice(*roundTrip, options_.raft) : std::string();
}

void Reporter::watchLinks()
{
    const std::string advice = slowLinks();
    const Duration roundTrip =
        roundTrips_.toMajority(replica_.core().configuration(), self_).value_or(Duration::zero());
    // Logged once, and again when the round trip has doubled.
    if (advice.empty() || roundTrip < 2 * slowLinksLogged_)
        return;
    slowLinksLogged_ = roundTrip;
    qCWarning(lcRaft, "%s", advice.c_str());
}

std::string Reporter::explain(const raft::Status& status) const
{
    if (!replica_.divergence().unsettled().empty())
        return replica_.divergence().unsettled();
    const std::string waiting = explainWaiting(status);
    const std::string advice = slowLinks();
    return waiting.empty() || advice.empty() ? waiting + advice : waiting + " " + advice;
}

[[gnu::cold]] std::string Reporter::explainWaiting(const raft::Status& status) const
{
    if (!disk_.failure.empty())
        return "This node stopped writing: " + disk_.failure +
               ". It serves only reads. Check its disk, then start it again.";
    if (replica_.leadership().removed())
        return "This node was removed from the cluster while it was away, and no longer takes part. To "
               "bring it back, add it again (dsmsg cluster add).";
    if (!status.leader && !status.explain.empty())
        return status.explain;
    if (replica_.core().serving() && !status.serving)
        return "This leader has just started and compares its clock with the others before it accepts "
               "messages.";
    // Every node is behind for a moment after its start, which is not worth reporting.
    if (const auto own = replica_.catchUp().status();
        own.snapshot || (own.behind && !replica_.space().sufficient))
        return own.text;
    if (!replica_.space().sufficient)
        return "The disk is below its reserve: this node refuses messages until there is space. dsmsg "
               "status shows what uses it.";
    if (const auto ahead = status.serving ? replica_.time().stampsAhead() : std::nullopt)
        return "The clocks are " + seconds(*ahead) +
               " behind the last cluster time. Cluster time continues from there, so jobs and schedules "
               "become due earlier than the clocks say. Set the clocks; if they are right, synchronise "
               "the leader's clock with a time source (NTP).";
    const auto since = replica_.proposals().oldestSince();
    if (!since || clock_.now() - *since < worthExplaining)
        return status.explain.empty() ? snapshotsOf(status) : status.explain;
    std::string text = status.explain + (status.explain.empty() ? "" : " ") + "The oldest write has waited " +
                       seconds(clock_.now() - *since) + ": ";
    const LogIndex index = replica_.proposals().oldestIndex();
    if (!index)
        return text + "it is not in the log yet, because earlier entries wait for a quorum.";
    std::string holders;
    for (const std::string& id : replica_.core().holders(index))
        holders += (holders.empty() ? "" : ", ") + id;
    const std::size_t voters = status.configuration.voterSlots();
    text += "entry " + std::to_string(index.value) + " is on disk at " +
            (holders.empty() ? "no node" : holders) + " and needs " +
            std::to_string(raft::effectiveQuorum(voters, options_.quorum)) + " of " + std::to_string(voters) +
            " nodes.";
    for (const net::PeerLinkStatus& peer : links()) {
        if (!peer.problem.empty())
            text += " No link to " + peer.url + ": " + peer.problem + ".";
    }
    return text;
}

void Reporter::diskIs(const DiskLook& look, const Keeping& keeping)
{
    disk_.freeBytes = look.free;
    if (replica_.catchUp().status().behind) // catching up is no trend
        diskTrend_ = {};
    diskTrend_.note(look, clock_.now());
    disk_.outlook = diskTrend_.outlook(replica_.applied(), keeping, options_.diskReserveBytes,
                                       !replica_.space().sufficient);
}

void Reporter::handle(const GetStatus&, const replica::AnswerTo<GetStatus>& answer) const
{
    NodeStatus status;
    takeSample(status);
    status.host = options_.host;
    status.port = options_.port;
    status.version = DSMSG_VERSION;
    status.mode = options_.mode;
    status.quorum = options_.quorum;
    status.effectiveQuorum =
        raft::effectiveQuorum(replica_.core().configuration().voterSlots(), options_.quorum);
    status.health = health(status.raft);
    status.membership = membershipOf(replica_, self_, clock_.now()).kind;
    status.catchUp = replica_.catchUp().status();
    status.lastRecoveryTime = replica_.members().lastRecovery();

    status.kept = replica_.applied().kept;
    status.room = replica_.room();
    status.fullQuotas = replica_.quotas().full();
    status.stateHash = replica_.applied().hash;
    status.recentDeliveries = recent_;
    status.bridges = replica_.bridges().all();
    status.backup = replica_.backups().last();
    status.sessions = replica_.sessions().counts();
    status.limits = {options_.readsWaitingMax, replica_.reads().refused(), options_.orderingBufferMax};
    status.stocks = stocks_;

    status.time = replica_.time().status();
    if (const auto doubt = replica_.time().proven().doubt())
        status.removalLate = doubt->ahead;
    status.averageStoreLatency = replica_.proposals().averageLatency();
    status.latencies = std::make_shared<const Latencies>(
        Latencies{replica_.proposals().latencies(), observer_.fsync(), observer_.apply()});
    answer(std::move(status));
}

} // namespace dsmsg::node
