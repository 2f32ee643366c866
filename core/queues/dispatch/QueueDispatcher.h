// SPDX-License-Identifier: GPL-3.0-or-later
//
// Serves a leader's queues: decides which worker gets which job, how jobs are settled, when a lease ends and
// when a schedule sends. It works in batches. A batch takes any number of requests and returns the operations
// of one log entry for all of them. The next batch begins when that is applied, or earlier if it only hands
// out and settles many jobs; it then skips the jobs that the previous batch has touched. So no two decisions
// contradict each other.
//
// Belongs to the apply thread.
#pragma once

#include <map>
#include <set>
#include <unordered_set>

#include "core/base/AnswerBudget.h"
#include "core/messaging/AppliedEntry.h"
#include "core/queues/DecidedBatch.h"
#include "core/queues/QueueRequests.h"
#include "core/queues/dispatch/JobPicker.h"
#include "core/queues/dispatch/JobTerms.h"
#include "core/queues/dispatch/QueueInspector.h"
#include "core/queues/dispatch/RemovalGuard.h"
#include "core/queues/dispatch/kinds/EndpointLine.h"

namespace dsmsg::queues {

class QueueDispatcher
{
public:
    /// All arguments outlive the dispatcher.
    QueueDispatcher(const StateView& machine, QueueState& queues, messaging::Store& store,
                    messaging::MessageReader& reader,
                    std::shared_ptr<AnswerBudget> budget = std::make_shared<AnswerBudget>())
        : machine_(machine)
        , queues_(queues)
        , reader_(reader)
        , budget_(std::move(budget))
        , inspector_(machine, queues_, store, reader, leases_, attendance_)
    {
    }

    /// `before`: the entry with the operations of the previous batch. Those of earlier batches are applied.
    Result<DecidedBatch> serve(const std::vector<QueueRequest>& requests, const QueueTime& time,
                               LogIndex before = {});
    /// May be called at any time on a leader.
    template <ReadsQueues Request>
    Result<QueueInspector::Shown<Request>> show(const Request& request, const QueueTime& time)
    {
        leases_.begin(time.now);
        attendance_.begin(time.now);
        return inspector_.show(request, time);
    }
    /// Called for all applied entries. Returns the queues that may have a job for a waiting taker.
    std::vector<std::string> applied(const std::vector<messaging::AppliedEntry>& outcomes);
    /// Announces the messages that retention is about to remove, which are no longer handed out. Replaces the
    /// previous announcement. False: one of them is being handed out, and must not be removed.
    bool announceRemoval(const std::vector<messaging::SeqRange>& ranges);
    /// The time of the last batch; none: it serves no leader.
    std::optional<QueueTime> time() const { return open_ ? std::optional(time_) : std::nullopt; }
    /// This node leads no more.
    void close();
    /// The last batch was not put into the log. A removal and the batch before it may still be there.
    void takeBackBatch();

private:
    /// What this batch does to a queue.
    struct Decision
    {
        JobChange change;
        const QueueHead* head = nullptr;    ///< null: the queue does not exist yet
        const Decision* previous = nullptr; ///< of the previous batch, unless that is applied
        TrackedQueue* tracked = nullptr;    ///< see prepare()
        std::unordered_set<Seq> touched;    ///< not to be decided on again
        std::set<std::uint64_t> takes;
        std::set<std::string> suspectsAt; ///< workers that get a job of Suspicion::Apart
        std::vector<JobPicker> pickers;   ///< by suspicion
        std::uint64_t leases = 0;         ///< the highest lease number given out
        std::size_t handedOut = 0;
        std::size_t released = 0; ///< leases that end
        bool hasFailure = false;  ///< an attempt of its endpoint, which may then be throttled or disabled
        bool creates = false;     ///< the change goes into the log even if it is empty
        bool isExclusive = false; ///< nothing else about the queue can be decided before this is applied
        std::vector<messaging::Order> operations; ///< besides the change

        const std::string& queue() const { return change.queue; }
        const QueueRule& rule() const;
        Seq through() const;
        bool isTouched(Seq seq) const;
        /// No unapplied command may change that schedule, or forget its queue.
        bool maySetSchedule(const std::string& name) const;
        /// Whether the queue has no unapplied change, as a sweep requires.
        bool isUndisturbed() const
        {
            return previous == nullptr && !isExclusive && !creates && change.empty();
        }
    };

    // --- batches (QueueDispatcher.cpp) ---
    Decision& decision(const std::string& queue);
    /// Advances the index by one step. False: it still lacks some jobs that operations have touched.
    Result<bool> prepare(Decision& decision);
    Result<Reply> decide(const QueueRequest& request);
    /// Why the request is refused whatever the jobs are; none: it is served.
    std::optional<Error> denial(const QueueRequest& request) const;
    Result<void> tend();
    std::optional<Job> jobOf(const Decision& decision, Seq seq) const;
    JobTerms termsOf(const Decision& decision, Seq seq) const
    {
        return {decision.rule(), queues_.options().find(seq)};
    }
    void record(Decision& decision, Job job);
    void movePosition(Decision& decision);
    /// One entry changes a bounded number of jobs; the rest waits for the next batch.
    bool hasRoom() const;
    /// Whether this batch can do more work that no request waits for.
    bool hasTime() const { return used_.work < queues_.limits().slice && hasRoom(); }
    /// Why the queue cannot be created; none: it exists, or can be created.
    std::optional<Error> whyNotCreate(const std::string& queue) const;
    void finish(DecidedBatch& decided);
    void collectNews(DecidedBatch& decided);
    /// Whether the takers that wait for this queue are to ask again. If so, it is no longer awaited.
    bool endsWait(const std::string& queue);
    /// The next batch begins from the applied state. Only the guard is kept.
    void forgetTurns();

    // --- takes (QueueTakes.cpp) ---
    Result<Reply> serve(const TakeJobs& request);
    Standby standbyOf(const Decision& decision, const TakeJobs& request) const;
    /// The leases that this request was given before, if it is a repeat.
    TakenJobs takenBefore(const Decision& decision, std::uint64_t take) const;
    /// How many more jobs the limits of the queue allow. Lowers `wake` to when its rate allows more.
    std::size_t allowance(const Decision& decision, UnixTime& wake) const;
    JobPicker* choose(Decision& decision, const TakeJobs& request, bool alone);
    /// See QueueState::outdatedNamesakes(). False: it has cancelled none.
    bool cancelOutdated(Decision& decision, Seq seq);
    TakenJobs handOut(Decision& decision, const TakeJobs& request, std::size_t most);
    Result<void> readMessages(std::vector<Reply>& replies);

    // --- actions (QueueSettlements.cpp) ---
    Result<Reply> serve(const SettleJobs& request);
    /// Why a worker's action no longer counts; empty: it counts, or is a harmless repeat.
    Result<std::string> objection(const Decision& decision, const std::optional<Job>& job,
                                  const JobResult& result, bool sends);
    SettledJob settle(Decision& decision, const Job& job, const JobResult& result, std::size_t reasonBytes);
    /// The job of an endpoint after a failed attempt.
    Job undelivered(Decision& decision, const Job& job, const JobResult& result, std::string reason);
    /// Whether this batch has room for the request, and has not changed its jobs.
    bool maySettle(const SettleJobs& request);
    /// Of the queue that has the job.
    Decision& decision(const SettleJobs& request, const JobResult& result);
    /// Records `next`, which follows a lease that has not succeeded, and tells how the attempt has ended.
    JobState release(Decision& decision, const Job& job, Job next, std::string_view outcome,
                     const JobResult& result);
    /// Adds to the history of a job. `outcome`: empty if no attempt ends.
    void addToHistory(Decision& decision, const Job& job, std::string_view outcome, std::string_view reason,
                      const JobResult& result);
    /// The reply to a settlement, with the next jobs if the request includes a take.
    Result<Reply> takeAlong(const SettleJobs& request, When when, SettledJobs settled);
    void endLeases();

    // --- QueueFollowUps.cpp ---
    /// Refused: with tokens, an id in `send` belongs to a message for another recipient.
    Result<std::optional<Error>> idConflict(const SettleJobs& request);
    /// A job that reuses the forgotten id of an earlier job derives the id of that one's output. This gives
    /// the output another id in `sent`. Refused: it is not clear to which job of the request the output
    /// belongs.
    Result<std::optional<Error>> staleOutput(const SettleJobs& request, std::vector<SentMessage>& sent);
    /// Answers a request with `send` that has a lost lease. It may be the repeat of a request that succeeded.
    Result<Reply> refuseOrRepeat(const SettleJobs& request, const std::vector<std::string>& objections);

    // --- an operator's changes (QueueChanges.cpp) ---
    Result<Reply> serve(const ChangeQueue& request);
    Result<Reply> serve(const PurgeQueue& request);
    Result<Reply> serve(const ReviveJobs& request);
    Result<Reply> serve(const ChangeJob& request);
    Result<Reply> changeFilter(Decision& decision, const QueueRule& rule, bool fromFirst);
    /// None: the queue is forgotten.
    void setRule(Decision& decision, std::optional<QueueRule> rule);
    void drop(Decision& decision, Seq seq);
    Result<Reply> purgeAll(Decision& decision);
    /// Calls `change` for the dead jobs that the request means, as many as this batch has room for.
    template <class Request, class Change>
    Result<Reply> sweepDead(Request request, const Change& change);
    void revive(Decision& decision, Job job, UnixTime at);
    /// Revives the job or makes it due, if the request means it.
    void reviveIfMeant(Decision& decision, Seq seq, ReviveJobs& request);
    Result<Reply> runRetries(Decision& decision, ReviveJobs request);
    /// Makes a settled job wait until `at`.
    void reopen(Decision& decision, const messaging::StoredMessage& stored, UnixTime at);
    /// Decides on a job that the request may change. Refused: its state or its ttl does not allow that.
    std::optional<Error> change(Decision& decision, const ChangeJob& request, JobReport report);

    // --- schedules (QueueSchedules.cpp) ---
    Result<Reply> serve(const ChangeSchedule& request);
    std::optional<Error> noRoomFor(const SetSchedule& operation) const;
    void sendTicks(DecidedBatch& decided);
    void sendTicks(DecidedBatch& decided, const std::string& queue, const std::string& name);

    // --- EndpointTakes.cpp ---
    void lineUpEndpoints();
    Result<Reply> takeFromPool(const TakeJobs& request);
    /// Adds jobs of one endpoint to `taken`. Returns the time of its next batch; the maximum: when it has
    /// news.
    Result<UnixTime> takeFromEndpoint(const QueueHead& head, const TakeJobs& request, TakenJobs& taken);
    /// Empty: the endpoint may go on, or is paused already.
    std::string whyDisable(const QueueHead& head) const;
    void disableEndpoints(DecidedBatch& decided);

    // --- EndpointChanges.cpp ---
    /// denial() for an endpoint or their pool.
    std::optional<Error> endpointDenial(const QueueRequest& request) const;
    Result<Reply> changeEndpoint(Decision& decision, const ChangeQueue& request);
    /// An error: the request is refused.
    Result<QueueRule> ruleOfEndpoint(const Decision& decision, const ChangeQueue& request) const;
    /// Why the token of that name may not have what the rule takes; empty: it may.
    std::string whyNotOwn(const std::string& owner, const QueueRule& rule) const;
    /// Prepares the open jobs for the filters of `rule`. None: that is done.
    Result<std::optional<Reply>> pinJobs(Decision& decision, const QueueRule& rule, ChangeQueue request);

    // --- EndpointReplays.cpp ---
    Result<Reply> replay(Decision& decision, ReviveJobs request);
    /// The end of a change that may have mended an endpoint.
    Result<Reply> hastenRetries(Decision& decision, ChangeQueue request);
    void replayIfFailed(Decision& decision, const IndexedJob& job, ReviveJobs& request);
    void replayOpenJobs(Decision& decision, ReviveJobs& request);
    Result<void> replayMessages(Decision& decision, ReviveJobs& request);

    // --- QueueRetiming.cpp ---
    void beginRetiming();
    Result<void> retime();
    /// True: the queue is done.
    bool retimeJobs(Decision& decision, JobIndex::Place& place);
    /// False: not in this batch.
    bool retimeSchedule(const std::string& queue, const std::string& name);

    // --- compat/LegacyLines.cpp ---
    bool hasLines(const std::string& queue) const;
    Result<void> moveLegacyQueues();
    /// One step towards a queue without lines.
    void dissolveLines(Decision& decision);

    static constexpr std::size_t noteBytesMax = std::size_t{512} * 1024; ///< of one entry

    const StateView& machine_;
    QueueState& queues_;
    messaging::MessageReader& reader_;
    const std::shared_ptr<AnswerBudget> budget_;
    RunningLeases leases_;
    Attendance attendance_;
    QueueInspector inspector_;
    RemovalGuard guard_;
    bool open_ = false;
    QueueTime time_{};
    messaging::TokenPtr principal_; ///< of the request that is being served

    /// What this batch has used.
    struct Used
    {
        std::size_t changes = 0;      ///< of jobs
        std::size_t noteBytes = 0;    ///< reasons, names of workers, and schedules
        std::size_t messageBytes = 0; ///< handed out
        bool ranDry = false;
        std::size_t work = 0;                            ///< on the index
        std::map<messaging::IdHash, std::string> sentTo; ///< with tokens: recipients by id, of what it sends
    };
    Used used_;
    std::map<std::string, Decision> decisions_; ///< of this batch
    std::map<std::string, Decision> decided_;   ///< of the previous batch, until it is applied

    /// State that lasts for one leadership.
    struct Known
    {
        std::set<std::string> unadopted;      ///< queues whose leases do not run yet
        std::set<std::string> legacy;         ///< queues that are to be moved into the database
        std::map<std::string, Seq> dissolved; ///< up to where the lines of a queue have become jobs
        std::map<std::string, JobPicker::Rounds> rounds;
        std::map<std::string, UnixTime, std::less<>>
            awaited; ///< queues that had no ready job, and when they may have one
        std::set<std::string> news;
        EndpointLine endpoints;
        std::set<std::string> disabling; ///< endpoints that wait for a batch that may send
        // Jobs and schedules that a wrong clock may have timed.
        Instant retimesAgainAt = Instant::max(); ///< for entries that were not applied yet
        std::map<std::string, JobIndex::Place> uncheckedQueues;
        std::set<std::pair<std::string, std::string>> uncheckedSchedules;
        std::set<std::pair<std::string, std::string>>
            stuck; ///< schedules whose ticks this node cannot compute
    };
    Known known_;
};

} // namespace dsmsg::queues
