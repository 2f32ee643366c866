// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Replica.h"

#include <algorithm>

namespace dsmsg::replica {

namespace {

/// The interval between two checks for requests that have timed out.
constexpr Milliseconds expiryInterval{20};

raft::Identity withMode(raft::Identity identity, ReplicationMode mode)
{
    identity.syncs = mode == ReplicationMode::SyncQuorum;
    return identity;
}

/// Estimates the message count from the share of all entries still in the log. The gauge needs no more.
LogGauge gaugeOf(const Settings& settings, const Replica::Found& found)
{
    const LogIndex last = found.log.lastIndex;
    LogGauge gauge(settings.logKept);
    const LogIndex applied = found.state.state.index;
    const std::uint64_t perEntry = last ? found.state.state.lastSeq.value / last.value : 0;
    // The sizes of the newest entries are known. They decide how short the log gets on a full disk.
    std::uint64_t older = found.logBytes;
    for (const raft::EntryPtr& entry : found.log.tail)
        older -= std::min<std::uint64_t>(older, entry->data.size());
    const LogIndex before =
        found.log.tail.empty() ? applied : std::min(found.log.tail.front()->index.previous(), applied);
    gauge.restored(found.log.base.index, before, older, perEntry * (before - found.log.base.index));
    for (const raft::EntryPtr& entry : found.log.tail) {
        if (entry->index <= applied)
            gauge.applied(entry->index, entry->data.size(), perEntry);
    }
    return gauge;
}

} // namespace

Replica::~Replica() = default;

[[gnu::cold]] Replica::Replica(Settings settings, raft::Identity identity, const Found& found,
                               const Clock& clock, std::uint64_t seed, Ports ports)
    : settings_(std::move(settings))
    , identity_(withMode(std::move(identity), settings_.mode))
    , ports_(std::move(ports))
    , core_(settings_.raft, identity_, found.log, seed, clock.now())
    , time_(identity_.server, identity_.id, clock, settings_.time, Random(seed ^ 3).next() | 1,
            [this] { ports_.links.probeAll(); })
    , engine_(core_, found.state.state, clock, ports_, settings_.applying,
              [this](const raft::Ready& ready) { stepped(ready); })
    , leadership_(engine_, time_, identity_, settings_)
    , firstRoom_(engine_, leadership_, settings_, found.log)
    , orders_(
          engine_, leadership_, settings_,
          [this](const messaging::AppliedEntry& entry, Duration took) { writes_.countStored(entry, took); })
    , screening_(engine_, quotas_, workload_)
    , clocks_(engine_, time_)
    , members_(engine_, leadership_, clock, settings_)
    , forwarding_(engine_, leadership_, identity_.server, settings_.writeTimeout, Random(seed ^ 5).next() / 2,
                  [this](std::vector<Submission> submissions) { writes_.submit(std::move(submissions)); })
    , queues_(engine_, leadership_, orders_, screening_, time_, settings_,
              {[this] { return writes_.nextStamp(); },
               [this] { return writes_.hold(Writes::Holder::Queues); },
               [this](LogIndex index) { writes_.goOnAfter(Writes::Holder::Queues, index); }})
    , writes_(
          engine_, leadership_, screening_, time_, identity_, settings_,
          [this](std::vector<Outcome> outcomes) { forwarding_.settled(std::move(outcomes)); },
          queues_.offers())
    , inboxes_(engine_, leadership_, orders_, settings_)
    , reads_(engine_, settings_)
    , retention_(
          engine_, leadership_, orders_, quotas_, settings_, [this] { return whyRemovalIsLate(); },
          [this] { writes_.forgetsNothing(); }, [this](const RoomLook& look) { roomWatch_.seen(look); })
    , tokens_(engine_, leadership_, orders_, settings_)
    , tokenWatch_(engine_, identity_.server, found.log)
    , bridges_(engine_, leadership_, orders_)
    , sessions_(engine_, leadership_, orders_, writes_, queues_.offers(), time_, screening_, settings_)
    , deliveries_(engine_, leadership_, orders_, settings_)
    , compaction_(engine_, settings_, gaugeOf(settings_, found), found.state)
    , divergence_(engine_, identity_.server)
    , serving_(engine_, screening_, reads_, settings_, std::bind_front(&Replica::execute, this))
    , requestForwarding_(engine_, leadership_, serving_, identity_.server, Random(seed ^ 6).next() / 2)
    , catchUp_(engine_)
{
    const messaging::AppliedState& state = found.state.state;
    if (found.time)
        time_.resume(found.time->note, found.time->sameBoot);
    else if (state.newestReceive > UnixTime{})
        time_.resume({std::min(state.newestReceive, clock.wall()), clock.now()},
                     false); // the stamp or the clock may be wrong
    leadership_.applied(found.state);
    firstRoom_.applied(found.state);
    screening_.applied(found.state);
    tokens_.applied(found.state);
    tokenWatch_.applied(found.state);
    bridges_.applied(found.state);
    backups_.applied(found.state);
    queues_.applied(found.state);
    sessions_.applied(found.state);
    stepped({});
    engine_.wake();
}

void Replica::submit(std::vector<Submission> submissions)
{
    engine_.used(); // a client that sends here may read here next
    forwarding_.submit(std::move(submissions));
}

void Replica::execute(const LeaderRequest& request, AnswerTo<ToLeader> answer)
{
    firstRoom_.proposeIfDue(); // or it would replace a room that this request sets
    std::visit(
        [&]<class Request>(const Request& typed) {
            handle(typed, AnswerTo<Request>([answer = std::move(answer)](typename Request::Answer&& told) {
                       answer(widened(told));
                   }));
        },
        request);
}

std::string Replica::whyRemovalIsLate()
{
    if (const auto doubt = time().proven().doubt())
        return timesync::inWords(*doubt);
    const auto* bridge = messaging::furthestBehind(*bridges().all());
    if (bridge == nullptr || bridge->second.through >= applied().lastSeq ||
        bridge->second.works(time().clusterNow()))
        return {};
    return "the bridge " + bridge->first + " needs the messages after " +
           std::to_string(bridge->second.through.value) +
           ", and retention waits for it. To stop waiting: dsmsg bridges remove " + bridge->first;
}

void Replica::received(ServerId from, raft::Message message)
{
    members_.heard(message);
    catchUp_.heard(message);
    engine_.run(raft::Received{from, std::move(message)});
}

void Replica::met(raft::PeerIdentified peer)
{
    tokenWatch_.met(peer.server);
    engine_.run(std::move(peer));
}

void Replica::lost(ServerId peer)
{
    forwarding_.lost(peer);
    serving_.lost(peer);
    requestForwarding_.lost(peer);
    engine_.run(raft::PeerDisconnected{peer});
}

void Replica::passed(ServerId from, std::string_view data)
{
    if (engine_.stopped())
        return;
    auto message = decode(data);
    if (!message)
        return ports_.watcher.noticed({Severity::Warning, "parcel_refused", message.error().text});
    std::visit(
        [&](auto& content) {
            if constexpr (requires { tokenWatch_.received(from, content); })
                tokenWatch_.received(from, content);
            else if constexpr (requires { ports_.unstored(content); })
                ports_.unstored(std::move(content));
            else if constexpr (requires { serving_.received(from, content); })
                serving_.received(from, std::move(content));
            else if constexpr (requires { requestForwarding_.received(from, content); })
                requestForwarding_.received(from, std::move(content));
            else
                forwarding_.received(from, std::move(content));
        },
        *message);
}

void Replica::stepped(const raft::Ready& ready)
{
    each([&](Part& part) { part.stepped(ready); });
    const bool leads = core_.role() == raft::Role::Leader;
    if (leads == led_ && (!leads || core_.term() == ledTerm_))
        return;
    const bool led = std::exchange(led_, leads);
    ledTerm_ = core_.term();
    if (led)
        each([](Part& part) { part.leadershipLost(); });
    each([](Part& part) { part.leadershipChanged(); });
}

void Replica::applied(const StateReport& report)
{
    engine_.applied(report);
    each([&](Part& part) { part.applied(report); });
    engine_.run(raft::Applied{report.state.index});
}

void Replica::spaceIs(const SpaceGauge::Free& free)
{
    firstRoom_.freeSpaceIs(free.disk);
    compaction_.spaceIs(free);
    if (!engine_.stopped())
        catchUp_.spaceChecked();
}

void Replica::endTurn()
{
    if (!engine_.stopped()) {
        each([](Part& part) { part.endTurn(); });
        engine_.endTurn();
    }
    engine_.turnEnds();
    if (engine_.stopped())
        return;
    bool waits = false;
    each([&](Part& part) {
        part.settle();
        waits = waits || part.waits();
    });
    if (waits && expiry_ == Instant::max())
        expiry_ = engine_.now() + expiryInterval;
}

Instant Replica::deadline() const
{
    if (engine_.stopped())
        return Instant::max();
    return std::min({core_.deadline(), engine_.deadline(), expiry_, clocks_.deadline(), retention_.deadline(),
                     deliveries_.deadline(), divergence_.deadline(), queues_.deadline(), sessions_.deadline(),
                     tokenWatch_.deadline(), catchUp_.deadline(), roomWatch_.deadline()});
}

void Replica::timePassed()
{
    const Instant now = engine_.now();
    if (core_.deadline() <= now)
        engine_.run(raft::Tick{});
    each([now](Part& part) {
        if (part.deadline() <= now)
            part.timePassed();
    });
    if (expiry_ <= now) {
        expiry_ = Instant::max();
        each([now](Part& part) { part.expire(now); });
    }
    engine_.timePassed();
}

raft::Status Replica::status(Instant now) const
{
    raft::Status status = core_.status(now);
    status.applied = applied().index;
    if (stopped()) {
        status.role = raft::Role::Follower;
        status.serving = false;
        status.leader = status.transferTo = {};
        status.peers.clear();
    }
    return status;
}

void Replica::stop(const std::string& why)
{
    engine_.stop(why);
    each([&](Part& part) { part.stop(why); });
}

void Replica::shutDown()
{
    engine_.used(); // stop gathering entries
    engine_.endTurn();
    clocks_.leaveNote();
    stop("this node is shutting down");
}

} // namespace dsmsg::replica
