// SPDX-License-Identifier: GPL-3.0-or-later
//
// Answers observers with a sample of the node and with its recorded history.
#include <algorithm>

#include "core/node/Reporter.h"

namespace dsmsg::node {

void Reporter::second()
{
    watchLinks();
    watchLeader();
    const Sample now = sample(raftStatus());
    HistoryRow row;
    row.at = now.clusterTime;
    row.term = now.term;
    row.role = now.role;
    row.commit = now.commit;
    row.applied = now.applied;
    row.seq = now.committedSeq;
    constexpr float perMillisecond = 1000;
    if (now.bound)
        row.bound = static_cast<float>(now.bound->count()) / perMillisecond;
    row.clockOffset = static_cast<float>(replica_.time().offset().count()) / perMillisecond;
    row.pending = static_cast<float>(now.queues.submissions);
    row.held = static_cast<float>(now.queues.held);
    if (now.role == raft::Role::Leader) {
        std::uint64_t most = 0;
        for (const PeerSample& peer : now.peers)
            most = std::max(most, peer.lag.value_or(0));
        row.lag = static_cast<float>(most);
    }
    observer_.second(row, replica_.proposals().latencies(), replica_.proposals().counts(), clock_.now());
}

std::vector<PeerSample> Reporter::samplePeers(const raft::Status& status) const
{
    std::vector<PeerSample> peers;
    for (net::PeerLinkStatus& link : links()) {
        const raft::Member* member = status.configuration.findUrl(link.url);
        const ServerId server = member != nullptr ? member->server : ServerId{};
        PeerSample peer;
        peer.id = !link.id.empty()                           ? link.id
                  : member != nullptr && !member->id.empty() ? member->id
                                                             : link.url;
        peer.url = std::move(link.url);
        peer.alive = link.alive;
        peer.lastOk = link.lastOk;
        peer.problem = std::move(link.problem);
        if (link.roundTrip > Duration::zero())
            peer.roundTrip = link.roundTrip;
        if (const auto estimate = replica_.time().estimateOf(server)) {
            peer.offset = estimate->offset;
            peer.offsetBound = estimate->bound();
        }
        const auto progress = std::ranges::find(status.peers, server, &raft::PeerStatus::server);
        if (server && progress != status.peers.end()) {
            peer.progress = *progress;
            peer.lag = progress->lag(status.last);
        }
        peer.traffic = observer_.traffic(server);
        peers.push_back(std::move(peer));
    }
    return peers;
}

raft::Status Reporter::raftStatus() const
{
    raft::Status status = replica_.status(clock_.now());
    status.serving = status.serving && replica_.time().mayStamp();
    return status;
}

Sample Reporter::sample(const raft::Status& raft) const
{
    Sample sample;
    sample.nodeId = options_.id;
    sample.incarnation = self_;
    sample.run = replica_.time().run();
    sample.at = clock_.now();
    sample.clusterTime = replica_.time().clusterNow();
    sample.bound = replica_.time().bound();
    sample.role = raft.role;
    sample.serving = raft.serving;
    sample.term = raft.term;
    if (const raft::Member* leader = raft.configuration.find(raft.leader)) {
        sample.leaderId = leader->id;
        sample.leaderUrl = leader->url;
    }
    sample.electionTimeout = raft.electionTimeout;
    sample.electionRemaining = raft.electionRemaining;
    sample.leaderContact = raft.sinceLeaderContact;
    sample.first = raft.first;
    sample.last = raft.last;
    sample.durable = raft.durable;
    sample.commit = raft.commit;
    sample.applied = raft.applied;
    sample.committedSeq = replica_.applied().lastSeq;
    sample.deliveredSeq = replica_.applied().delivery.last;
    sample.peers = samplePeers(raft);
    sample.rates = observer_.rates(replica_.proposals().latencies());
    sample.queues.submissions = replica_.proposals().size();
    if (const auto since = replica_.proposals().oldestSince())
        sample.queues.oldest = clock_.now() - *since;
    sample.queues.logWrites = raft.pendingWrites;
    sample.queues.reads = replica_.reads().size();
    sample.queues.apply = replica_.applyThrough() - replica_.applied().index;
    sample.queues.held = held_;
    sample.disk = disk();
    sample.counters = observer_.counters();
    sample.counters.submissions = replica_.proposals().counts();
    sample.faults = faults_.size();
    sample.explain = explain(raft);
    return sample;
}

void Reporter::handle(const ObserveWish& wish, const replica::AnswerTo<ObserveWish>& answer) const
{
    answer({sample(raftStatus()), observer_.events().after(wish.eventsAfter, wish.eventsMax)});
}

void Reporter::handle(const HistoryQuery& query, const replica::AnswerTo<HistoryQuery>& answer) const
{
    answer(observer_.history().find(query));
}

void Reporter::handle(const TraceQuery& query, const replica::AnswerTo<TraceQuery>& answer) const
{
    const EntryTimes times = observer_.trace().find(query.term, query.index, query.delivery);
    // Kept on the clock that never jumps; told as cluster time by what is known of it now.
    const Instant now = clock_.now();
    const UnixTime clusterNow = replica_.time().clusterNow();
    const auto told = [&](const std::optional<Instant>& at) {
        return at ? std::optional(clusterNow - (now - *at)) : std::nullopt;
    };
    Trace trace;
    trace.nodeId = options_.id;
    if (const raft::Member* leader = replica_.leadership().leader())
        trace.leaderUrl = leader->url;
    trace.leads = observer_.trace().leads(query.term);
    trace.received = told(times.received);
    trace.appended = told(times.appended);
    for (const auto& [server, at] : times.durable) {
        if (const raft::Member* member = replica_.core().configuration().find(server))
            trace.durable.emplace_back(member->id, *told(at));
    }
    trace.committed = told(times.committed);
    trace.applied = told(times.applied);
    trace.delivered = told(times.delivered);
    if (replica_.core().role() == raft::Role::Leader)
        trace.heldBy = replica_.core().holders(query.index);
    answer(std::move(trace));
}

void Reporter::handle(const GetMetrics&, const replica::AnswerTo<GetMetrics>& answer) const
{
    const replica::TimeStatus time = replica_.time().status();
    Metrics metrics;
    const raft::Status raft = raftStatus();
    metrics.sample = sample(raft);
    metrics.health = health(raft);
    metrics.stocks = stocks_;
    metrics.bridges = replica_.bridges().all();
    metrics.sessions = replica_.sessions().counts();
    metrics.version = DSMSG_VERSION;
    metrics.mode = options_.mode;
    metrics.effectiveQuorum = effectiveQuorum();
    metrics.clockOffset = time.clockOffset;
    metrics.synchronized = time.synchronized;
    metrics.clockJumps = time.jumps;
    metrics.catchUp = replica_.catchUp().status();
    if (const auto doubt = replica_.time().proven().doubt())
        metrics.removalLate = doubt->ahead;
    metrics.lateMessages = replica_.applied().delivery.late;
    metrics.reorderedMessages = replica_.applied().delivery.reordered;
    metrics.limits = {options_.readsWaitingMax, replica_.reads().refused(), options_.orderingBufferMax};
    metrics.send = replica_.proposals().latencies();
    metrics.fsync = observer_.fsync();
    metrics.apply = observer_.apply();
    answer(std::move(metrics));
}

} // namespace dsmsg::node
