// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node of the cluster without threads, files, sockets and clocks. It drives the consensus core and decides
// what is written, sent, applied and answered, and when. The node and the simulator run it over their own
// ports (Ports.h).
//
// The host calls: the handlers for the ports' reports, as they arrive; handle() and submit() for clients;
// endTurn() after Ports::turnBegun, when it has passed on everything that has arrived; timePassed() at
// deadline(), which may have changed after each endTurn().
#pragma once

#include <tuple>

#include "core/replica/Backups.h"
#include "core/replica/Bridges.h"
#include "core/replica/CatchUp.h"
#include "core/replica/Clocks.h"
#include "core/replica/Compaction.h"
#include "core/replica/Deliveries.h"
#include "core/replica/Divergence.h"
#include "core/replica/FirstRoom.h"
#include "core/replica/Inboxes.h"
#include "core/replica/Members.h"
#include "core/replica/Reads.h"
#include "core/replica/Retention.h"
#include "core/replica/RoomWatch.h"
#include "core/replica/TokenWatch.h"
#include "core/replica/Tokens.h"
#include "core/replica/Writes.h"
#include "core/replica/forwarding/Forwarding.h"
#include "core/replica/forwarding/RequestForwarding.h"
#include "core/replica/queues/Graphs.h"
#include "core/replica/sessions/Sessions.h"

namespace dsmsg::replica {

/// What a node knew of the time when it ran last.
struct TimeNote
{
    timesync::ProvenTime::Note note;
    bool sameBoot = false; ///< the machine has not been booted since it was written
};

class Replica
{
public:
    /// The stored data as found at start.
    struct Found
    {
        raft::Restored log;
        StateReport state;
        std::uint64_t logBytes = 0; ///< on disk
        std::optional<TimeNote> time;
    };

    Replica(Settings settings, raft::Identity identity, const Found& found, const Clock& clock,
            std::uint64_t seed, Ports ports);
    ~Replica();
    Replica(const Replica&) = delete;
    Replica& operator=(const Replica&) = delete;

    // --- clients ---
    void submit(std::vector<Submission> submissions);
    /// A client has read the state. Once a second is enough.
    void stateRead() { engine_.used(); }
    /// The part in charge answers the request exactly once.
    template <class Request>
    void handle(const Request& request, AnswerTo<Request> answer);
    /// Why the removal of messages by age is delayed; empty: it is not.
    std::string whyRemovalIsLate();
    /// The leader, which has no link to this node, has reported that this node was removed. This holds until
    /// the node hears from a leader.
    void removalHeard() { leadership_.removalHeard(); }

    // --- peers ---
    void received(ServerId from, raft::Message message);
    void met(raft::PeerIdentified peer);
    void lost(ServerId peer);
    void passed(ServerId from, std::string_view message);
    void marked(ServerId from, const StateMark& mark) { divergence_.heard(from, mark); }
    void timeAsked(ServerId peer) { time_.asked(peer); }
    void timeTold(ServerId peer, const timesync::Exchange& exchange) { time_.told(peer, exchange); }

    // --- log and state ---
    void persisted(WriteId through) { engine_.run(raft::Persisted{through}); }
    void logRead(const raft::LogReadRequest& request, std::vector<raft::EntryPtr> entries)
    {
        engine_.logRead(request, std::move(entries));
    }
    void applied(const StateReport& report);
    void pieceRead(raft::SnapshotRead piece) { engine_.run(std::move(piece)); }
    void pieceStored(const StoredPiece& piece) { catchUp_.pieceStored(piece); }
    void spaceIs(const SpaceGauge::Free& free);

    // --- turn and time ---
    void endTurn();
    Instant deadline() const;
    void timePassed();
    /// Nothing is written, sent or promised any more. Waiting requests fail with `why`.
    void stop(const std::string& why);
    /// A clean stop(): writes in flight reach the disk.
    void shutDown();

    // --- for observers ---
    const raft::Raft& core() const { return core_; }
    /// The core's status, which is frozen after stop(). From then on this node neither leads nor knows the
    /// leader, and its state may still apply the entries that it was given.
    raft::Status status(Instant now) const;
    const Leadership& leadership() const { return leadership_; }
    const messaging::AppliedState& applied() const { return engine_.applied(); }
    LogIndex applyThrough() const { return engine_.applyThrough(); }
    const raft::DiskSpace& space() const { return engine_.space(); }
    const Proposals& proposals() const { return writes_.proposals(); }
    const Reads& reads() const { return reads_; }
    const Inboxes& inboxes() const { return inboxes_; }
    const Members& members() const { return members_; }
    const CatchUp& catchUp() const { return catchUp_; }
    const Divergence& divergence() const { return divergence_; }
    const Tokens& tokens() const { return tokens_; }
    TokenKnowledge tokenKnowledge() const { return tokenWatch_.knowledge(); }
    const Bridges& bridges() const { return bridges_; }
    const Backups& backups() const { return backups_; }
    const Sessions& sessions() const { return sessions_; }
    const std::shared_ptr<const messaging::RoomReport>& room() const { return roomWatch_.report(); }
    const QuotaGate& quotas() const { return quotas_; }
    const Workload& workload() const { return workload_; }
    Timekeeper& time() { return time_; }
    const Timekeeper& time() const { return time_; }
    bool stopped() const { return engine_.stopped(); }
    const std::string& whyStopped() const { return engine_.whyStopped(); }

private:
    auto parts()
    {
        return std::tie(leadership_, firstRoom_, orders_, screening_, roomWatch_, clocks_, members_,
                        forwarding_, writes_, inboxes_, reads_, retention_, deliveries_, compaction_,
                        divergence_, tokens_, tokenWatch_, bridges_, queues_, graphs_, sessions_, serving_,
                        requestForwarding_, catchUp_, backups_, workload_);
    }
    template <class Call>
    void each(const Call& call)
    {
        std::apply([&](auto&... part) { (call(part), ...); }, parts());
    }
    void stepped(const raft::Ready& ready);
    void execute(const LeaderRequest& request, AnswerTo<ToLeader> answer);

    const Settings settings_;
    const raft::Identity identity_;
    const Ports ports_;
    raft::Raft core_;
    Timekeeper time_;
    Engine engine_;
    Leadership leadership_;
    FirstRoom firstRoom_;
    Orders orders_;
    QuotaGate quotas_;
    Workload workload_;
    Screening screening_;
    RoomWatch roomWatch_{engine_, leadership_, screening_};
    Clocks clocks_;
    Members members_;
    Forwarding forwarding_;
    QueueBatcher queues_;
    Graphs graphs_{engine_, leadership_, screening_, queues_, identity_.url};
    Writes writes_;
    Inboxes inboxes_;
    Reads reads_;
    Retention retention_;
    Tokens tokens_;
    TokenWatch tokenWatch_;
    Bridges bridges_;
    Backups backups_{time_, leadership_, orders_};
    Sessions sessions_;
    Deliveries deliveries_;
    Compaction compaction_;
    Divergence divergence_;
    RequestServing serving_;
    RequestForwarding requestForwarding_;
    CatchUp catchUp_;
    bool led_ = false;
    Term ledTerm_;
    Instant expiry_ = Instant::max(); ///< the next check for timeouts
};

template <class Request>
void Replica::handle(const Request& request, AnswerTo<Request> answer)
{
    const auto ask = [&](auto& part) {
        constexpr bool answers = requires
        {
            part.handle(request, std::move(answer));
        };
        if constexpr (answers)
            part.handle(request, std::move(answer));
        return answers;
    };
    const bool taken = std::apply([&](auto&... part) { return (ask(part) || ...); }, parts());
    DSMSG_ASSERT(taken, "no part of the replica answers this request");
}

} // namespace dsmsg::replica
