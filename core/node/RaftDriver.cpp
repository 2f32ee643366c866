// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/RaftDriver.h"

#include <algorithm>

#include "core/base/KernelTime.h"

namespace dsmsg::node {

namespace {

constexpr Milliseconds jsonReplyTime{1000};
constexpr std::size_t slowCopyBytes = std::size_t{4} << 20; ///< takes about 5 ms in fresh memory

net::Self selfOf(const NodeOptions& options, const raft::Identity& identity)
{
    net::Self self;
    self.hello.nodeId = options.id;
    self.hello.url = options.advertiseUrl;
    self.hello.server = identity.server;
    self.hello.initialUrls = identity.initialUrls;
    self.hello.mode = toString(options.mode);
    self.hello.quorum = options.quorum;
    self.secret = options.secret;
    self.oldSecret = options.oldSecret;
    self.tls = options.tls;
    self.allowsAnonymous = options.allowsAnonymous;
    self.fallsBackToClear = options.fallsBackToClear;
    return self;
}

} // namespace

[[gnu::cold]] RaftDriver::RaftDriver(NodeOptions options, const raft::Identity& identity, const Found& found,
                                     const Clock& clock, std::uint64_t seed, Workers workers,
                                     SharedAccess& access)
    : options_(std::move(options))
    , self_(identity.server)
    , clock_(clock)
    , workers_(workers)
    , hub_(selfOf(options_, identity), options_.peerUrls, clock, seed ^ 1, options_.peers, callbacks())
    , reporter_(replica_, hub_, options_, self_, clock, found.state)
    , replica_(options_, identity, {found.log, found.state, found.logBytes, found.time}, clock, seed,
               {*this, *this, *this, reporter_,
                [this](std::vector<replica::Outcome> outcomes) {
                    if (outcomeSink_)
                        outcomeSink_(std::move(outcomes));
                },
                [this] { postEndOfTurn(); },
                [this](messaging::UnstoredBatch batch) { unstored_->add(std::move(batch)); }})
    , json_(options_.secret, options_.oldSecret)
    , timer_(this)
    , second_(this)
    , access_(access)
    , reusableInState_(found.state.reusableBytes)
{
    replica_.time().setKernelTime(synchronizedTime);
    timer_.setSingleShot(true);
    timer_.setTimerType(Qt::PreciseTimer);
    connect(&timer_, &QTimer::timeout, this, [this] { replica_.timePassed(); });
    connect(&second_, &QTimer::timeout, this, [this] {
        reporter_.second();
        const Instant now = clock_.now();
        const UnixTime certain = std::min(replica_.time().clusterNow(), replica_.time().proven().at(now));
        certainAnchor_.store(certain.time_since_epoch() - now.time_since_epoch(), std::memory_order_relaxed);
    });
    second_.start(Milliseconds(1000));
    followMembers();
}

void RaftDriver::start()
{
    QMetaObject::invokeMethod(workers_.log, &LogWorker::startWatching, Qt::QueuedConnection);
}

RaftDriver::~RaftDriver() = default;

net::PeerHub::Callbacks RaftDriver::callbacks()
{
    return {[this](ServerId from, raft::Message message) {
                reporter_.hears(from, message);
                replica_.received(from, std::move(message));
            },
            [this](raft::PeerIdentified peer) {
                Q_EMIT peerIdentified(QString::fromStdString(peer.url), QString::fromStdString(peer.id));
                replica_.met(std::move(peer));
            },
            [this](ServerId server) { replica_.lost(server); },
            [this](ServerId from, const net::StateMark& mark) {
                replica_.marked(from, {mark.index, mark.hash});
            },
            [this](ServerId from, const net::OpaqueFrame& frame) {
                if (frame.kind != peerMessageFrame)
                    return;
                // A forwarded message is copied three times before it is in the log. If it is large, a
                // heartbeat that becomes due meanwhile must go between the copies.
                const auto sendDueHeartbeat = [&] {
                    if (frame.bytes.size() > slowCopyBytes && replica_.leadership().leads() &&
                        !replica_.stopped())
                        replica_.timePassed();
                };
                sendDueHeartbeat();
                replica_.passed(from, frame.bytes);
                sendDueHeartbeat();
            },
            [this](ServerId peer) { replica_.timeAsked(peer); },
            [this](ServerId peer, const net::TimeExchange& told) {
                reporter_.timeTold(peer, told.received - told.sent);
                const net::ClockMark& clock = told.reply.clock;
                replica_.timeTold(peer, {told.sent,
                                         told.reply.received,
                                         told.reply.sent,
                                         told.received,
                                         {clock.run, clock.epoch, clock.anchor}});
            }};
}

void RaftDriver::stop()
{
    hub_.shutDown();
    timer_.stop();
    second_.stop();
    if (silent_) {
        outcomeSink_ = {};
        replica_.stop("this node is shutting down");
    } else {
        replica_.shutDown();
    }
    json_.expire(clock_.now(), replica_.core().term(), true);
}

void RaftDriver::silence()
{
    silent_ = true;
    hub_.silence();
}

void RaftDriver::faultsChanged(const std::vector<ActiveFault>& active)
{
    reporter_.faultsChanged(active);
    hub_.setFaults(linkRules(active));
}

void RaftDriver::failed(const std::string& why)
{
    if (replica_.stopped())
        return;
    reporter_.failed(why);
    replica_.stop("this node's storage failed: " + why);
    access_.set(replica_.tokenKnowledge());
    json_.expire(clock_.now(), replica_.core().term(), true);
    timer_.stop();
    hub_.shutDown();
    Q_EMIT stoppedWriting(QString::fromStdString(why));
}

// --- the turn ---

void RaftDriver::postEndOfTurn()
{
    QMetaObject::invokeMethod(this, &RaftDriver::endTurn, Qt::QueuedConnection);
}

void RaftDriver::endTurn()
{
    replica_.endTurn();
    access_.set(replica_.tokenKnowledge());
    if (replica_.stopped())
        return;
    followMembers();
    wakeAt(replica_.deadline());
}

/// Deadlines move on with almost every turn, so a timer that was set for an earlier one may find nothing to
/// do.
void RaftDriver::wakeAt(Instant deadline)
{
    if (timer_.isActive() && wakesAt_ <= deadline)
        return;
    wakesAt_ = deadline;
    timer_.start(std::chrono::ceil<Milliseconds>(std::max(deadline - clock_.now(), Duration::zero())));
}

/// Links and membership follow the configuration; before there is one the links follow the options.
void RaftDriver::followMembers()
{
    const raft::Raft& core = replica_.core();
    const bool changed = std::exchange(membersVersion_, core.membersVersion()) != core.membersVersion();
    const bool removed = replica_.leadership().removed();
    if (changed || std::exchange(removed_, removed) != removed ||
        membership_.get().cluster != core.announcedCluster())
        membership_.set(membershipOf(replica_, self_, clock_.now()));
    hub_.setCluster(core.announcedCluster());
    hub_.setClusterLevel(core.configuration().level);
    if (changed && core.configuration().formed())
        hub_.setPeers(core.memberUrls());
}

// --- what the workers report ---

void RaftDriver::persisted(WriteId through, Duration sync)
{
    reporter_.synced(sync);
    replica_.persisted(through);
}

void RaftDriver::logRead(const raft::LogReadRequest& request, std::vector<raft::EntryPtr> entries)
{
    replica_.logRead(request, std::move(entries));
}

void RaftDriver::applied(const ApplyReport& report)
{
    reusableInState_ = report.reusableBytes;
    // Jobs can fill the reserve between two timed checks, while the log hardly grows.
    rowBytes_ = std::min(rowBytes_, report.rowBytes);
    if (report.rowBytes - rowBytes_ > options_.diskReserveBytes / 16) {
        rowBytes_ = report.rowBytes;
        QMetaObject::invokeMethod(workers_.log, &LogWorker::checkSpace, Qt::QueuedConnection);
    }
    replica_.applied(report);
    reporter_.applied(report);
}

void RaftDriver::diskSpace(DiskLook look)
{
    look.reusableInState = reusableInState_;
    look.spooled = stateLook_.spooledBytes;
    look.extras = stateLook_.extras.bytes;
    look.largestExtra = stateLook_.extras.largest;
    reporter_.diskIs(look, stateLook_.keeping);
    replica_.spaceIs({look.free, look.reusableInLog, reusableInState_});
    reporter_.stateAsked();
    // The state frees pages after a removal, and gives them back later. There may be no applied entry whose
    // report would show that.
    inApply([this](ApplyWorker& apply) {
        QMetaObject::invokeMethod(
            this,
            [this, found = apply.look()] {
                stateLook_ = found;
                reusableInState_ = found.reusableBytes;
                reporter_.stocksAre(found.stocks);
                reporter_.stateAnswered();
            },
            Qt::QueuedConnection);
    });
}

// --- the routes that reach into the core ---

void RaftDriver::handle(const JsonVoteRequest& request, const replica::AnswerTo<JsonVoteRequest>& answer)
{
    const raft::Raft& core = replica_.core();
    const auto from =
        json_.speaker(core.configuration(), request.candidateId, request.clusterId, request.secret);
    if (!from || replica_.stopped())
        return answer({core.term(), false});
    json_.expectVote(*from, clock_.now() + jsonReplyTime, answer);
    expectReply();
    replica_.received(*from, raft::RequestVote{raft::Ballot::Vote, request.term, request.lastLogIndex,
                                               request.lastLogTerm});
}

void RaftDriver::handle(const JsonAppendRequest& request, const replica::AnswerTo<JsonAppendRequest>& answer)
{
    const raft::Raft& core = replica_.core();
    const auto from =
        json_.speaker(core.configuration(), request.leaderId, request.clusterId, request.secret);
    // A JSON client must not send a regression probe: it could make this node reseed.
    if (!from || replica_.stopped() || request.prevLogIndex >= raft::firstProbeIndex)
        return answer({core.term(), false, {}});
    const auto cannotBeApplied = [](const raft::EntryPtr& entry) {
        return entry->kind == raft::EntryKind::Command && !messaging::checkCommand(entry->data);
    };
    if (std::ranges::any_of(request.entries, cannotBeApplied))
        return answer({core.term(), false, {}});
    json_.expectAppend(*from, clock_.now() + jsonReplyTime, answer);
    expectReply();
    replica_.received(*from, raft::AppendEntries{request.term, request.prevLogIndex, request.prevLogTerm,
                                                 request.leaderCommit, request.entries});
}

void RaftDriver::expectReply()
{
    // A timer may be early by less than a millisecond.
    QTimer::singleShot(jsonReplyTime + Milliseconds(1), this,
                       [this] { json_.expire(clock_.now(), replica_.core().term(), false); });
}

} // namespace dsmsg::node

#include "moc_RaftDriver.cpp"
