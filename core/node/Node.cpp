// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/Node.h"

#include <algorithm>

#include <QLoggingCategory>

#include "core/base/Assert.h"
#include "core/base/EpollDispatcher.h"
#include "core/base/Random.h"
#include "core/base/Sort.h"
#include "core/node/ApplyWorker.h"
#include "core/node/FaultController.h"
#include "core/node/LogWorker.h"
#include "core/node/NodeGateway.h"
#include "core/node/RaftDriver.h"
#include "core/node/RunIn.h"
#include "core/node/TimeNote.h"
#include "core/storage/directory/Quarantine.h"
#include "core/storage/snapshots/SnapshotInstall.h"

Q_LOGGING_CATEGORY(lcNodeStart, "dsmsg.start")

namespace dsmsg::node {

namespace {

std::string wayToMove(const raft::Configuration& configuration, const NodeOptions& options)
{
    const std::string recover =
        "dsmsg recover " + options.dataDirectory.toStdString() + " --url " + options.advertiseUrl;
    if (configuration.members.size() == 1)
        return "To move it with all its data, run: " + recover;
    return "To move one node while the others run, replace it by an empty one with a new id: dsmsg cluster add NEW-ID " +
           options.advertiseUrl + " --replaces " + options.id + ". To move all nodes, stop them, run " +
           recover +
           " --i-accept-loss on the one that led last, start it without peers, and let the others join it with empty directories.";
}

/// Warns of nearby data directories with this node's id: a wrong --data-dir would look like lost data.
void warnOfNamesakes(const storage::DataDirectory& directory)
{
    for (const QString& other : directory.namesakesNearby())
        qCWarning(
            lcNodeStart,
            "This node starts without data in %s, but %s holds the data of a node with its id. If that is its data, stop it, and start it with that --data-dir.",
            qPrintable(directory.path()), qPrintable(other));
}

} // namespace

[[gnu::cold]] Node::Node(NodeOptions options, const Clock& clock)
    : options_(std::move(options))
    , clock_(clock)
{
}

Result<std::unique_ptr<Node>> Node::start(NodeOptions options, const Clock& clock)
{
    auto node = startOnce(options, clock);
    if (node || node.error().kind != Error::Kind::Corrupt)
        return node;
    // Damage on the disk shows again when it is read again; a transient read error does not.
    storage::forgetCached(options.dataDirectory);
    return startOnce(std::move(options), clock);
}

Result<std::unique_ptr<Node>> Node::startOnce(NodeOptions options, const Clock& clock)
{
    std::unique_ptr<Node> node(new Node(std::move(options), clock));
    if (auto started = node->startUp(); !started)
        return started.error();
    return node;
}

void Node::startThread(QThread& thread, const char* name)
{
    thread.setObjectName(QLatin1String(name));
    thread.setEventDispatcher(new EpollDispatcher);
    thread.start();
}

[[gnu::cold]] Result<void> Node::startUp()
{
    auto directory = storage::DataDirectory::open(options_.dataDirectory, options_.id);
    if (!directory)
        return directory.error();
    directory_ = std::move(*directory);
    // A list that misses this node by mistake must leave no mark: it would keep the founders from ever
    // forming.
    const bool joinsOnly = !options_.joinUrls.empty() && !options_.isFounder();
    if (joinsOnly && options_.joinUrls.size() == 1) {
        if (auto joins = directory_->setJoinsOnly(); !joins)
            return joins.error();
    }
    if (auto allowed = allowFaults(); !allowed)
        return allowed.error();

    // The workers call back into the driver, which is made last; nothing is queued to them before it exists.
    const auto toDriver = [this](auto function) {
        QMetaObject::invokeMethod(
            driver_.get(),
            [driver = driver_.get(), function = std::move(function)]() mutable { function(*driver); },
            Qt::QueuedConnection);
    };
    log_ = std::make_unique<LogWorker>(
        *directory_, LogWorker::Settings{options_.diskReserveBytes, options_.scrubInterval}, clock(),
        LogWorker::Callbacks{
            [toDriver](WriteId through, Duration sync) {
                toDriver([=](RaftDriver& driver) { driver.persisted(through, sync); });
            },
            [toDriver](raft::LogReadRequest request, std::vector<raft::EntryPtr> entries) {
                toDriver([request, entries = std::move(entries)](RaftDriver& driver) mutable {
                    driver.logRead(request, std::move(entries));
                });
            },
            [toDriver](const DiskLook& look) {
                toDriver([look](RaftDriver& driver) { driver.diskSpace(look); });
            },
            [toDriver](std::string why) {
                toDriver([why = std::move(why)](RaftDriver& driver) { driver.failed(why); });
            }});
    apply_ = std::make_unique<ApplyWorker>(
        *directory_,
        ApplyWorker::Settings{options_.diskReserveBytes, options_.scrubInterval, answerBudget_,
                              options_.sharedLimits, options_.sessionsHold},
        ApplyWorker::Callbacks{
            [this, toDriver](ApplyReport report) {
                access_.set(report.access);
                access_.set(report.fanOut);
                seqs_.follow(report.state);
                toDriver([report = std::move(report)](RaftDriver& driver) { driver.applied(report); });
            },
            [toDriver](std::vector<RecentDelivery> recent) {
                toDriver([recent = std::move(recent)](RaftDriver& driver) { driver.delivered(recent); });
            },
            [toDriver](raft::SnapshotRead piece) {
                toDriver([piece = std::move(piece)](RaftDriver& driver) mutable {
                    driver.pieceRead(std::move(piece));
                });
            },
            [toDriver](const replica::StoredPiece& stored) {
                toDriver([stored](RaftDriver& driver) { driver.pieceStored(stored); });
            },
            [toDriver](replica::StatePort::Then then) {
                toDriver([then = std::move(then)](RaftDriver&) { then(); });
            },
            [toDriver](std::string why) {
                toDriver([why = std::move(why)](RaftDriver& driver) { driver.failed(why); });
            },
            [toDriver] { toDriver([](RaftDriver& driver) { driver.backedUp(); }); }});

    startThread(logThread_, "dsmsg-log");
    startThread(applyThread_, "dsmsg-apply");
    startThread(raftThread_, "dsmsg-raft");
    log_->moveToThread(&logThread_);
    apply_->moveToThread(&applyThread_);

    auto restored = runIn(log_.get(), [this] { return log_->open(); });
    if (!restored)
        return restored.error();
    // Until the state reports which entries it shares, all of them count as the log's.
    const std::uint64_t logBytes = directory_->usage().log;
    if (auto completed = storage::completeInstall(*directory_, restored->base); !completed)
        return completed.error();
    const auto lostTail = [this](LogIndex stored) {
        return runIn(log_.get(), [&] { return log_->appliedAfter(stored); });
    };
    auto applied = runIn(apply_.get(), [&] { return apply_->open(lostTail); });
    if (!applied)
        return applied.error();
    if (auto belongs = checkBelongs(*restored, applied->state.index); !belongs)
        return belongs.error();
    if (!restored->lastIndex)
        warnOfNamesakes(*directory_);
    restored->applied = applied->state.index;
    access_.set(applied->access);
    access_.set(applied->fanOut);
    seqs_.follow(applied->state);

    raft::Identity identity{directory_->server(), options_.id, options_.advertiseUrl, options_.peerUrls,
                            joinsOnly || directory_->joinsOnly()};
    identity.awaitsCallers = options_.isFounder();
    identity.initialUrls.push_back(options_.advertiseUrl);
    sortAscending(identity.initialUrls);

    QObject inRaftThread;
    inRaftThread.moveToThread(&raftThread_);
    runIn(&inRaftThread, [&] {
        const RaftDriver::Found found{std::move(*restored), logBytes, std::move(*applied),
                                      readTimeNote(*directory_)};
        driver_ = std::make_unique<RaftDriver>(options_, identity, found, clock(), systemSeed(),
                                               RaftDriver::Workers{log_.get(), apply_.get()}, access_);
        if (faults_)
            connect(driver_.get(), &RaftDriver::peerIdentified, faults_.get(), &FaultController::peerMet);
        driver_->start();
        inRaftThread.moveToThread(nullptr);
    });
    connect(driver_.get(), &RaftDriver::stoppedWriting, this, &Node::stoppedWriting);
    return {};
}

[[gnu::cold]] Result<void> Node::checkBelongs(const raft::Restored& restored, LogIndex applied) const
{
    const auto refused = [this](const std::string& what) {
        return Error{Error::Kind::Refused,
                     "The data directory " + options_.dataDirectory.toStdString() + " " + what};
    };
    if (applied > restored.lastIndex) {
        return Error{Error::Kind::Corrupt, "The data directory " + options_.dataDirectory.toStdString() +
                                               " is damaged: state.db has applied entry " +
                                               std::to_string(applied.value) + ", but the log ends at " +
                                               std::to_string(restored.lastIndex.value) +
                                               ". This node must not vote with it"};
    }
    const auto configuration = restored.configurationEntries.empty()
                                   ? Result<raft::Configuration>(restored.base.configuration)
                                   : raft::decodeConfiguration(restored.configurationEntries.back()->data);
    if (!configuration)
        return configuration.error();
    if (!configuration->formed())
        return {};
    const raft::Member* own = configuration->find(directory_->server());
    if (own != nullptr && own->url != options_.advertiseUrl) {
        return refused("belongs to a node at " + own->url + ", but this one is started as " +
                       options_.advertiseUrl + ". Start it with the address it had. " +
                       wayToMove(*configuration, options_));
    }
    // A founder may be alone, as after a restore: the other founders join it.
    const bool known = options_.peerUrls.empty() || options_.isFounder() ||
                       std::ranges::any_of(options_.peerUrls, [&](const std::string& url) {
                           return configuration->findUrl(url) != nullptr;
                       });
    if (!known && own != nullptr && configuration->members.size() == 1) {
        return refused(
            "belongs to a cluster of one node (" + toHex(configuration->cluster) +
            "): none of the nodes in --peers is a member of it. To keep its data, start this node without "
            "peers. Then start each further node with an empty directory and --join " +
            own->url +
            ", and "
            "give all of them peers once they are members.");
    }
    if (!options_.hasOthers() && configuration->members.size() > 1)
        qCWarning(lcNodeStart,
                  "This node is one of several, but has neither --peers nor --join. Set one of them: if "
                  "it lost its directory, it would form a new, empty cluster.");
    if (!known) {
        return refused(
            "belongs to another cluster (" + toHex(configuration->cluster) +
            "): none of the nodes in --peers is a member of it. Correct --peers, or use another directory.");
    }
    return {};
}

std::unique_ptr<Gateway> Node::makeGateway()
{
    return std::make_unique<NodeGateway>(*driver_, seqs_, access_, faults_.get(), answerBudget_);
}

net::Acceptor::Destination Node::peerDestination()
{
    return {driver_.get(), [driver = driver_.get()](QTcpSocket* socket) { driver->adoptPeerSocket(socket); }};
}

const Clock& Node::clock() const
{
    if (faultClock_)
        return *faultClock_;
    return clock_;
}

Result<void> Node::allowFaults()
{
    if (!options_.faultInjection)
        return {};
    auto vfs = storage::FaultVfs::install(directory_->path());
    if (!vfs)
        return vfs.error();
    faultVfs_ = std::move(*vfs);
    faultClock_ = std::make_unique<FaultClock>(clock_);
    const auto toDriver = [this](auto function) {
        QMetaObject::invokeMethod(driver_.get(), std::move(function), Qt::QueuedConnection);
    };
    faults_ = std::make_unique<FaultController>(
        FaultController::Subjects{
            faultVfs_->faults(), *faultClock_,
            [this, toDriver](std::vector<ActiveFault> active) {
                toDriver([driver = driver_.get(), active = std::move(active)]() mutable {
                    driver->faultsChanged(active);
                });
            },
            // Standing still is the fault: here, and nowhere else, the Raft thread waits.
            [toDriver](std::shared_ptr<QSemaphore> end, Milliseconds lasts) {
                toDriver(
                    [end = std::move(end), lasts] { end->tryAcquire(1, static_cast<int>(lasts.count())); });
            }},
        options_.peerUrls);
    startThread(faultThread_, "dsmsg-faults");
    faults_->moveToThread(&faultThread_);
    return {};
}

void Node::endFaults()
{
    if (!faults_)
        return;
    if (driver_)
        runIn(faults_.get(), [this] { faults_->heal(std::nullopt); });
    FaultController* controller = faults_.release();
    runIn(controller, [controller] { controller->deleteLater(); });
    faultThread_.quit();
    faultThread_.wait();
}

void Node::kill()
{
    DSMSG_ASSERT(faultVfs_ != nullptr, "only a node with fault injection can be killed");
    disconnect(driver_.get(), &RaftDriver::stoppedWriting, this, nullptr);
    driver_->silence(); // before the disk fails, or it would still say that it did
    faultVfs_->faults()->die();
}

Node::~Node()
{
    // First of all: a paused Raft thread could not be asked to stop.
    endFaults();
    if (driver_)
        runIn(driver_.get(), [this] { driver_->stop(); });
    // The workers finish what was queued to them, and their last callbacks find a driver that only listens.
    if (logThread_.isRunning())
        runIn(log_.get(), [this] { log_->close(); });
    if (applyThread_.isRunning())
        runIn(apply_.get(), [this] { apply_->close(); });
    for (QThread* thread : {&logThread_, &applyThread_}) {
        thread->quit();
        thread->wait();
    }
    if (driver_) {
        RaftDriver* driver = driver_.release();
        runIn(driver, [driver] { driver->deleteLater(); });
    }
    raftThread_.quit();
    raftThread_.wait();
}

} // namespace dsmsg::node

#include "moc_Node.cpp"
