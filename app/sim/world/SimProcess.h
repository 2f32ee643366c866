// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run of a node's program: the replica of the product (core/replica) over simulated ports, which report
// to the judge what goes through them. Everything in here is gone after a crash.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "app/sim/world/Lab.h"
#include "app/sim/world/SimClock.h"
#include "app/sim/world/SimDisk.h"
#include "app/sim/world/SimState.h"
#include "core/replica/Replica.h"

namespace dsmsg::sim {

struct Request
{
    replica::Draft message;
    replica::AckLevel ack = replica::AckLevel::Default;
    bool forward = false; ///< a node that does not lead forwards the request
    messaging::Credential credential{};
};

struct Reply
{
    enum class Kind : std::uint8_t
    {
        Acknowledged, ///< or committed, though on fewer disks than asked for
        Foreseen,     ///< on the leader's disk alone, with the seq that it will have if that disk stays
        Yielded,      ///< not stored, because an open job has its unique name
        Redirected,
        Rejected, ///< nothing was appended
        Unknown,  ///< may still be committed
        Denied    ///< useless to repeat
    };
    Kind kind = Kind::Rejected;
    Seq seq;
    int leader = -1; ///< slot, when Redirected
};
using Answer = std::function<void(Reply)>;

/// Nothing: refused, or not in time.
using ReadAnswer = std::function<void(std::optional<Seq>)>;

/// The reply to a command: acknowledging an inbox, setting a cursor, or setting a retention rule.
struct OrderReply
{
    enum class Kind : std::uint8_t
    {
        Done,
        Redirected,
        Invalid, ///< beyond the last message
        Refused  ///< or nobody knows
    };
    Kind kind = Kind::Refused;
    Seq cursor;
    int leader = -1; ///< slot, when Redirected
};
using OrderAnswer = std::function<void(OrderReply)>;

/// Nothing: refused, or not in time.
using InboxAnswer = std::function<void(std::optional<InboxView>)>;

/// The slot of the leader (a redirect), or the leader's answer.
using JobsReply = std::variant<int, replica::LeaderAnswer>;
using JobsAnswer = std::function<void(const JobsReply&)>;

/// How far a node is with taking in a snapshot: where crashes are interesting.
enum class InstallStage : std::uint8_t
{
    Staging, ///< a piece is staged, more are to come
    Leaves,  ///< as Staging, and the position reached is a bookmark of the sender
    Staged,  ///< all of it is, and durable
    Reset,   ///< the log begins anew, the state in use is still the old one
    Swapped  ///< done
};

/// As the peer link carries them (core/net/Frame.h).
struct TimeProbe
{
    std::uint64_t number = 0;
};
struct TimeReply
{
    std::uint64_t number = 0; ///< of the probe
    Instant received;
    Instant sent;
    timesync::ClockState clock;
};
using TimeFrame = std::variant<TimeProbe, TimeReply>;

/// The outside of a node, as its program reaches it.
class NodeHost
{
public:
    virtual ~NodeHost() = default;
    virtual void transmit(int from, const raft::Envelope& envelope) = 0;
    virtual void transmitTime(int from, ServerId to, const TimeFrame& frame) = 0;
    virtual void transmitMark(int from, const replica::StateMark& mark) = 0;
    virtual bool transmitPeerMessage(int from, ServerId to, const std::string& parcel) = 0;
    virtual std::vector<ServerId> connectedTo(int slot) const = 0;
    virtual void helloChanged(int slot) = 0;
    virtual int slotOf(ServerId server) const = 0; ///< -1: unknown
    virtual std::uint8_t levelOf(int slot) const = 0;
    virtual void installing(int slot, InstallStage stage) = 0;
    virtual void damaged(int slot) = 0; ///< what this node's disk holds must not be trusted any more
};

/// What outlives a run, and the conditions it runs under.
struct Machine
{
    NodeView& view;
    raft::Identity identity;
    replica::Settings settings;
    std::size_t snapshotChunkBytes = 1000;
    std::shared_ptr<SimClock> clock;
    std::optional<timesync::ProvenTime::Note> timeNote{}; ///< in the data directory
    std::shared_ptr<SimClock> timeNotedBy{};              ///< differs from `clock` after a reboot
    std::unique_ptr<SimState> state;
    std::unique_ptr<SimDisk> disk;
    bool readsFail = false;
    Duration readDelayMax{}; ///< of a read of log or state, beyond the disk's own delay
    raft::DiskSpace diskSpace{};
    std::uint64_t diskBytes = 0; ///< the capacity for log, state and a staged snapshot; 0: unlimited
    Duration applyDelayMax = std::chrono::milliseconds(2);
    queues::QueueLimits queueLimits{};
    bool tendsQueues = false;
};

/// A machine's clocks as its program reads them.
class MachineClock final : public Clock
{
public:
    MachineClock(const EventQueue& events, const Machine& machine)
        : events_(events)
        , machine_(machine)
    {
    }
    Instant now() const override { return machine_.clock->at(events_.now()); }
    UnixTime wall() const override { return machine_.clock->wallAt(events_.now()); }

private:
    const EventQueue& events_;
    const Machine& machine_;
};

class SimProcess : public std::enable_shared_from_this<SimProcess>,
                   private replica::LogPort,
                   private replica::StatePort,
                   private replica::LinkPort,
                   private replica::Watcher
{
public:
    SimProcess(Lab& lab, Machine& machine, NodeHost& host);
    ~SimProcess() override;

    void start();
    /// Delivers an event to the replica: now, or after thaw() if the process is frozen.
    void tell(std::function<void(replica::Replica&)> what);
    void freeze() { frozen_ = true; }
    void thaw();
    /// Sets the timer of the event loop. Call it when the clock or a deadline has changed.
    void armTimer();
    void spaceChanged();

    // --- clients (SimClients.cpp) ---
    void request(const Request& request, Answer answer);
    void read(const ReadDemand& demand, ReadAnswer answer);
    void acknowledgeInbox(const messaging::MoveCursor& wish, OrderAnswer answer);
    void readInbox(const InboxDemand& demand, InboxAnswer answer);
    void setCursor(const messaging::SetCursor& order, OrderAnswer answer);
    void setRule(const messaging::RetentionRule& rule, OrderAnswer answer);
    void setRoom(const messaging::Room& room, OrderAnswer answer);
    void changeToken(const messaging::SetToken& change, OrderAnswer answer);
    void askQueue(const replica::LeaderRequest& request, const JobsAnswer& answer);
    /// Gives the replica an administrator's command. False: it was refused. The process must not be frozen.
    template <class Order>
    bool administer(const Order& order);
    /// Performs an occasional action of an operator.
    void operate();

    // --- the peer link's part in time (SimTime.cpp) ---
    /// The link to this peer is up: it is asked for the time at once.
    void met(ServerId peer);
    /// Delivers a peer's time frame, unless `connected` says that its connection is gone.
    void timeArrived(ServerId from, const TimeFrame& frame, std::function<bool()> connected);
    /// Brings the TimeView up to date.
    void lookAtTime() { lookAtTime(replica_->time().status()); }

    ClusterId announcedCluster() const { return replica_->core().announcedCluster(); }
    bool knowsTokens() const { return replica_->tokenKnowledge() == replica::TokenKnowledge::Current; }
    bool hasOpenOrder() const { return replica_->members().waits(); }
    raft::Status status() const { return replica_->core().status(now()); }

private:
    void queueAnswered(const replica::LeaderRequest& request, const replica::LeaderAnswer& told, bool ledHere,
                       const JobsAnswer& answer);
    void countRefusal(const replica::LeaderRequest& request, const Error& why);
    void judgeReports(const replica::LeaderAnswer& told);
    void tellLease(const std::string& queue, const queues::Lease& lease, Instant until);
    void tellLeases(const queues::TakeJobs& request, const queues::TakenJobs& taken);
    void tellExtensions(const queues::SettleJobs& request, const queues::SettledJobs& settled);
    struct Submitted
    {
        std::string msgId;
        std::string recipient;
        replica::AckLevel ack;
        Answer answer;
    };
    /// A probe that is not answered yet.
    struct Question
    {
        std::uint64_t number;
        Instant sent;
    };
    using Work = std::function<void()>;

    Instant now() const { return clock_.now(); }
    void run(Work work); ///< now, or after the thaw
    void later(Duration delay, Work work);
    void beginTurn();
    void endTurn();
    void tick();

    // --- ports (SimPorts.cpp) ---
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
    void tellAll(const replica::StateMark& mark) override;
    void probeAll() override;
    void showClock(const timesync::ClockState& clock) override;
    bool pass(ServerId to, std::string parcel) override;
    std::vector<replica::PeerVersion> versions() const override;
    /// Runs `work` in the simulated state thread: in order, each after a delay.
    void inState(Work work, Duration extra = {});
    void nextInState();
    /// Passes `work` from the state thread back to the replica, also in order.
    void fromState(Work work);
    void applyPending();
    void commitState();
    void watchSpace();
    std::uint64_t freeBytes() const;
    void refusedPiece(const Error& why);
    void tendQueuesLater();
    bool openState();
    replica::StateReport stateReport() const;
    void report(replica::StateReport report);

    // --- what the judge and the coverage see (SimWatch.cpp) ---
    void stepped(const raft::Ready& ready) override;
    void noticed(const replica::Notice& notice) override;
    void turnedAway(std::size_t) override {}
    void proposed(LogIndex index, Instant since) override;
    void refreshView();
    void followVoters();
    void reportRole();
    void reportEvents(const raft::Ready& ready);
    void reportWrite(const raft::Write& write);
    void reportStamps();
    void reportTokens();
    void takeCensus();
    void reportIndex();
    void reportLedger();
    void reportAccounts();
    /// Runs the continuation of a query to the state, and tells the judge about the entries that it
    /// writes.
    void reportBatch(BatchView batch, const Then& then);

    void outcome(const replica::Outcome& outcome);
    void acknowledge(const Submitted& submitted, const replica::Accepted& accepted);
    void judgeOwn(const replica::Accepted& accepted, replica::AckLevel ack);
    void giveUp(const Submitted& submitted, const replica::Unavailable& failure);
    void deny(const Submitted& submitted, const replica::Denied& denied);
    int slotOf(const replica::Redirected& elsewhere) const;
    template <class Value>
    OrderReply orderReply(const replica::FromLeader<Value>& answer, Seq cursor) const;

    void afterOwn(Duration duration, Work work); ///< by the node's own clock
    void awaitProbes();
    void probe(ServerId peer);
    void answerProbe(ServerId from, std::uint64_t number);
    void lookAtTime(const replica::TimeStatus& status);
    void timeTold(ServerId from, const TimeReply& reply);
    /// What the peer tells of its clock counts from now on; whether that is news of a jump.
    bool noteMark(ServerId from, const timesync::ClockState& told);

    Lab& lab_;
    Machine& machine_;
    NodeHost& host_;
    Random random_;
    MachineClock clock_;
    std::unique_ptr<replica::State> state_;
    std::unique_ptr<replica::Replica> replica_;

    std::deque<Work> inbox_; ///< events that arrived while the process was frozen
    bool frozen_ = false;
    Instant thawedAt_{Duration::min() / 4};
    std::optional<SimTime> timer_; ///< the earliest armed one
    bool turnDue_ = false;

    std::deque<std::pair<Work, Duration>> stateWork_;
    SimTime stateHeard_{};                ///< when the last answer of the state arrives
    std::vector<raft::EntryPtr> pending_; ///< to be applied
    /// For each waiting ask(), the last entry that was pending then. As in a node, no later entry overtakes
    /// it.
    std::deque<LogIndex> askedAfter_;
    bool askedHere_ = false;              ///< a snapshot was begun or resumed in this run
    Term snapshotTerm_;                   ///< the term in which the staged snapshot's first piece came

    bool upkeepDue_ = false;
    std::uint64_t closings_ = 0; ///< see BatchView

    replica::CorrelationId lastToken_ = 0;
    std::map<replica::CorrelationId, Submitted> submitted_;
    std::pair<SimTime, std::string> lastAck_; ///< when an inbox was last acknowledged, and which

    std::set<ServerId> met_;
    std::map<ServerId, std::deque<Question>> questions_; ///< open, oldest first
    std::uint64_t lastQuestion_ = 0;
    std::map<ServerId, timesync::ClockState> marks_;  ///< of peers, as they were told
    std::map<ServerId, replica::PeerTime> lastKnown_; ///< at the last look
    Instant jumpedAt_ = Instant::min();               ///< the last detected jump of this node's wall clock

    ClusterId helloCluster_;
    raft::Role role_ = raft::Role::Follower;                               ///< as last reported
    Term term_;                                                            ///< same
    replica::TokenKnowledge knowledge_ = replica::TokenKnowledge::Awaited; ///< same
    std::uint64_t steps_ = 0;
};

template <class Order>
bool SimProcess::administer(const Order& order)
{
    // A refusal is answered at once; an accepted command is answered much later.
    const auto refused = std::make_shared<std::string>();
    replica_->handle(order, [refused](const typename Order::Answer& answer) {
        if (const auto* error = std::get_if<Error>(&answer))
            *refused = error->text;
    });
    if (!refused->empty())
        lab_.trace.line(nameOfSlot(machine_.view.slot), " refuses: ", *refused);
    return refused->empty();
}

} // namespace dsmsg::sim
