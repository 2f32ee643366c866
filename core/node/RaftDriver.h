// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Raft thread: runs the replica, which decides everything, and gives it the links to the peers, the log
// thread, the apply thread and a timer. Nothing here waits for anything.
#pragma once

#include <atomic>

#include <QObject>
#include <QTimer>

#include "core/net/PeerHub.h"
#include "core/node/ApplyWorker.h"
#include "core/node/JsonRaft.h"
#include "core/node/LogWorker.h"
#include "core/node/MembershipStatus.h"
#include "core/node/Reporter.h"
#include "core/node/SharedAccess.h"
#include "core/node/StateLook.h"
#include "core/node/UnstoredInbox.h"

namespace dsmsg::node {

/// The net::OpaqueFrame::kind of a replica::PeerMessage. Frames of other kinds are ignored.
inline constexpr std::uint64_t peerMessageFrame = 1;

class RaftDriver : public QObject,
                   private replica::LogPort,
                   private replica::StatePort,
                   private replica::LinkPort
{
    Q_OBJECT
public:
    struct Workers
    {
        LogWorker* log = nullptr;
        ApplyWorker* apply = nullptr;
    };
    /// What the workers found on the disk.
    struct Found
    {
        raft::Restored log;
        std::uint64_t logBytes = 0;
        ApplyReport state;
        std::optional<replica::TimeNote> time;
    };

    /// Call it in the Raft thread. Clock, workers and `access` outlive the driver's last callback.
    RaftDriver(NodeOptions options, const raft::Identity& identity, const Found& found, const Clock& clock,
               std::uint64_t seed, Workers workers, SharedAccess& access);
    ~RaftDriver() override;
    /// Called once the workers can call back.
    void start();

    /// Closes links, answers what is open, steps no more. After silence() it answers nobody and leaves
    /// nothing to be written.
    void stop();
    /// From now on nobody hears of this node, nor it of anybody. Any thread: the Raft thread may be paused.
    void silence();

    /// Where outcomes go; called in the Raft thread. Empty: nowhere.
    void setOutcomeSink(std::function<void(std::vector<replica::Outcome>)> sink)
    {
        outcomeSink_ = std::move(sink);
    }
    void submit(std::vector<replica::Submission> submissions) { replica_.submit(std::move(submissions)); }
    /// Any thread.
    MembershipStatus membership() const { return membership_.get(); }
    const std::shared_ptr<UnstoredInbox>& unstored() const { return unstored_; }
    void adoptPeerSocket(QTcpSocket* socket) { hub_.adopt(socket); }

    /// Answered by this thread, the state, the reporter or the replica. Some answers come in the apply
    /// thread.
    template <class Request>
    void handle(const Request& request, const replica::AnswerTo<Request>& answer);
    void handle(const JsonVoteRequest& request, const replica::AnswerTo<JsonVoteRequest>& answer);
    void handle(const JsonAppendRequest& request, const replica::AnswerTo<JsonAppendRequest>& answer);
    void handle(const GetOrdering&, const replica::AnswerTo<GetOrdering>& answer);
    void handle(const GetRetention&, const replica::AnswerTo<GetRetention>& answer);
    void handle(const SampleQueues&, const replica::AnswerTo<SampleQueues>& answer);
    void handle(const CountWork&, const replica::AnswerTo<CountWork>& answer);
    void handle(const ReadState& piece, const replica::AnswerTo<ReadState>& answer);
    void handle(const FindId& id, const replica::AnswerTo<FindId>& answer);
    void handle(const replica::FindMessages& request, const replica::AnswerTo<replica::FindMessages>& answer);

    /// Called in the apply thread from now on; empty: nobody hears.
    void setProgressSink(std::function<void(const Progress&)> sink);
    void stateRead() { replica_.stateRead(); }
    /// A reader found damage in the state.
    void readerFoundDamage(const std::string& what);
    /// The leader has reported that this node was removed, which its own log does not say.
    void removalHeard();
    /// Fault injection: what is wrong with the links from now on, and what the status shows.
    void faultsChanged(const std::vector<ActiveFault>& active);

    // From the workers, by queued call.
    void persisted(WriteId through, Duration sync);
    void logRead(const raft::LogReadRequest& request, std::vector<raft::EntryPtr> entries);
    void diskSpace(DiskLook look);
    void applied(const ApplyReport& report);
    void backedUp() { reporter_.backedUp(); }
    void delivered(std::vector<RecentDelivery> recent) { reporter_.delivered(std::move(recent)); }
    void pieceRead(raft::SnapshotRead piece) { replica_.pieceRead(std::move(piece)); }
    void pieceStored(const replica::StoredPiece& stored) { replica_.pieceStored(stored); }

    /// Cluster time, capped at the proven time; updated each second. Any thread.
    UnixTime certainTime(Instant now) const
    {
        return UnixTime(now.time_since_epoch() + certainAnchor_.load(std::memory_order_relaxed));
    }
    void failed(const std::string& why);

Q_SIGNALS:
    /// This node stopped writing for good; the process should end with an error.
    void stoppedWriting(const QString& why);
    void peerIdentified(const QString& url, const QString& id);

private:
    // --- replica::LogPort, StatePort, LinkPort ---
    void write(std::vector<raft::Write> writes) override;
    void read(const raft::LogReadRequest& request) override;
    void apply(std::vector<raft::EntryPtr> entries) override;
    void readPiece(const raft::SnapshotReadRequest& request) override;
    void storePiece(raft::SnapshotChunk piece) override;
    void dropStaged(std::function<void()> done) override;
    void install(LogIndex index) override;
    void sync(std::function<void(const Result<LogIndex>&)> done) override;
    void ask(std::function<Result<Then>(replica::State&)> work) override;
    void condemn(const std::string& what) override;
    void noteTime(const timesync::ProvenTime::Note& note) override;
    void send(const raft::Envelope& envelope) override;
    void tellAll(const replica::StateMark& mark) override { hub_.tellAll({mark.index, mark.hash}); }
    void probeAll() override { hub_.probeAll(); }
    void showClock(const timesync::ClockState& clock) override;
    std::vector<replica::PeerVersion> versions() const override;
    bool pass(ServerId to, std::string message) override;

    net::PeerHub::Callbacks callbacks();
    void postEndOfTurn();
    void endTurn();
    void wakeAt(Instant deadline);
    void followMembers();
    void expectReply();
    /// Runs `work` in the apply thread, after all work that was posted there before.
    template <class Work>
    void inApply(Work work);

    const NodeOptions options_;
    const ServerId self_;
    const Clock& clock_;
    const Workers workers_;
    net::PeerHub hub_;
    Reporter reporter_;
    replica::Replica replica_;
    JsonRaft json_;
    SharedMembership membership_;
    std::atomic<Duration> certainAnchor_{};
    std::function<void(std::vector<replica::Outcome>)> outcomeSink_;
    QTimer timer_;                              ///< wakes the replica at its deadline
    Instant wakesAt_{};                         ///< when `timer_` fires
    QTimer second_;                             ///< calls the reporter each second
    std::uint64_t membersVersion_ = UINT64_MAX; ///< what the links follow
    bool removed_ = false;                      ///< as `membership_` says
    SharedAccess& access_;
    const std::shared_ptr<UnstoredInbox> unstored_ = std::make_shared<UnstoredInbox>();
    std::uint64_t reusableInState_ = 0; ///< bytes
    std::uint64_t rowBytes_ =
        0; ///< the fewest since the last check of the space that their growth has caused
    StateLook stateLook_;               ///< as of a moment ago
    std::atomic<bool> silent_ = false;  ///< simulates a killed process; see silence()
};

template <class Request>
void RaftDriver::handle(const Request& request, const replica::AnswerTo<Request>& answer)
{
    if constexpr (requires { reporter_.handle(request, answer); })
        reporter_.handle(request, answer);
    else
        replica_.handle(request, answer);
}

template <class Work>
void RaftDriver::inApply(Work work)
{
    QMetaObject::invokeMethod(
        workers_.apply, [apply = workers_.apply, work = std::move(work)]() mutable { work(*apply); },
        Qt::QueuedConnection);
}

} // namespace dsmsg::node
