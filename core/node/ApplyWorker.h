// SPDX-License-Identifier: GPL-3.0-or-later
//
// The apply thread: keeps the applied state (replica::State) in its database, takes in snapshots, and uses
// idle time for the store's background work.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <QObject>
#include <QTimer>

#include "core/base/LogThrottle.h"
#include "core/node/BackupReadings.h"
#include "core/node/DiskOutlook.h"
#include "core/node/NodeStatus.h"
#include "core/node/OrderingStatus.h"
#include "core/node/PieceSizes.h"
#include "core/node/QueueSampler.h"
#include "core/node/RemovalBrake.h"
#include "core/node/Requests.h"
#include "core/node/RetentionStatus.h"
#include "core/node/ScrubPace.h"
#include "core/node/StateLook.h"
#include "core/node/WorkCounter.h"
#include "core/replica/Ports.h"
#include "core/storage/snapshots/SnapshotStaging.h"
#include "core/storage/state/StateStore.h"
#include "core/storage/state/TailNote.h"

namespace dsmsg::node {

struct ApplyReport : replica::StateReport
{
    std::vector<RecentDelivery> recent; ///< when the state was opened: the newest, up to 5, newest last
    Duration took{};                    ///< the transaction
    std::uint64_t reusableBytes = 0;    ///< in free pages of the state's database
};

class ApplyWorker : public QObject
{
    Q_OBJECT
public:
    /// Called in the apply thread; the receiver passes them on to its own.
    struct Callbacks
    {
        std::function<void(ApplyReport report)> applied;
        /// The newest, up to 5, newest last; at most a few times a second.
        std::function<void(std::vector<RecentDelivery> recent)> delivered;
        std::function<void(raft::SnapshotRead piece)> pieceRead;
        std::function<void(const replica::StoredPiece& stored)> pieceStored;
        /// A query to the state has run. The receiver must call its continuation, `then`.
        std::function<void(replica::StatePort::Then then)> answered;
        std::function<void(std::string why)> failed;
        std::function<void()> backedUp; ///< a client has read a whole backup
    };

    /// See NodeOptions.
    struct Settings
    {
        std::uint64_t reserveBytes = 0;
        Milliseconds scrubInterval{};
        std::shared_ptr<AnswerBudget> answerBudget;
        messaging::SharedLimits sharedLimits = messaging::usualSharedLimits();
        bool sessionsHold = true;
    };

    ApplyWorker(const storage::DataDirectory& directory, Settings settings, Callbacks callbacks);
    ~ApplyWorker() override;

    /// Returns the entries after `stored` that the previous process had applied only in memory.
    using LostTail = std::function<std::vector<raft::EntryPtr>(LogIndex stored)>;
    /// In the apply thread, before anything else.
    Result<ApplyReport> open(const LostTail& lostTail);

    // In the apply thread, by queued call.
    void apply(std::vector<raft::EntryPtr> entries);
    /// This node is the leader of `term`. Call it before the first entry of that term is handed over.
    void lead(Term term) { workCounter_.lead(term); }
    /// See replica::StatePort.
    void ask(const std::function<Result<replica::StatePort::Then>(replica::State&)>& work);
    void sync(const std::function<void(const Result<LogIndex>&)>& done);
    void readPiece(const raft::SnapshotReadRequest& request);
    void storePiece(const raft::SnapshotChunk& piece);
    void dropStaged(const std::function<void()>& done);
    void install(LogIndex index);
    Result<std::string> readForBackup(const ReadState& piece);
    /// Hears of every change of the state from now on, and at once how it stands.
    void setProgressSink(std::function<void(const Progress&)> sink);
    void noteTime(const timesync::ProvenTime::Note& note);
    void findId(const messaging::IdHash& id, const std::function<void(Result<std::optional<Seq>>)>& answer);
    Result<OrderingStatus> ordering(UnixTime now, Duration window, std::uint64_t heldMax);
    Result<RetentionStatus> retention(const std::optional<messaging::RetentionRule>& only);
    /// The other nodes have shown the stored state to be wrong. No check of the files can detect that.
    void condemn(const std::string& why)
    {
        fail({Error::Kind::Corrupt, std::string(storage::DataDirectory::foundByOthers) + why});
    }
    /// A reader found damage in the state.
    void doubt(const std::string& why) { fail({Error::Kind::Corrupt, why}); }
    /// The bytes in free pages of the state's database, as of a moment ago.
    std::uint64_t reusableBytes();
    StateLook look();
    Result<Figures> sampleQueues();
    Result<WorkCounts> countWork();
    void close();

private:
    void applyPending();
    /// Applies the pending entries of the earliest term. False: some of them have to wait.
    bool applyTerm();
    /// Writes the tail of the state into its database, unless the disk is full.
    void commit();
    void waitForSpace();
    /// Has the store free space if the disk is below its reserve. False: not even a checkpoint has room.
    bool reclaimIfShort();
    Result<storage::SnapshotStaging::Stored> stage(const raft::SnapshotChunk& piece);
    bool discardStaged();
    void countRemoved(const std::vector<messaging::AppliedEntry>& entries);
    void postMaintenance();
    void maintain();
    void tellProgress() const;
    void scrub();
    /// Once in each interval of the scrub.
    Result<void> lookAtDisk();
    Result<std::vector<RecentDelivery>> readRecent();
    void tellRecent();
    Result<ApplyReport> openState(const LostTail& lostTail = {});
    void fail(const Error& error);

    const storage::DataDirectory& directory_;
    const Settings settings_;
    Callbacks callbacks_;
    std::function<void(const Progress&)> progressSink_;
    std::unique_ptr<storage::StateStore> store_;
    std::unique_ptr<messaging::MessageReader> reader_;
    std::unique_ptr<replica::State> state_;
    std::uint64_t removedMessages_ = 0;                 ///< since the start
    std::uint64_t removedBytes_ = 0;                    ///< same
    std::unique_ptr<storage::SnapshotStaging> staging_; ///< while a snapshot comes in
    std::vector<raft::EntryPtr> pending_;
    std::uint64_t reusableBytes_ = 0;        ///< as last queried
    messaging::RetentionLimits clusterRule_; ///< same
    std::size_t rules_ = 0;                  ///< same
    storage::DataDirectory::Extras extras_;
    Instant extrasDue_ = Instant::min();
    std::optional<Instant> lookedAtIt_;      ///< when reusableBytes() last queried; none: stale
    LogThrottle troubles_;                   ///< for warnings that could repeat at every retry
    bool applyPosted_ = false;
    bool maintenancePosted_ = false;
    DeliverySeq toldThrough_; ///< what was delivered after it is told when recentTimer_ fires
    QTimer recentTimer_;
    QTimer scrubTimer_;
    ScrubPace scrubPace_{settings_.scrubInterval};
    BackupReadings backups_;
    PieceSizes pieceSizes_;
    QueueSampler sampler_;
    WorkCounter workCounter_;
    RemovalBrake brake_{settings_.reserveBytes};
    QTimer retryTimer_{this}; ///< while entries wait for room
    QTimer commitTimer_{this}; ///< runs while applied entries are only in memory
    storage::TailNote tailNote_{directory_};
    bool isShortOfSpace_ = false;
    Instant reclaimsAt_{};    ///< reclaim() is not retried before this
};

} // namespace dsmsg::node
