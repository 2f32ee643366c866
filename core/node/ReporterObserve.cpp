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
    Sample now;
    takeSample(now);
    HistoryRow row;
    row.at = now.clusterTime;
    row.term = now.raft.term;
    row.role = now.raft.role;
    row.commit = now.raft.commit;
    row.applied = now.raft.applied;
    row.seq = now.committedSeq;
    constexpr float perMillisecond = 1000;
    if (now.bound)
        row.bound = static_cast<float>(now.bound->count()) / perMillisecond;
    row.clockOffset = static_cast<float>(replica_.time().offset().count()) / perMillisecond;
    row.pending = static_cast<float>(now.queues.submissions);
    row.held = static_cast<float>(now.queues.held);
    if (now.raft.role == raft::Role::Leader) {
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

void Reporter::takeSample(Sample& sample) const
{
    sample.raft = replica_.status(clock_.now());
    sample.raft.serving = sample.raft.serving && replica_.time().mayStamp();
    const raft::Status& raft = sample.raft;
    sample.nodeId = options_.id;
    sample.incarnation = self_;
    sample.run = replica_.time().run();
    sample.at = clock_.now();
    sample.clusterTime = replica_.time().clusterNow();
    sample.bound = replica_.time().bound();
    if (const raft::Member* leader = raft.configuration.find(raft.leader)) {
        sample.leaderId = leader->id;
        sample.leaderUrl = leader->url;
    }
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
    sample.disk = disk_;
    sample.disk.reserveBytes = options_.diskReserveBytes;
    sample.disk.sufficient = replica_.space().sufficient;
    sample.counters = observer_.counters();
    sample.counters.submissions = replica_.proposals().counts();
    sample.faults = faults_;
    sample.explain = explain(raft);
}

void Reporter::handle(const ObserveWish& wish, const replica::AnswerTo<ObserveWish>& answer) const
{
    Observation observation;
    takeSample(observation.sample);
    observation.events = observer_.events().after(wish.eventsAfter, wish.eventsMax);
    answer(std::move(observation));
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

} // namespace dsmsg::node
