// SPDX-License-Identifier: GPL-3.0-or-later
//
// Settings are drawn small in most seeds: windows of a few messages, caches of a few entries, so that every
// bound is reached within seconds instead of hours.
#include "app/sim/world/World.h"

#include <algorithm>

#include "app/sim/checkers/Clocks.h"
#include "app/sim/world/Describe.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

constexpr Duration livenessBound = seconds(30); // a leader unsure of its clock takes no message for 10 s
constexpr Duration safetyOnly = seconds(5);     ///< how long a cluster that lost too much is still watched

int drawNodes(Random& random)
{
    const std::uint64_t draw = random.below(10);
    return draw == 0 ? 1 : draw < 7 ? 3 : 5;
}

/// Some machines go by a time server, some by their battery.
Duration drawWallError(Random& random)
{
    const std::int64_t most = random.chance(1, 3) ? 5000 : random.chance(1, 2) ? 300000 : 3000000;
    return Duration(random.between(-most, most + 1));
}

raft::Settings drawCore(Random& random)
{
    raft::Settings settings;
    if (random.chance(3, 4)) {
        settings.appendBytesMax = 200 + random.below(4000);
        settings.inflightBytesMax = 500 + random.below(16000);
        settings.inflightMessagesMax = 1 + random.below(16);
        settings.uncommittedBytesMax = 2000 + random.below(40000);
        settings.cacheBytesMax = random.below(20000);
        settings.pendingReadsMax = 1 + random.below(8);
    }
    return settings;
}

replica::Settings drawSettings(Random& random, int nodes)
{
    replica::Settings settings;
    settings.raft = drawCore(random);
    settings.mode = replica::modeOf(random.chance(3, 4));
    settings.quorum = random.chance(1, 10) ? static_cast<std::uint32_t>(nodes) : 2;
    settings.time.roundInterval = milliseconds(random.between(1000, 15000));
    settings.writeTimeout = milliseconds(random.between(300, 3000));
    if (random.chance(3, 4))
        settings.logKept = {1u << 30, random.below(40)};
    settings.orderingWindow = milliseconds(random.between(10, 3000));
    settings.sessionTimeout = {}; // the least that the election timeout allows
    if (random.chance(1, 2))
        settings.orderingBufferMax = 1 + random.below(40);
    settings.retentionInterval = milliseconds(random.between(50, 1500));
    settings.ordersPerEntryMax = 1 + random.below(5);
    settings.inboxAcksWaitingMax = 1 + random.below(20);
    settings.batchBytesMax = 200 + random.below(8000);
    settings.batchMessagesMax = 1 + random.below(20);
    settings.entriesInFlightMax = 1 + random.below(4);
    settings.bytesInFlightMax = 4 * settings.batchBytesMax;
    if (random.chance(1, 2)) // simulated batches never have hundreds of jobs
        settings.queueBatchLarge = 1;
    if (random.chance(1, 2)) // traffic is never steady for long, and clients use every node
        settings.applying = {Milliseconds(random.between(1, 30)), Milliseconds(random.between(0, 20)),
                             Milliseconds(random.between(20, 200)), Milliseconds(random.between(0, 100))};
    return settings;
}

/// Draws limits that are mostly tiny: leaves of a few rows, a cache of a few leaves, steps of a few jobs.
queues::QueueLimits drawQueueLimits(Random& random)
{
    queues::QueueLimits limits;
    if (random.chance(7, 8))
        limits.pages.leafBytes = 60 + random.below(240);
    if (random.chance(3, 4))
        limits.pages.cacheBytes = 200 + random.below(4000);
    if (random.chance(3, 4))
        limits.slice = 1 + random.below(random.chance(1, 2) ? 8 : 100);
    if (random.chance(1, 6))
        limits.leases = 4 + random.below(20);
    if (random.chance(3, 4))
        limits.recentRemovals = random.below(8);
    if (random.chance(3, 4))
        limits.removalBytes = random.below(1000);
    return limits;
}

} // namespace

World::World(const WorldOptions& options)
    : lab_(options.seed, options.trace)
    , random_(lab_.dice())
    , initial_(options.nodes ? *options.nodes : drawNodes(random_))
    , count_(initial_ + (initial_ < 5 ? 2 : 1))
    , edges_(random_.chance(1, 2))
    , smallDisks_(random_.chance(1, 6))
{
    lab_.cluster.initialSlots = static_cast<std::size_t>(initial_);
    lab_.cluster.nodes.resize(static_cast<std::size_t>(count_));
    network_ = std::make_unique<SimNetwork>(lab_.events, lab_.dice(), lab_.coverage, count_);
    links_ = std::make_unique<PeerLinks>(
        lab_.events, lab_.dice(), *network_, count_,
        PeerLinks::Hooks{.running = [this](int slot) { return node(slot).up(); },
                         .compatible = [this](int a, int b) { return compatible(a, b); },
                         .hello = [this](int from, int to) { return hello(from, to); },
                         .broken =
                             [this](int at, int gone) {
                                 lab_.coverage.seen(Kind::Disconnect);
                                 lab_.trace.line(nameOfSlot(at), " sees that ", nameOfSlot(gone), " is gone");
                                 node(at).process()->tell(
                                     [peer = node(gone).server()](replica::Replica& replica) {
                                         replica.lost(peer);
                                     });
                             }});
    SimNode::Options machine = drawMachine();
    // Uses a separate generator, so that the rest of a seed's history does not depend on this choice.
    constexpr std::uint64_t seedsToOne = 16;
    machine.realStorage = options.realStorage.value_or(Random(~options.seed).chance(1, seedsToOne));
    if (machine.realStorage) {
        lab_.coverage.seen(Kind::RealStorage);
        lab_.trace.line("the nodes store on SQLite, too");
    }
    const std::vector<std::string> initialUrls = machine.initialUrls;
    // In half of the seeds some nodes run an earlier release, and are upgraded at a later start.
    const bool mixed = random_.chance(1, 2);
    // In a fifth of the seeds each node has a mode of its own. A separate generator, as above.
    Random modes(options.seed * 3);
    const bool modesDiffer = modes.chance(1, 5);
    for (int slot = 0; slot < count_; ++slot) {
        machine.slot = slot;
        if (modesDiffer)
            machine.settings.mode = replica::modeOf(modes.chance(1, 3));
        machine.level =
            mixed && slot < initial_ && random_.chance(1, 2) ? dsmsg::levelOf(oldestMember) : raft::nodeLevel;
        machine.wallError = drawWallError(random_);
        machine.clockRate = random_.between(-250, 251);
        machine.url = text("http://", nameOfSlot(slot), ":8000");
        machine.initialUrls = slot < initial_ ? initialUrls : std::vector<std::string>{};
        nodes_.push_back(std::make_unique<SimNode>(lab_, *this, machine));
        checkpointLater(node(slot));
        operateLater(node(slot));
    }
    lookAtClocksLater();
    addClients();
    addConsumers();
    addQueueUsers();
    administrator_ = std::make_unique<Administrator>(lab_, nodes_);
    faults_ = std::make_unique<FaultPlan>(
        lab_, Victims{nodes_, *network_, *links_, LinkQuality{}, SimDisk::Speed{}});
    for (int slot = 0; options.seed % 3 == 0 && slot < count_; ++slot)
        devices_.push_back(std::make_unique<Devices>(lab_, node(slot)));
    if (options.seed % 4 == 1)
        addRoomOperator();
}

SimNode::Options World::drawMachine()
{
    SimNode::Options machine;
    for (int slot = 0; slot < initial_; ++slot)
        machine.initialUrls.push_back(text("http://", nameOfSlot(slot), ":8000"));
    machine.settings = drawSettings(random_, initial_);
    machine.queueLimits = drawQueueLimits(random_);
    machine.tendsQueues = random_.chance(1, 2);
    machine.snapshotChunkBytes = 1 + random_.below(random_.chance(1, 3)   ? 20000
                                                   : random_.chance(1, 2) ? 500
                                                                          : 50);
    if (smallDisks_) {
        machine.settings.diskReserveBytes = 200'000;
        machine.diskBytes = machine.settings.diskReserveBytes + 80'000 + random_.below(40'000);
    }
    return machine;
}

void World::addClients()
{
    Client::Options client;
    client.nodes = count_;
    client.edges = edges_;
    client.pause = milliseconds(random_.between(40, 400));
    client.atOnceMax = static_cast<std::uint32_t>(random_.between(1, 20));
    client.payloadBytesMax = smallDisks_ ? 600 : random_.chance(1, 5) ? 5000 : 200;
    for (client.number = 1; client.number <= 3; ++client.number) {
        client.jobsOnly = client.number == 3 && random_.chance(1, 2);
        if (client.jobsOnly) // queues get a backlog
            client.pause = milliseconds(random_.between(30, 100));
        clients_.push_back(std::make_unique<Client>(
            lab_, client,
            [this](int slot, const Request& request, const Answer& answer) { call(slot, request, answer); }));
    }
    ReadingClient::Options reader;
    reader.nodes = count_;
    reader.pause = milliseconds(random_.between(20, 300));
    for (reader.number = 1; reader.number <= 2; ++reader.number) {
        readers_.push_back(std::make_unique<ReadingClient>(
            lab_, reader, [this](int slot, const ReadDemand& demand, const ReadAnswer& answer) {
                callForRead(slot, demand, answer);
            }));
    }
}

void World::addConsumers()
{
    const auto calls = [this](auto order) {
        return [this, order](int slot, const auto& request, const OrderAnswer& answer) {
            callForOrder(
                slot,
                [order, request](SimProcess& process, OrderAnswer told) {
                    (process.*order)(request, std::move(told));
                },
                answer);
        };
    };
    Consumer::Options consumer;
    consumer.nodes = count_;
    consumer.pause = milliseconds(random_.between(30, 500));
    for (consumer.number = 1; consumer.number <= 5; ++consumer.number) {
        // The last two share an inbox.
        consumer.recipient = text("client", std::min(consumer.number, 4) - 1);
        consumers_.push_back(std::make_unique<Consumer>(
            lab_, consumer,
            Consumer::Calls{.read = [this](int slot, const InboxDemand& demand,
                                           const InboxAnswer& answer) { callForInbox(slot, demand, answer); },
                            .acknowledge = calls(&SimProcess::acknowledgeInbox),
                            .set = calls(&SimProcess::setCursor)}));
    }
    retention_ = std::make_unique<RetentionClient>(lab_, count_, calls(&SimProcess::setRule));
    keeper_ = std::make_unique<TokenKeeper>(lab_, count_, calls(&SimProcess::changeToken));
    stranger_ = std::make_unique<Stranger>(
        lab_, count_, *keeper_,
        [this](int slot, const Request& request, const Answer& answer) { call(slot, request, answer); });
}

void World::addQueueUsers()
{
    JobWorker::Options worker;
    worker.nodes = count_;
    worker.edges = edges_;
    worker.graphs = random_.chance(2, 3);
    worker.putsOffGroups = random_.chance(1, 2);
    worker.pause = milliseconds(random_.between(30, 1500));
    const auto call = [this](int slot, const replica::LeaderRequest& request, const JobsAnswer& answer) {
        callForJobs(slot, request, answer);
    };
    for (worker.number = 1; worker.number <= 4; ++worker.number)
        workers_.push_back(std::make_unique<JobWorker>(lab_, worker, call));
    manager_ = std::make_unique<QueueManager>(lab_, count_, call);
    if (worker.graphs) {
        graphSender_ = std::make_unique<GraphSender>(lab_, count_, call);
        flowOperator_ = std::make_unique<FlowOperator>(lab_, count_, call);
    }
    if (random_.chance(2, 3))
        groupManager_ = std::make_unique<GroupManager>(lab_, count_, call);
}

void World::addRoomOperator()
{
    roomOperator_ = std::make_unique<RoomOperator>(
        lab_, RoomOperator::Calls{.command = std::bind_front(&World::callForOrder, this),
                                  .send = std::bind_front(&World::call, this),
                                  .restartNode = [this] { faults_->restartOne(); }});
}

World::~World() = default;

WorldResult World::run()
{
    faults_->begin();
    administrator_->start();
    for (const auto& client : clients_)
        client->start();
    for (const auto& reader : readers_)
        reader->start();
    for (const auto& consumer : consumers_)
        consumer->start();
    for (const auto& worker : workers_)
        worker->start();
    for (const auto& devices : devices_)
        devices->start();
    manager_->start();
    if (graphSender_) {
        graphSender_->start();
        flowOperator_->start();
    }
    if (groupManager_)
        groupManager_->start();
    retention_->start();
    if (roomOperator_)
        roomOperator_->start();
    if (random_.chance(2, 3)) {
        keeper_->start();
        stranger_->start();
    }
    runUntil(Duration(random_.between(10000000, 30000000)));
    administrator_->finish();
    retention_->finish();
    if (roomOperator_)
        roomOperator_->finish();
    keeper_->finish();
    stranger_->finish();
    if (random_.chance(1, 10)) { // schedules miss ticks
        faults_->stopEverything();
        runUntil(lab_.events.now() + seconds(random_.between(60, 70)));
    }
    faults_->healEverything();
    healedTime();
    tryRoom();

    WorldResult result;
    result.violation = lab_.judge.violation();
    result.traceHash = lab_.trace.hash();
    result.tail.assign(lab_.trace.tail().begin(), lab_.trace.tail().end());
    const Removals::Causes& causes = lab_.judge.removals().causes();
    lab_.coverage.add(Kind::RemovedByTtl, causes.ttl);
    lab_.coverage.add(Kind::RemovedByAge, causes.age);
    lab_.coverage.add(Kind::RemovedByCount, causes.count);
    lab_.coverage.add(Kind::RemovedByBytes, causes.bytes);
    lab_.coverage.add(Kind::RemovedAsDone, causes.done);
    lab_.coverage.add(Kind::RoomTrimmed, causes.room);
    lab_.coverage.add(Kind::IdForgotten, causes.forgotten);
    lab_.coverage.add(Kind::IdStoredAgain, lab_.judge.committed().storedAgain());
    lab_.coverage.add(Kind::PassedOverNotDue, causes.pastNotDue);
    lab_.coverage.add(Kind::JobsTicked, lab_.judge.ticks().sent());
    lab_.coverage.add(Kind::GraphCancelled, lab_.judge.committed().queues().cancelledSuccessors());
    lab_.coverage.add(Kind::GroupAtConcurrency, lab_.judge.groups().counts().atConcurrency);
    lab_.coverage.add(Kind::GroupAtRate, lab_.judge.groups().counts().atRate);
    lab_.coverage.add(Kind::GroupPassedOver, lab_.judge.groups().counts().pastPaused);
    lab_.coverage.add(Kind::ForesightKept, lab_.judge.foresight().kept());
    lab_.coverage.add(Kind::ForesightLost, lab_.judge.foresight().lost());
    const SessionModel& sessions = lab_.judge.committed().sessions();
    lab_.coverage.add(Kind::SessionBatchRepeated, sessions.repeatedBatches());
    lab_.coverage.add(Kind::SessionRunEnded, sessions.endedRuns());
    lab_.coverage.add(Kind::WillPublished, sessions.wills());
    result.coverage = lab_.coverage;
    result.nodes = count_;
    result.events = eventCount_;
    result.messages = acknowledged();
    result.duration = lab_.events.now();
    result.recovery = recovery_;
    return result;
}

void World::runUntil(SimTime end)
{
    bool over = false;
    lab_.events.at(end, [&over] { over = true; });
    constexpr std::uint64_t eventsMax = 2000000;
    while (!over && !lab_.judge.violation() && lab_.events.runOne()) {
        if (++eventCount_ == eventsMax)
            lab_.judge.condemn({"Calm", text("more than ", eventsMax, " events: something spins")});
    }
}

void World::healedTime()
{
    const SimTime healed = lab_.events.now();
    if (!lab_.progressDue)
        return runUntil(healed + safetyOnly);
    for (const auto& client : clients_) {
        client->finish();
        client->sendOne();
    }
    for (const auto& reader : readers_)
        reader->finish();
    for (const auto& consumer : consumers_)
        consumer->finish();
    for (const auto& worker : workers_)
        worker->finish();
    for (const auto& devices : devices_)
        devices->finish();
    manager_->finish();
    if (graphSender_) {
        graphSender_->finish();
        flowOperator_->finish();
    }
    if (groupManager_)
        groupManager_->finish();
    if (smallDisks_) // frees disk space, which the clients need for their last messages
        retention_->makeRoom();
    SimTime deadline = healed + livenessBound;
    std::uint64_t pieces = lab_.coverage.count(Kind::SnapshotPiece);
    while (!lab_.judge.violation() && !converged()) {
        // A long outage leaves many jobs of one key, which run one after the other. So do the pieces of a
        // snapshot, of which a seed with tiny ones has thousands.
        const std::uint64_t piecesBefore = std::exchange(pieces, lab_.coverage.count(Kind::SnapshotPiece));
        if (std::ranges::all_of(clients_, [](const auto& client) { return client->open() == 0; }) &&
            (pieces > piecesBefore || !unfinishedJobs().empty()))
            deadline =
                std::clamp(lab_.events.now() + livenessBound / 3, deadline, healed + 4 * livenessBound);
        if (lab_.events.now() > deadline) {
            lab_.judge.condemn({"Liveness", text((deadline - healed).count() / 1000000,
                                                 " s after everything was healed: ", describeDivergence())});
            return;
        }
        runUntil(lab_.events.now() + milliseconds(50));
    }
    recovery_ = lab_.events.now() - healed;
    for (const auto& each : nodes_) {
        const raft::Member* member = lab_.judge.committed().configuration().find(each->server());
        if (each->everWiped() && member != nullptr && member->role == raft::MemberRole::Voter)
            lab_.coverage.seen(Kind::Readmitted);
    }
}

void World::tryRoom()
{
    // A cluster that never took a room may run an earlier release. Small disks fill before the room does.
    if (!lab_.progressDue || !lab_.judge.removals().room().wasEverSet() || smallDisks_)
        return;
    const SimTime deadline = lab_.events.now() + 3 * livenessBound;
    while (!lab_.judge.violation()) {
        const std::string amiss = roomOperator_->continueTrial();
        if (amiss.empty())
            return lab_.coverage.seen(Kind::RoomDrained);
        if (lab_.events.now() > deadline)
            return lab_.judge.condemn({"RoomTrial", text(amiss, "; ", describeDivergence())});
        runUntil(lab_.events.now() + milliseconds(100));
    }
}

bool World::converged() const
{
    const bool busy =
        std::ranges::any_of(clients_, [](const auto& client) { return client->open() > 0; }) ||
        std::ranges::any_of(readers_, [](const auto& reader) { return !reader->satisfied(); }) ||
        std::ranges::any_of(consumers_, [](const auto& one) { return !one->satisfied(); }) ||
        !unfinishedJobs().empty() || !lab_.judge.committed().sessions().isEmpty();
    if (busy || !unfinishedMembers().empty() ||
        !unsynchronized(lab_.cluster, lab_.judge.committed().configuration()).empty())
        return false;
    const LogIndex end = lab_.judge.committed().last();
    return std::ranges::all_of(nodes_, [&](const auto& each) {
        return lab_.judge.committed().configuration().find(each->server()) == nullptr ||
               (each->up() && each->process()->knowsTokens() && each->applied().index == end &&
                each->view().disk->written.lastIndex() == end &&
                each->applied().delivery.last.value == each->applied().lastSeq.value);
    });
}

/// What is left to be done about the members: a joint change ends, every slot is filled by a node that lives,
/// and whoever joins becomes a voter. Empty when nothing is.
std::string World::unfinishedMembers() const
{
    const raft::Configuration& members = lab_.judge.committed().configuration();
    if (members.joint())
        return "the joint change does not end; ";
    for (const raft::Member& member : members.members) {
        if (lab_.cluster.find(member.server) == nullptr)
            return text(member.url, " belongs to a node that is gone; ");
        if (member.role == raft::MemberRole::Joining)
            return text(member.id, " does not become a voter; ");
    }
    return {};
}

/// Names unfinished work in the queues. It goes by the leader's time: wrong clocks stay wrong after healing.
std::string World::unfinishedJobs() const
{
    const auto leader = std::ranges::find_if(nodes_, [](const auto& each) { return each->leads(); });
    return lab_.judge.flows().unfinished() + lab_.judge.jobs().unfinished(leader != nodes_.end()
                                                                              ? (*leader)->view().time.cluster
                                                                              : trueTime(lab_.events.now()));
}

std::string World::describeDivergence() const
{
    std::string out = unfinishedMembers();
    out += unsynchronized(lab_.cluster, lab_.judge.committed().configuration());
    for (const auto& reader : readers_)
        out += reader->satisfied() ? "" : "a read is not answered; ";
    for (const auto& consumer : consumers_)
        out += consumer->satisfied() ? "" : "a consumer is not done; ";
    out += unfinishedJobs();
    out += lab_.judge.committed().sessions().isEmpty() ? "" : "a session does not end; ";
    for (const auto& client : clients_)
        out += text(client->open(), " open messages; ");
    for (const auto& each : nodes_) {
        if (!each->up())
            continue;
        const NodeView& view = each->view();
        const raft::Status status = each->process()->status();
        out += text(nameOfSlot(each->slot()), ' ', nameOf(view.role), " t", view.term, " last ",
                    view.disk->written.lastIndex(), " commit ", view.commit, " applied ",
                    each->applied().index, "; ");
        if (!each->process()->knowsTokens())
            out += "(its tokens are not current) ";
        if (!status.explain.empty())
            out += text("(", status.explain, ") ");
    }
    return out;
}

std::size_t World::acknowledged() const
{
    std::size_t sum = 0;
    for (const auto& client : clients_)
        sum += client->acknowledged();
    return sum;
}

} // namespace dsmsg::sim
