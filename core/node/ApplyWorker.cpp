// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/ApplyWorker.h"

#include <algorithm>
#include <span>

#include <QLoggingCategory>

#include "core/node/Damage.h"
#include "core/node/DiskWork.h"
#include "core/node/TimeNote.h"
#include "core/state/retention/RuleMatch.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/snapshots/SnapshotInstall.h"

Q_LOGGING_CATEGORY(lcApply, "dsmsg.apply")

namespace dsmsg::node {

namespace {

constexpr std::size_t recentMax = 5;
constexpr std::chrono::milliseconds recentPause{100};
constexpr std::chrono::milliseconds commitPause{5000};
constexpr std::chrono::milliseconds spaceLook{1000};

Instant bootTime()
{
    return SystemClock().now();
}

} // namespace

[[gnu::cold]] ApplyWorker::ApplyWorker(const storage::DataDirectory& directory, Settings settings,
                                       Callbacks callbacks)
    : directory_(directory)
    , settings_(std::move(settings))
    , callbacks_(std::move(callbacks))
    , recentTimer_(this)
    , scrubTimer_(this)
    , backups_(directory.path(),
               {[this](std::uint64_t position,
                       const messaging::SnapshotReader& reader) -> Result<messaging::StateChunk> {
                    if (!state_)
                        return Error{Error::Kind::Refused,
                                     "this node's storage has failed, or it is shutting down"};
                    return state_->chunk(position, messaging::chunkBytes, reader);
                },
                [this] { return state_ ? state_->machine().applied().lastSeq : Seq(); },
                [this] { return directory_.freeBytes() / 2 > settings_.reserveBytes; }, bootTime,
                callbacks_.backedUp},
               this)
{
    recentTimer_.setSingleShot(true);
    retryTimer_.setSingleShot(true);
    commitTimer_.setSingleShot(true);
    connect(&commitTimer_, &QTimer::timeout, this, &ApplyWorker::commit);
    connect(&retryTimer_, &QTimer::timeout, this, &ApplyWorker::applyPending);
    connect(&recentTimer_, &QTimer::timeout, this, &ApplyWorker::tellRecent);
    connect(&scrubTimer_, &QTimer::timeout, this, &ApplyWorker::scrub);
}

ApplyWorker::~ApplyWorker() = default;

Result<ApplyReport> ApplyWorker::open(const LostTail& lostTail)
{
    auto report = openState(lostTail);
    if (report)
        scrubTimer_.start(settings_.scrubInterval);
    return report;
}

Result<ApplyReport> ApplyWorker::openState(const LostTail& lostTail)
{
    auto opened = storage::StateStore::open(directory_);
    if (!opened)
        return opened.error();
    auto reader = storage::openMessageReader(directory_);
    if (!reader)
        return reader.error();
    store_ = std::move(*opened);
    reader_ = std::move(*reader);
    state_ = std::make_unique<replica::State>(*store_, *reader_,
                                              queues::QueueLimits{.pages = {},
                                                                  .removalBytes = brake_.sliceBytes(),
                                                                  .shared = settings_.sharedLimits,
                                                                  .sessionsHold = settings_.sessionsHold},
                                              settings_.answerBudget, &directory_.tail());
    if (auto loaded = state_->load(); !loaded)
        return loaded.error();
    if (lostTail) {
        // The lost entries are replayed into memory, so that they can be read even if the disk is full.
        const auto replayed = state_->apply(lostTail(store_->applied().index), [] { return false; });
        if (!replayed && replayed.error().kind != Error::Kind::DiskFull)
            return replayed.error();
        commitTimer_.start(0);
    }
    auto recent = readRecent();
    if (!recent)
        return recent.error();
    toldThrough_ = state_->machine().applied().delivery.last;
    ApplyReport report{state_->report(), std::move(*recent), {}, reusableBytes()};
    report.durable = store_->durableIndex();
    postMaintenance();
    return report;
}

Result<std::vector<RecentDelivery>> ApplyWorker::readRecent()
{
    messaging::DeliveryQuery query;
    query.after = DeliverySeq(state_->machine().applied().delivery.last - DeliverySeq(recentMax));
    query.limit = recentMax;
    auto page = reader_->deliveries(query);
    if (!page)
        return page.error();
    std::vector<RecentDelivery> recent;
    for (const messaging::StoredMessage& stored : page->messages)
        recent.push_back({stored.message.msgId, stored.message.sender, stored.message.correctedTs(),
                          stored.message.recipient});
    return recent;
}

void ApplyWorker::tellRecent()
{
    if (!state_)
        return;
    toldThrough_ = state_->machine().applied().delivery.last;
    auto recent = readRecent();
    if (!recent)
        return fail(recent.error());
    callbacks_.delivered(std::move(*recent));
}

void ApplyWorker::apply(std::vector<raft::EntryPtr> entries)
{
    std::ranges::move(entries, std::back_inserter(pending_));
    // What queued up while the last transaction ran goes into one.
    if (!std::exchange(applyPosted_, true))
        QMetaObject::invokeMethod(this, &ApplyWorker::applyPending, Qt::QueuedConnection);
}

void ApplyWorker::applyPending()
{
    applyPosted_ = false;
    for (bool mayGoOn = true; mayGoOn && state_ && !pending_.empty();)
        mayGoOn = applyTerm();
}

bool ApplyWorker::applyTerm()
{
    const Term term = pending_.front()->term;
    const auto isOfTerm = [term](const raft::EntryPtr& entry) { return entry->term == term; };
    const std::span<const raft::EntryPtr> entries(pending_.begin(),
                                                  std::ranges::partition_point(pending_, isOfTerm));
    workCounter_.enter(term, state_->machine());
    const bool hadTail = state_->machine().tail().newest() != nullptr;
    const auto begun = std::chrono::steady_clock::now();
    auto applied = state_->apply(
        entries, [this] { return reclaimIfShort() && brake_.allows(directory_.freeBytes(), bootTime()); });
    if (!applied) {
        if (applied.error().kind == Error::Kind::DiskFull)
            waitForSpace();
        else
            fail(applied.error());
        return false;
    }
    const bool isWhole = applied->entries.size() == entries.size();
    const messaging::Tail& tail = state_->machine().tail();
    if (tail.newest())
        tailNote_.write(*tail.newest()->entry);
    pending_.erase(pending_.begin(), pending_.begin() + std::ssize(applied->entries));
    if (!isWhole && !retryTimer_.isActive())
        retryTimer_.start(fullDiskRetry);

    countRemoved(applied->entries);
    if (applied->state.delivery.last != toldThrough_ && !recentTimer_.isActive())
        recentTimer_.start(recentPause);
    ApplyReport report{std::move(*applied), {}, {}, reusableBytes()};
    report.took = std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - begun);
    report.durable = store_->durableIndex();
    callbacks_.applied(std::move(report));
    tellProgress();
    if (!tail.newest() || tail.isLong() || isShortOfSpace_)
        commit();
    else if (!hadTail || !commitTimer_.isActive())
        commitTimer_.start(commitPause);
    return isWhole;
}

void ApplyWorker::commit()
{
    const auto committed = state_ ? state_->commit() : Result<void>();
    if (committed)
        postMaintenance();
    else if (committed.error().kind == Error::Kind::DiskFull)
        commitTimer_.start(commitPause);
    else
        fail(committed.error());
}

void ApplyWorker::postMaintenance()
{
    if (!std::exchange(maintenancePosted_, true))
        QTimer::singleShot(maintenancePause, this, &ApplyWorker::maintain);
}

/// The result is cached, because it costs a query. It is refreshed periodically, and after every removal.
std::uint64_t ApplyWorker::reusableBytes()
{
    const Instant now = bootTime();
    if (store_ && (!lookedAtIt_ || now - *lookedAtIt_ >= spaceLook)) {
        reusableBytes_ = store_->reusableBytes();
        const auto rules = store_->rules();
        const bool hasRule = rules && !rules->empty() && !rules->front().recipient;
        clusterRule_ = hasRule ? rules->front().limits : messaging::RetentionLimits();
        rules_ = rules ? rules->size() : 0;
        lookedAtIt_ = now;
    }
    return reusableBytes_;
}

StateLook ApplyWorker::look()
{
    if (const Instant began = bootTime(); began >= extrasDue_) {
        extras_ = directory_.extras();
        extrasDue_ =
            began + std::max<Duration>(std::chrono::seconds(2),
                                       200 * std::min<Duration>(bootTime() - began, Milliseconds(300)));
    }
    StateLook look{.reusableBytes = reusableBytes(),
                   .spooledBytes = backups_.spooledBytes(),
                   .keeping = {clusterRule_},
                   .stocks = {.retentionRules = rules_},
                   .extras = extras_};
    if (!state_)
        return look;
    look.keeping.room = state_->machine().room();
    const queues::QueueState& queues = state_->machine().queues();
    for (const auto& [name, queue] : queues.index().all()) {
        look.keeping.openJobs += queues.ledger().find(name) != nullptr ? queue.open() : 0;
        look.stocks.leases += queue.count(messaging::JobStatus::Leased);
    }
    look.stocks.queues = queues.ledger().all().size();
    look.stocks.schedules = queues.schedules().count();
    return look;
}

Result<Figures> ApplyWorker::sampleQueues()
{
    if (!state_)
        return Error{Error::Kind::Refused, "this node's storage has failed, or it is shutting down"};
    return sampler_.sample(state_->machine().queues());
}

Result<WorkCounts> ApplyWorker::countWork()
{
    if (!state_)
        return Error{Error::Kind::Refused, "this node's storage has failed, or it is shutting down"};
    return workCounter_.counts(state_->machine());
}

void ApplyWorker::countRemoved(const std::vector<messaging::AppliedEntry>& entries)
{
    for (const messaging::AppliedEntry& entry : entries) {
        removedMessages_ += entry.removed.size();
        if (!entry.removed.empty())
            lookedAtIt_.reset();
        for (const messaging::RemovedMessage& message : entry.removed)
            removedBytes_ += message.bytes;
    }
}

Result<RetentionStatus> ApplyWorker::retention(const std::optional<messaging::RetentionRule>& only)
{
    if (!state_)
        return Error{Error::Kind::Refused, "this node's storage has failed, or it is shutting down"};
    auto rules = store_->rules();
    if (!rules)
        return rules.error();
    const messaging::AppliedState state = state_->machine().applied();
    if (only)
        *rules = {*only};
    RetentionStatus status{std::move(*rules), state.kept, state.lastSeq,      removedMessages_,
                           removedBytes_,     {},         state.tombstones(), state.forgetting.forgotten};
    const Instant end = bootTime() + Milliseconds(50); // no entry is applied meanwhile
    for (const messaging::RetentionRule& rule : status.rules) {
        if (messaging::matchesNothing(rule, state_->machine(), *reader_))
            status.unmatched.insert(rule.scope());
        if (bootTime() >= end)
            break;
    }
    return status;
}

void ApplyWorker::noteTime(const timesync::ProvenTime::Note& note)
{
    // A failed write only means that the note is missing at the next start.
    if (const auto written = writeTimeNote(directory_, note); !written)
        qCWarning(lcApply, "%s", written.error().text.c_str());
}

void ApplyWorker::waitForSpace()
{
    if (troubles_.met(fullDisk, bootTime()))
        qCWarning(lcApply, "The disk is full; entries from %llu on wait to be applied.",
                  static_cast<unsigned long long>(pending_.front()->index.value));
    reclaimIfShort();
    if (!retryTimer_.isActive())
        retryTimer_.start(fullDiskRetry);
}

/// Errors other than a full disk are ignored here: the store reports them with the next transaction.
bool ApplyWorker::reclaimIfShort()
{
    const bool isShort = isShortOfSpace_ = directory_.freeBytes() < settings_.reserveBytes;
    store_->setShortOfSpace(isShort);
    if (!isShort || bootTime() < reclaimsAt_)
        return !isShort;
    const auto reclaimed = store_->reclaim();
    if (reclaimed || reclaimed.error().kind != Error::Kind::DiskFull)
        return true;
    reclaimsAt_ = bootTime() + spaceLook;
    return false;
}

void ApplyWorker::maintain()
{
    maintenancePosted_ = false;
    if (!store_)
        return;
    const auto more = store_->maintain();
    if (!more && more.error().kind == Error::Kind::DiskFull)
        return;
    if (!more)
        return fail(more.error());
    const auto moreJobs = state_ ? state_->upkeep() : Result<bool>(false);
    if (!moreJobs)
        return fail(moreJobs.error());
    if (*more || *moreJobs)
        postMaintenance();
}

void ApplyWorker::scrub()
{
    if (!store_)
        return;
    const auto looked = scrubPace_.beginsInterval() ? lookAtDisk() : Result<void>();
    const auto step = !looked ? looked.error() : pending_.empty() ? store_->scrub() : storage::ScrubStep();
    scrubTimer_.start(scrubPace_.pauseAfter(step ? *step : storage::ScrubStep()));
    if (!step && step.error().kind != Error::Kind::DiskFull)
        fail(step.error());
}

Result<void> ApplyWorker::lookAtDisk()
{
    reclaimIfShort();
    if (!pending_.empty())
        return {};
    if (troubles_.over(fullDisk, bootTime()))
        qCInfo(lcApply, "The disk has space again; the waiting entries are applied.");
    postMaintenance();
    return store_->lookForWork();
}

Result<OrderingStatus> ApplyWorker::ordering(UnixTime now, Duration window, std::uint64_t heldMax)
{
    if (!state_)
        return Error{Error::Kind::Refused, "this node's storage has failed, or it is shutting down"};
    OrderingStatus status;
    status.heldMax = heldMax;
    status.window = window;
    status.applied = state_->machine().applied().lastSeq.value;
    status.delivery = state_->machine().applied().delivery;
    Duration sum{};
    for (const messaging::HeldMessage& message : state_->machine().order().waiting()) {
        const Duration age = std::max(now - message.orderTs, Duration::zero());
        sum += age;
        status.maxAge = std::max(status.maxAge, age);
        ++status.held;
        if (age < window)
            continue;
        ++status.deliverable;
        if (status.sample.size() >= recentMax)
            continue;
        auto stored = reader_->bySeq(message.seq);
        if (!stored)
            return stored.error();
        if (*stored)
            status.sample.push_back(std::move(**stored));
    }
    if (status.held > 0)
        status.averageAge = sum / static_cast<Duration::rep>(status.held);
    return status;
}

void ApplyWorker::ask(const std::function<Result<replica::StatePort::Then>(replica::State&)>& work)
{
    // Entries that were handed over earlier are applied first.
    applyPending();
    if (!state_)
        return;
    auto then = work(*state_);
    if (!then)
        return fail(then.error());
    callbacks_.answered(std::move(*then));
    postMaintenance();
}

void ApplyWorker::readPiece(const raft::SnapshotReadRequest& request)
{
    if (!state_)
        return;
    auto piece = state_->piece(request, pieceSizes_.next(request.forPeer, SystemClock().now()));
    if (!piece)
        return fail(piece.error());
    callbacks_.pieceRead(std::move(*piece));
}

Result<std::string> ApplyWorker::readForBackup(const ReadState& piece)
{
    if (piece.isFresh)
        commit();
    if (piece.isFresh && state_ && state_->machine().tail().newest())
        return Error{Error::Kind::DiskFull,
                     "the disk of this node is full, so its backup would lack the newest messages. Free "
                     "some space, name another node, or back up what it has with dsmsg backup --local"};
    return backups_.read(piece.after.value, piece.reading);
}

void ApplyWorker::setProgressSink(std::function<void(const Progress&)> sink)
{
    progressSink_ = std::move(sink);
    tellProgress();
}

void ApplyWorker::tellProgress() const
{
    if (progressSink_ && state_)
        progressSink_({state_->machine().applied().lastSeq, state_->machine().applied().delivery.last});
}

void ApplyWorker::findId(const messaging::IdHash& id,
                         const std::function<void(Result<std::optional<Seq>>)>& answer)
{
    if (!state_)
        return answer(Error{Error::Kind::Refused, "this node's storage has failed, or it is shutting down"});
    const auto found = state_->machine().findId(id);
    answer(found);
    if (!found)
        fail(found.error());
}

void ApplyWorker::sync(const std::function<void(const Result<LogIndex>&)>& done)
{
    commit();
    const Result<LogIndex> durable =
        store_ ? store_->sync()
               : Error{Error::Kind::Refused, "this node's storage has failed, or it is shutting down"};
    callbacks_.answered([done, durable] { done(durable); });
}

Result<storage::SnapshotStaging::Stored> ApplyWorker::stage(const raft::SnapshotChunk& piece)
{
    // A first piece replaces what is staged: this leader's state does not continue it.
    if (piece.position == 0 && !piece.bytes.empty() && !discardStaged())
        return storage::SnapshotStaging::Stored();
    if (!staging_) {
        auto opened = storage::SnapshotStaging::open(directory_);
        if (!opened)
            return opened.error();
        staging_ = std::move(*opened);
    }
    return staging_->store(piece.position, piece.bytes);
}

void ApplyWorker::storePiece(const raft::SnapshotChunk& piece)
{
    if (const auto stored = stage(piece))
        callbacks_.pieceStored({{stored->position, stored->finishedAt}, stored->through});
    else if (discardStaged())
        callbacks_.pieceStored({.stored = {}, .failure = stored.error()});
}

void ApplyWorker::dropStaged(const std::function<void()>& done)
{
    const bool wasStaged = staging_ || storage::sizeOf(directory_.stagingFile());
    if (discardStaged() && wasStaged)
        callbacks_.answered(done);
}

bool ApplyWorker::discardStaged()
{
    staging_.reset();
    const auto discarded = storage::SnapshotStaging::discard(directory_);
    if (!discarded)
        fail(discarded.error());
    return discarded.ok();
}

void ApplyWorker::install(LogIndex index)
{
    if (!store_)
        return;
    if (state_)
        workCounter_.leave(state_->machine());
    pending_.clear(); // the snapshot covers them
    directory_.tail().show({directory_.tail().view().newest, true});
    staging_.reset();
    state_.reset();
    reader_.reset();
    store_.reset();
    if (const auto installed = storage::installStaged(directory_, index); !installed)
        return fail(installed.error());
    auto report = openState();
    if (!report)
        return fail(report.error());
    report->replaced = true;
    callbacks_.applied(std::move(*report));
    tellProgress();
}

void ApplyWorker::fail(const Error& error)
{
    state_.reset();
    callbacks_.failed(reasonToStop(directory_, error));
}

void ApplyWorker::close()
{
    backups_.close();
    applyPending();
    commit();
    // The last work may have started timers, and another thread destroys them.
    for (QTimer* timer : {&scrubTimer_, &recentTimer_, &commitTimer_, &retryTimer_})
        timer->stop();
    staging_.reset();
    state_.reset();
    reader_.reset();
    store_.reset();
}

} // namespace dsmsg::node

#include "moc_ApplyWorker.cpp"
