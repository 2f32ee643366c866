// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where a leader's queues are served: who gets which message, what becomes of those that were handed out, and
// when a lease ends. It works in turns. A turn takes any number of requests and returns what to put into the
// log, for all of them together. The next one begins when that is applied, or before if all that it does is
// to hand out and settle much; it then leaves alone what the one before has touched. So no two decisions
// contradict each other.
//
// A lease runs by the clock of the leader, from the moment at which it was applied there. A new leader begins
// all of them afresh. So a lease may last longer than its holder was told, and never shorter: the holder's
// time counts from before the lease was put into the log. The margin covers clocks that run at other rates.
//
// Belongs to the apply thread.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/messaging/StateMachine.h"
#include "core/replica/LeaseClock.h"
#include "core/replica/QueueLimits.h"
#include "core/replica/QueueRequests.h"
#include "core/replica/QueueView.h"
#include "core/replica/RemovalGuard.h"

namespace dsmsg::replica {

class QueueDispatcher
{
public:
    struct Reply
    {
        enum class When : std::uint8_t
        {
            Now,
            Applied,  ///< with the orders of this turn
            NextTurn, ///< this one had no room for it, or did not come to its end: to be asked again at once
            Later     ///< nothing is ready: to be asked again when there is news of the queue
        };
        When when = When::Now;
        QueueAnswer answer;
        std::optional<QueueRequest> rest{}; ///< with Applied: to be asked then, instead of answering
    };
    struct Turn
    {
        std::vector<Reply> replies;           ///< as the requests were
        std::vector<messaging::Order> orders; ///< for one entry
        std::vector<std::string> news;        ///< queues with something for those who wait, perhaps
        std::optional<Instant> due;           ///< the next turn, if nobody has a request before
        std::size_t handedOut = 0;            ///< messages
        bool sweeps = false;                  ///< the next one has to wait until this one is applied
    };
    struct Time
    {
        Instant now;
        UnixTime stamp; ///< in the cluster's time
    };

    /// All of them outlive this.
    QueueDispatcher(const messaging::StateMachine& machine, messaging::Store& store,
                    messaging::MessageReader& reader, const QueueLimits& limits)
        : machine_(machine)
        , store_(store)
        , reader_(reader)
        , limits_(limits)
    {
    }

    /// `before`: the entry with the orders of the turn before. Those of earlier ones are applied.
    Result<Turn> serve(const std::vector<QueueRequest>& requests, const Time& time, LogIndex before = {});
    /// Reads as much for the next turn as the last one has handed out.
    Result<void> readAhead();
    /// At any time, on a leader.
    Result<QueueReport> show(const ShowQueues& request, const Time& time);
    Result<DeadMessages> show(const ShowDead& request, const Time& time);
    /// Hears of everything that is applied. Queues with something for those who wait, perhaps.
    std::vector<std::string> applied(std::span<const raft::EntryPtr> entries,
                                     const std::vector<messaging::AppliedEntry>& outcomes);
    /// What retention is about to remove, which nobody gets any more; replaces what it was before. False: one
    /// of them is being handed out at this moment, so that it must not go.
    bool mayGo(const std::vector<messaging::SeqRange>& ranges);
    /// This node leads no more, or its last turn was not put into the log.
    void close();

private:
    /// What this turn does to a queue.
    struct Decision
    {
        messaging::JobChange change;
        std::set<Seq> touched; ///< not to be decided on again
        std::set<std::uint64_t> takes;
        std::uint64_t leases = 0; ///< the greatest number given out
        std::size_t handedOut = 0;
        Seq handedThrough;    ///< takers of this turn need not look before it
        std::size_t records = 0; ///< jobs and lines that are new in the book
        bool creates = false;    ///< the queue, which the book must have even if nothing else changes
        bool revives = false; ///< perhaps older ones than those that seem to be next
        std::optional<messaging::SetQueue> rule;

        /// Nothing else about the queue can be decided before this is applied.
        bool isSweeping() const { return change.anew || revives || rule; }
    };
    /// What became of a message that somebody had, or has now.
    struct Begun
    {
        LeaseClock::Running running;
        std::optional<Duration> time; ///< of its lease; none: it has none
        std::uint64_t take = 0;
    };

    Result<Reply> serve(const TakeJobs& request);
    Result<Reply> serve(const SettleJobs& request);
    Result<Reply> serve(const ChangeQueue& request);
    Result<Reply> serve(const PurgeQueue& request);
    Result<Reply> serve(const ReviveJobs& request);

    const messaging::Queue* book(const std::string& queue) const { return machine_.queues().find(queue); }
    /// What the turn before does to that queue; null: nothing that is not applied.
    const Decision* decided(const std::string& queue) const;
    PendingQueue outlook(const std::string& queue) const;
    messaging::QueueRule ruleOf(const std::string& queue) const;
    QueueView& view(const std::string& queue);
    Decision& decision(const std::string& queue);
    bool isRoomy() const;
    /// Why the queue cannot get a book; none: it has one, or can.
    std::optional<Error> noMoreQueues(const std::string& queue) const;
    enum class Room : std::uint8_t
    {
        Enough,
        NextTurn,
        None ///< the queue has reached its share
    };
    /// Whether the book has room for a first lease on `seq`, and for what that passes over. Moves the
    /// position of the decision as far as there is room.
    Room makeRoom(Decision& decision, const QueueView& view, Seq seq);
    /// Replaces the notes for which the queue has no room.
    void fitNotes(messaging::JobChange& change) const;
    /// Calls `change` for the dead messages after `sweep`, as many as this turn has room for. False: more are
    /// left.
    bool sweepDead(const std::string& queue, Sweep& sweep,
                   const std::function<void(const messaging::Job&)>& change);
    /// Refused: with tokens, an id in `send` belongs to a message for another recipient.
    Result<std::optional<Error>> idConflict(const SettleJobs& request);
    /// The leases that this request was given before; none: it was not.
    Result<TakenJobs> takenBefore(const TakeJobs& request, const messaging::Queue& queue);
    Result<std::shared_ptr<const messaging::StoredMessage>> read(Seq seq);
    /// The answer to results, with the next messages where they are wanted.
    Result<Reply> takeAlong(const SettleJobs& request, Reply::When when, SettledJobs settled);
    SettledJob settle(const std::string& queue, const JobResult& result);
    messaging::Job failed(const messaging::Job& job, const messaging::QueueRule& rule,
                          std::optional<Duration> after, const std::string& reason) const;
    /// The messages of a settled request that is repeated: all of them are known.
    Result<std::vector<SentMessage>> sentBefore(const SettleJobs& request);
    Result<QueueSummary> summary(const std::string& name, const messaging::Queue* queue, std::size_t detail);
    /// Of jobs alone, and the first message that waits.
    QueueSummary countJobs(const std::string& name, const messaging::Queue* queue, std::size_t detail,
                           std::optional<Seq>& oldest) const;
    void endLeases();
    void removed(const messaging::RemovedMessage& message);
    std::size_t numberOf(const std::string& queue);
    static Begun begun(std::size_t queue, const messaging::Job& job);
    /// The lease of a job begins, or ends.
    void begin(const Begun& begun);
    /// Of a lease, as its holder was told.
    Duration leftOf(const std::string& queue, Seq seq);
    void finish(Turn& turn);

    const messaging::StateMachine& machine_;
    messaging::Store& store_;
    messaging::MessageReader& reader_;
    const QueueLimits limits_;
    bool open_ = false;
    Time time_{};
    std::unordered_map<std::string, QueueView> views_;
    std::map<std::string, Decision> decisions_;  ///< of this turn
    std::map<std::string, Decision> decided_;    ///< of the one before, while it is not applied
    std::size_t changes_ = 0;                    ///< of jobs, in this turn
    std::size_t passed_ = 0;                    ///< delayed messages and busy keys that this turn passes over
    std::map<std::string, std::string> sentTo_; ///< with tokens: recipients by id, of what this turn sends
    std::set<std::string, std::less<>> awaited_; ///< queues that had nothing for a taker
    std::set<std::string> news_;
    RemovalGuard guard_;
    std::map<std::string, std::size_t, std::less<>> numbers_;
    std::vector<std::string> names_; ///< by number
    LeaseClock leases_;
    std::vector<Begun> begun_; ///< applied since the last turn
};

} // namespace dsmsg::replica
