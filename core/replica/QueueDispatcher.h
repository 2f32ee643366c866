// SPDX-License-Identifier: GPL-3.0-or-later
//
// Serves a leader's queues: decides which worker gets which message, how messages are settled, and when a
// lease ends. It works in turns. A turn takes any number of requests and returns the orders of one log entry
// for all of them. The next one begins when that is applied, or earlier if it only hands out and settles many
// messages; it then skips the messages that the previous turn has touched. So no two decisions contradict
// each other.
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
            Applied,  ///< when the orders of this turn are applied
            NextTurn, ///< this turn had no room for the request, or did not finish it: repeat it at once
            Later     ///< nothing is ready: repeat the request when the queue has news
        };
        When when = When::Now;
        QueueAnswer answer;
        std::optional<QueueRequest> rest{}; ///< with Applied: the request that continues this one
    };
    struct Turn
    {
        std::vector<Reply> replies;           ///< in the order of the requests
        std::vector<messaging::Order> orders; ///< for one entry
        std::vector<std::string> news;        ///< queues that may have a message for a waiting taker
        std::optional<Instant> due;           ///< of the next turn, unless a request comes first
        std::size_t handedOut = 0;            ///< messages
        bool sweeps = false;                  ///< the next turn waits until this one is applied
    };
    struct Time
    {
        Instant now;
        UnixTime stamp; ///< in the cluster's time
    };

    /// All arguments outlive the dispatcher.
    QueueDispatcher(const messaging::StateMachine& machine, messaging::Store& store,
                    messaging::MessageReader& reader, const QueueLimits& limits)
        : machine_(machine)
        , store_(store)
        , reader_(reader)
        , limits_(limits)
    {
    }

    /// `before`: the entry with the orders of the previous turn. Those of earlier turns are applied.
    Result<Turn> serve(const std::vector<QueueRequest>& requests, const Time& time, LogIndex before = {});
    /// Reads as many messages for the next turn as the last turn has handed out.
    Result<void> readAhead();
    /// May be called at any time on a leader.
    Result<QueueReport> show(const ShowQueues& request, const Time& time);
    Result<DeadMessages> show(const ShowDead& request, const Time& time);
    /// Called for all applied entries. Returns the queues that may have a message for a waiting taker.
    std::vector<std::string> applied(std::span<const raft::EntryPtr> entries,
                                     const std::vector<messaging::AppliedEntry>& outcomes);
    /// Announces the messages that retention is about to remove, which are no longer handed out. Replaces the
    /// previous announcement. False: one of them is being handed out, and must not be removed.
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
        std::uint64_t leases = 0; ///< the highest lease number given out
        std::size_t handedOut = 0;
        Seq handedThrough;    ///< takers of this turn need not look before it
        std::size_t records = 0; ///< new jobs and lines in the queue state
        bool creates = false;    ///< the queue is created, even if nothing else changes
        bool revives = false;    ///< revived jobs may precede the ready messages
        std::optional<messaging::SetQueue> rule;

        /// Nothing else about the queue can be decided before this is applied.
        bool isSweeping() const { return change.anew || revives || rule; }
    };
    /// A job whose lease begins or ends.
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

    const messaging::Queue* appliedQueue(const std::string& queue) const
    {
        return machine_.queues().find(queue);
    }
    /// The previous turn's decision on that queue; null: there is none, or it is applied.
    const Decision* decided(const std::string& queue) const;
    PendingQueue pending(const std::string& queue) const;
    messaging::QueueRule ruleOf(const std::string& queue) const;
    QueueView& view(const std::string& queue);
    Decision& decision(const std::string& queue);
    bool isRoomy() const;
    /// Why the queue cannot be created; none: it exists, or can be created.
    std::optional<Error> noMoreQueues(const std::string& queue) const;
    enum class Room : std::uint8_t
    {
        Enough,
        NextTurn,
        None ///< the queue has reached its share
    };
    /// Whether the queue state has room for a first lease on `seq`, and for the messages that this passes
    /// over. Moves the position of the decision as far as there is room.
    Room makeRoom(Decision& decision, const QueueView& view, Seq seq);
    /// Replaces the notes for which the queue has no room.
    void fitNotes(messaging::JobChange& change) const;
    /// Calls `change` for the dead messages after `sweep`, as many as this turn has room for. False: more are
    /// left.
    bool sweepDead(const std::string& queue, Sweep& sweep,
                   const std::function<void(const messaging::Job&)>& change);
    /// Refused: with tokens, an id in `send` belongs to a message for another recipient.
    Result<std::optional<Error>> idConflict(const SettleJobs& request);
    /// The leases that this request was given before, if it is a repeat.
    Result<TakenJobs> takenBefore(const TakeJobs& request, const messaging::Queue& queue);
    Result<std::shared_ptr<const messaging::StoredMessage>> read(Seq seq);
    /// The answer to a settlement, with the next messages if the request includes a take.
    Result<Reply> takeAlong(const SettleJobs& request, Reply::When when, SettledJobs settled);
    SettledJob settle(const std::string& queue, const JobResult& result);
    messaging::Job failed(const messaging::Job& job, const messaging::QueueRule& rule,
                          std::optional<Duration> after, const std::string& reason) const;
    /// The messages of a settled request that is repeated: all of them are known.
    Result<std::vector<SentMessage>> sentBefore(const SettleJobs& request);
    Result<QueueSummary> summary(const std::string& name, const messaging::Queue* queue, std::size_t detail);
    /// Counts only the jobs and the first waiting message.
    QueueSummary countJobs(const std::string& name, const messaging::Queue* queue, std::size_t detail,
                           std::optional<Seq>& oldest) const;
    void endLeases();
    void removed(const messaging::RemovedMessage& message);
    std::size_t numberOf(const std::string& queue);
    static Begun begun(std::size_t queue, const messaging::Job& job);
    /// The lease of a job begins, or ends.
    void begin(const Begun& begun);
    /// The remaining time of a lease, without the margin.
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
    std::map<std::string, Decision> decided_;    ///< of the previous turn, until it is applied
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
