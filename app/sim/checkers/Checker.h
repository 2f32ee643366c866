// SPDX-License-Identifier: GPL-3.0-or-later
//
// A checker watches the cluster from above and knows nothing of faults: whatever was done to the nodes, what
// it states must hold after every event. The first violation ends the run.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/sim/world/Text.h"
#include "app/sim/world/View.h"
#include "core/queues/QueueRequests.h"
#include "core/raft/Raft.h"
#include "core/replica/Submission.h"
#include "core/state/StateMachine.h"

namespace dsmsg::sim {

struct Violation
{
    std::string checker;
    std::string what; ///< what it saw, in words
};

/// A node tells a client that its message is safe.
struct Acknowledgement
{
    std::string msgId;
    Seq seq;
    Term term;              ///< of the entry that answered
    LogIndex index;         ///< same
    std::size_t copies = 0; ///< disks promised
    bool duplicate = false;
    bool expired = false; ///< a duplicate of a message that has been removed
    LogIndex asOf{};      ///< the entry as of which `expired` holds, if the node checked just now
};

/// What a consumer asks a node for: what is new in its inbox.
struct InboxDemand
{
    std::uint64_t number = 0; ///< never used twice
    std::string recipient;
};

struct InboxView
{
    Seq cursor;
    std::vector<Seq> messages;
    Seq through; ///< there are no others up to here
};

/// What a client asks a node for: the newest seq it knows.
struct ReadDemand
{
    std::uint64_t number = 0;             ///< never used twice
    std::optional<raft::ReadLevel> level; ///< none: whatever the node has
    Seq minSeq;                           ///< but not before this
};

struct ServedRead
{
    std::uint64_t number = 0;
    Seq lastSeq;
    std::string lastId;       ///< of the message with that seq; empty when there is none
    bool lastRemoved = false; ///< and so its id is not known
};

/// What a node keeps in memory, against what it was allowed.
struct Census
{
    raft::Settings settings;
    std::vector<raft::PeerStatus> peers;
    std::size_t pendingWrites = 0;
    std::size_t pendingReads = 0;         ///< linearizable ones that wait for their round
    std::size_t openMessages = 0;         ///< submitted and not answered
    std::size_t openAcknowledgements = 0; ///< of inboxes
    std::size_t acknowledgementsMax = 0;
    Duration oldestWrite{}; ///< how long, by the node's own clock, the oldest unfinished write has waited
    std::size_t uncommittedOwnBytes = 0; ///< proposals of the leader's own term beyond its commit index
    std::size_t largestEntryBytes = 0;
    std::size_t cachedBytes = 0; ///< payload of all entries in memory
    std::size_t neededBytes = 0; ///< of those not yet applied or not yet durable
};

/// A node asked a peer for its time and was answered.
struct TimedExchange
{
    ServerId peer;
    /// Its own clock jumped between question and answer, or the answer is the first to tell of a jump of the
    /// peer's.
    bool acrossJump = false;
    bool taken = false;   ///< as a sample
    bool outlier = false; ///< refused, because it contradicts what others proved
};

/// A leader tells a worker that it has leased a message of a queue.
struct LeaseTold
{
    std::string queue;
    Seq seq;
    std::uint64_t number = 0;
    SimTime until{}; ///< in true time; the earliest end that clock drift allows
};

/// What a leader knew of its queues when it decided on an entry.
struct BatchView
{
    LogIndex index; ///< of the entry
    Term term;      ///< same
    LogIndex applied;
    UnixTime stamp{};
    std::set<std::string> exact{}; ///< queues whose index had every job in its true status
    std::uint64_t closings = 0;    ///< changes whenever the dispatcher forgets what it has learned
};

/// The messages that a client or a worker sends as one graph.
struct GraphView
{
    std::vector<std::string> ids;
    bool isSound = true; ///< false: it has a cycle, or names an id that no message has
};

/// The jobs that one attempt returns.
struct OutputView
{
    std::string queue;
    Seq job;
    std::uint64_t lease = 0;
    std::vector<std::string> ids{};
    std::set<std::string> heirs{}; ///< those without a group of their own
};

/// The logical contents of a node's ledger and schedules.
struct LedgerView
{
    struct Kept
    {
        bool open = false;
        std::optional<messaging::Job> record;
        messaging::JobHistory history{};
    };
    struct Queue
    {
        messaging::QueueRule rule;
        queues::JobTotals totals;
        std::map<std::string, messaging::Schedule> schedules;
        std::map<Seq, Kept> jobs; ///< for each kept message
    };
    std::map<std::string, Queue> queues;
    std::map<Seq, queues::Flow> flows;
};

/// The sums of a node's accounts, once it has counted all messages, and what its state holds.
struct AccountsView
{
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0;
    messaging::KeptMessages kept{};
    std::uint64_t historyBytes = 0; ///< and what else a message takes: its key, its topic, its options
};

/// The id and the recipient of a message. No two clients send the same pair.
using Address = std::pair<std::string, std::string>;

/// What a node's replica would tell its front about tokens.
struct TokenView
{
    LogIndex applied;
    bool current = false; ///< replica::TokenKnowledge::Current
    bool open = true;     ///< its state has no token
};

class Checker
{
public:
    virtual ~Checker() = default;
    virtual std::string name() const = 0;

    virtual void onStart(const ClusterView&, const NodeView&) {}
    /// Before the write reaches the disk's written image.
    virtual void onWrite(const ClusterView&, const NodeView&, const raft::Write&) {}
    /// The durable image of this node moved. Also called while the node is down.
    virtual void onDurable(const ClusterView&, const NodeView&) {}
    /// After a step's write is handed out and before its messages leave.
    virtual void onStep(const ClusterView&, const NodeView&) {}
    virtual void onSend(const ClusterView&, const NodeView&, const raft::Envelope&) {}
    virtual void onApply(const ClusterView&, const NodeView&, std::span<const raft::EntryPtr>,
                         const std::vector<messaging::AppliedEntry>&, const messaging::AppliedState&)
    {
    }
    /// The state in use was replaced by a snapshot.
    virtual void onInstall(const ClusterView&, const NodeView&) {}
    virtual void onAcknowledge(const ClusterView&, const NodeView&, const Acknowledgement&) {}
    /// The leader alone has the message on disk, and tells which seq it will have.
    virtual void onForesee(const ClusterView&, const NodeView&, const Acknowledgement&) {}
    /// A client begins to send a message of which nobody has heard before.
    virtual void onSubmit(const ClusterView&, const std::string& /*msgId*/) {}
    /// A client submits a message to a node, or repeats it.
    virtual void onSubmission(const ClusterView&, const replica::Submission&) {}
    /// The node that received the message answers.
    virtual void onOutcome(const ClusterView&, const Address&, const replica::SendResult&) {}
    virtual void onTokens(const ClusterView&, const NodeView&, const TokenView&) {}
    virtual void onReadBegun(const ClusterView&, const ReadDemand&) {}
    virtual void onReadServed(const ClusterView&, const NodeView&, const ServedRead&) {}
    /// The node tells a consumer where its cursor is, after it asked to move it.
    virtual void onCursorTold(const ClusterView&, const NodeView&, const messaging::MoveCursor& /*wish*/,
                              Seq /*cursor*/)
    {
    }
    virtual void onInboxAsked(const ClusterView&, const InboxDemand&) {}
    virtual void onInboxServed(const ClusterView&, const NodeView&, const InboxDemand&, const InboxView&) {}
    /// A leader answers a take, with or without messages.
    virtual void onTakeAnswered(const ClusterView&, const std::string& /*queue*/) {}
    virtual void onLeaseTold(const ClusterView&, const LeaseTold&) {}
    /// Any node gives a job to a worker.
    virtual void onJobTaken(const ClusterView&, const queues::LeasedMessage&) {}
    /// Before the first try.
    virtual void onGraphSubmitted(const ClusterView&, const GraphView&) {}
    virtual void onOutputSubmitted(const ClusterView&, const OutputView&) {}
    virtual void onGraphAnswered(const ClusterView&, const std::vector<replica::Accepted>&) {}
    virtual void onBatch(const ClusterView&, const BatchView&) {}
    /// A report on queues, from an answer to a client or from a node's own index.
    virtual void onQueueReport(const ClusterView&, const NodeView&, const queues::QueueReport&) {}
    virtual void onJobReport(const ClusterView&, const queues::JobReport&) {}
    virtual void onLedger(const ClusterView&, const NodeView&, const LedgerView&) {}
    virtual void onAccounts(const ClusterView&, const NodeView&, const AccountsView&) {}
    /// A worker is about to report that it has finished the job of that lease.
    virtual void onJobDone(const ClusterView&, const std::string& /*queue*/, Seq, std::uint64_t /*lease*/,
                           const std::string& /*result*/)
    {
    }
    /// A worker was told whether this follow-up message was stored with its results.
    virtual void onJobMessage(const ClusterView&, const std::string& /*msgId*/, bool /*sent*/) {}
    /// The node's TimeView was brought up to date.
    virtual void onTime(const ClusterView&, const NodeView&) {}
    /// All running nodes' were, at one moment.
    virtual void onClocks(const ClusterView&) {}
    virtual void onExchange(const ClusterView&, const NodeView&, const TimedExchange&) {}
    virtual void onCensus(const ClusterView&, const NodeView&, const Census&) {}

    const std::optional<Violation>& violation() const { return violation_; }

protected:
    /// Only the first counts.
    template <class... Parts>
    void fail(const Parts&... parts)
    {
        if (!violation_)
            violation_ = Violation{name(), text(parts...)};
    }

private:
    std::optional<Violation> violation_;
};

} // namespace dsmsg::sim
