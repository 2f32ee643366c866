// SPDX-License-Identifier: GPL-3.0-or-later
//
// A leader's open writes: gathers submissions into entries, and decides when each may be answered and with
// what. No thread, no I/O; time and facts come in, outcomes are taken out.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/Histogram.h"
#include "core/messaging/Store.h"
#include "core/raft/Raft.h"
#include "core/replica/Submission.h"
#include "core/state/StateMachine.h"

namespace dsmsg::replica {

/// What an admission by the apply thread foresees for one message (acknowledgement by the leader alone).
struct Foreseen
{
    Seq seq;
    bool duplicate = false;
    std::optional<messaging::StoredMessage> first; ///< of a duplicate that is applied already
    messaging::Marks marks{};                      ///< set by admitted()
};

class Proposals
{
public:
    struct Limits
    {
        Duration writeTimeout;
        std::size_t batchBytesMax;
        std::size_t batchMessagesMax;
        std::size_t entriesInFlightMax;
        std::size_t bytesInFlightMax = 0;
    };

    /// What the leader knows at the moment of settling.
    struct Facts
    {
        std::function<LogIndex(std::size_t copies)> durableOn;
        std::function<std::vector<std::string>(LogIndex)> holders;
        LogIndex ownDurable;
        LogIndex commit;
        std::size_t quorum = 1; ///< effective
        std::size_t voters = 1;
        bool maySkipQuorum =
            true; ///< false: a voter is set to sync_quorum, so even AckLevel::Leader awaits a quorum
        Constant<std::string> leaderUrl;
    };

    explicit Proposals(Limits limits)
        : limits_(limits)
    {
    }

    /// Takes a submission; `level` is never Default. Times are fixed here: `correction` is of the client's
    /// timestamp, or of the leader's time where the client gave none.
    void add(Submission&& submission, AckLevel level, Instant now, UnixTime receiveTs,
             const messaging::Correction& correction);

    /// The stamp of the oldest message that waits for its entry.
    std::optional<UnixTime> nextStamp() const
    {
        return queue_.empty() ? std::nullopt : std::optional(queue_.front().message.receiveTs);
    }

    /// One entry's worth of messages.
    struct Batch
    {
        std::vector<messaging::Message> messages;
        std::vector<messaging::IdHash> ids; ///< filled only for an admission
        Instant since;                      ///< when the first of them was submitted
        AckLevel highest = AckLevel::Leader; ///< the highest that a submission waits for
        raft::Cost cost = raft::Cost::Drains; ///< Grows, unless all its messages are from jobs
        bool isForeseeable = true; ///< false: only applying it shows which of its messages are stored
    };
    /// True when messages wait and the pipeline has room.
    bool wantsBatch() const;
    /// Moves the next messages out of the queue, into the pipeline. The host proposes them (or has them
    /// admitted first) and reports with admitted(), proposed() or refused(), batches in order.
    Batch takeBatch();
    /// Reports the predicted seqs of `messages`, which are the oldest batch that was not admitted yet.
    void admitted(std::vector<Foreseen> foreseen, const std::vector<messaging::Message>& messages);
    void proposed(raft::Proposed at);     ///< for the oldest batch that was not proposed
    void refused(const Unavailable& why); ///< for the same: answered, forgotten

    void applied(const std::vector<messaging::AppliedEntry>& entries);
    /// Seqs of duplicates whose first copies are wanted; each is asked for once.
    std::vector<Seq> takeLookups();
    void lookedUp(Seq seq, const std::optional<messaging::StoredMessage>& first);

    /// Answers what can be answered.
    void settle(const Facts& facts, Instant now);
    /// Answers what has waited too long.
    void expire(const Facts& facts, Instant now);
    /// Leadership is gone: the outcome of proposed messages is unknown, and the others are rejected.
    /// `passing`: another leader may take them.
    void leadershipLost(const std::string& why, bool passing = false);

    std::vector<Outcome> takeOutcomes();
    bool empty() const { return queue_.empty() && pipeline_.empty() && awaitingFirst_.empty(); }
    std::size_t size() const { return open_; }
    /// Since when the oldest unanswered submission waits; and the entry it is in, if it was proposed.
    std::optional<Instant> oldestSince() const;
    LogIndex oldestIndex() const;
    /// Mean time from submission to acknowledgement over the last 1000 acknowledged messages.
    Duration averageLatency() const;
    /// The same of all of them, one by one.
    const Histogram& latencies() const { return allLatencies_; }
    const SubmissionCounts& counts() const { return counts_; }
    /// Counts the messages of an entry that has commands, such as the messages of MQTT clients.
    void countStored(const messaging::AppliedEntry& entry, Duration took);

private:
    struct Waiter
    {
        CorrelationId token = 0;
        AckLevel level = AckLevel::Quorum;
        Instant since;
        bool answered = false;
        bool fromJob = false;
        std::uint32_t handling = 0; ///< messaging::handlingMark() of its message
    };
    struct Queued
    {
        messaging::Message message;
        Waiter waiter;
    };
    struct Entry
    {
        std::vector<Waiter> waiters;
        std::vector<Echo> messages; ///< each is moved into its answer once `result` is there
        std::optional<std::vector<Foreseen>> foreseen;
        std::optional<raft::Proposed> at;
        std::optional<std::vector<messaging::AppliedMessage>> result;
        std::size_t unanswered = 0;
        std::size_t bytes = 0;
        bool committed = false;
    };
    struct AwaitingFirst
    {
        Waiter waiter;
        std::string msgId; ///< an expired first copy no longer has it
        messaging::Marks marks;
        Constant<std::string> leaderUrl;
        Holders holders;
        bool yielded = false;
    };

    void settleEntry(Entry& entry, const Facts& facts, Instant now);
    void answerApplied(Entry& entry, std::size_t position, const Facts& facts, const Holders& holders,
                       Instant now);
    /// The entry where the message with this foreseen seq is, and its position there; null: it is applied.
    std::pair<const Entry*, std::size_t> firstCopy(Seq seq) const;
    void awaitFirst(Entry& entry, std::size_t position, const messaging::AppliedMessage& repeat,
                    const Facts& facts, const Holders& holders);
    void answerForeseen(Entry& entry, std::size_t position, const Facts& facts, const Holders& holders,
                        Instant now);
    void answer(Waiter& waiter, SendResult&& result);
    void giveUp(Entry& entry, std::size_t position, const Facts& facts);
    void expireLookups(Instant now);
    void count(const SendResult& result);
    void recordLatency(Duration latency);
    void dropAnswered();
    bool fillsAnEntry() const;

    const Limits limits_;
    std::deque<Queued> queue_;
    std::deque<Entry> pipeline_; ///< taken, in order; proposed ones first
    /// Unapplied entries that the leader alone has acknowledged. A duplicate finds its first copy here.
    std::deque<Entry> foreseen_;
    std::map<Seq, std::vector<AwaitingFirst>> awaitingFirst_;
    std::vector<Seq> lookups_;
    std::vector<Outcome> outcomes_;
    std::size_t open_ = 0;
    std::deque<Duration> latencies_;
    Duration latencySum_{};
    Histogram allLatencies_;
    SubmissionCounts counts_;
};

} // namespace dsmsg::replica
