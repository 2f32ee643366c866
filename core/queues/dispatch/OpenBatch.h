// SPDX-License-Identifier: GPL-3.0-or-later
//
// The batch that is being decided: its decision on each queue, what it has used of one log entry, and the
// decisions of the batch before it that is not applied yet. The classes that serve requests read the applied
// state through it, and write only into it.
#pragma once

#include <map>

#include "core/base/AnswerBudget.h"
#include "core/messaging/Repeats.h"
#include "core/queues/dispatch/Decision.h"
#include "core/queues/dispatch/JobTerms.h"
#include "core/queues/dispatch/RemovalGuard.h"
#include "core/queues/dispatch/RunningLeases.h"
#include "core/queues/dispatch/StateView.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

class OpenBatch
{
public:
    static constexpr std::size_t noteBytesMax = std::size_t{512} * 1024; ///< of one entry

    /// What the batch has used so far. hasRoom() and hasTime() bound it, and finish() resets it.
    struct Used
    {
        std::size_t changes = 0;      ///< jobs that its entry changes
        std::size_t noteBytes = 0;    ///< texts in its entry: reasons, results, names of workers, schedules
        std::size_t messageBytes = 0; ///< messages in its answers
        std::size_t work = 0;         ///< time of the apply thread, in the unit of QueueLimits::slice
        bool ranDry = false;          ///< a take has found no job
        std::map<messaging::IdHash, messaging::Fingerprint> sent; ///< the messages that its requests send
        std::set<JobOptionTable::Name> flowNames;                 ///< the unique names that its graphs take
        std::set<Seq> failingFlows;                               ///< those that its entry may make fail fast
        /// For each ended flow that it has checked: the job that has the flow's unique name; 0: none.
        std::map<Seq, Seq> nameHolders;
        std::map<JobOptionTable::Name, Seq> retakenNames; ///< of the ended flows that it lets go on
    };

    /// One object serves all batches of a leadership. All arguments outlive it.
    OpenBatch(const StateView& machine, QueueState& queues, messaging::MessageReader& reader,
              const AnswerBudget& budget, RunningLeases& leases, RemovalGuard& guard);

    /// Begins a batch. `previous`: the entry of the batch before. The entries of earlier batches are applied.
    void begin(const QueueTime& time, LogIndex previous);
    void beginRequest(const QueueRequest& request) { principal_ = principalOf(request); }
    /// Notes who has made or used the queue of a request that was not refused.
    void claim(const QueueRequest& request);
    /// Makes the principal the owner of a schedule that this batch sets.
    void claim(Thing schedule) { claims_.push_back({std::move(schedule), ownerName()}); }
    const std::vector<messaging::Claim>& claimedSchedules() const { return claims_; }
    /// Starts the timers of inherited leases in the queues that no request has prepared.
    Result<void> adoptLeases();
    bool hasLeasesToAdopt() const { return !unadopted_.empty(); }
    /// Moves the operations into `decided`, and remembers the decisions for the next batch.
    void finish(DecidedBatch& decided);
    /// Lets retention have the jobs of the last finished batch again, because the log has refused it.
    void takeBack();

    const QueueTime& time() const { return time_; }
    const messaging::TokenPtr& principal() const { return principal_; }
    /// The name under which the principal owns what it makes; empty: nothing gets an owner.
    std::string ownerName() const;
    const StateView& machine() const { return machine_; }
    QueueState& state() { return queues_; }
    const JobLedger& ledger() const { return queues_.ledger(); }
    const JobIndex& index() const { return queues_.index(); }
    messaging::MessageReader& reader() { return reader_; }
    RunningLeases& leases() { return leases_; }
    const RemovalGuard& guard() const { return guard_; }
    /// The applied record of a job; none: no operation has touched the job, or it is done. A leased job of a
    /// stopped flow is Job::stopping.
    std::optional<Job> jobOf(const Decision& decision, Seq seq) const;
    JobTerms termsOf(const Decision& decision, Seq seq) const
    {
        return {decision.rule(), queues_.options().find(seq)};
    }

    /// Whether the job keeps others from running while it does, by its key or a limit of concurrency.
    bool holdsPlace(const Decision& decision, Seq seq) const;
    /// How much longer the lease of an attempt that began at `since` may be. A job that holds a place is not
    /// taken from a handler that may still run.
    Duration leaseAllowed(const Decision& decision, Seq seq, UnixTime since) const;
    /// Whether the batch before this one is still in the log.
    bool isSecond() const { return !previous_.empty(); }

    Used& used() { return used_; }
    /// Whether the entry and the answers can take another job. If not, requests wait for the next batch.
    bool hasRoom() const;
    /// Whether this batch can take another step of a long task.
    bool hasTime() const { return used_.work < queues_.limits().slice && hasRoom(); }
    /// Why the principal cannot create the queue; none: it exists, or can be created.
    std::optional<Error> whyNotCreate(const std::string& queue) const;
    /// Has the queue exist after this batch, unless whyNotCreate() has a reason.
    std::optional<Error> create(const std::string& queue);
    /// The same for all of the queues, or for none.
    std::optional<Error> createAll(const std::set<std::string>& queues);
    /// Why stored messages cannot become jobs again; none: the room can hold their index.
    std::optional<Error> whyNoRoomForJobs() const;
    /// See RemovalGuard::spare().
    void spare(const std::shared_ptr<const Linking>& linking) { guard_.spare(linking); }

    /// This batch's decision on the queue. The reference is valid until finish().
    Decision& decision(const std::string& queue);
    /// This batch's decision on the queue, or else that of the batch in the log; null: neither has one.
    const Decision* lastDecision(const std::string& queue) const;
    /// Advances the index of the queue by one step, and adopts its leases. False: the index still lacks some
    /// jobs that operations have touched, so nothing can be handed out.
    Result<bool> prepare(Decision& decision);
    /// Adds an operation that belongs to no one queue. In the entry it follows those of the queues.
    void addOperation(messaging::Order operation) { operations_.push_back(std::move(operation)); }
    /// Has the next batch wait until this one is applied.
    void makeExclusive() { isExclusive_ = true; }
    /// Gives a job its next state.
    void record(Decision& decision, Job job);
    /// Settles a job as dropped instead of done.
    void drop(Decision& decision, Seq seq);
    /// Makes an open job wait until `at`, with all its attempts.
    void revive(Decision& decision, Job job, UnixTime at);
    /// As revive(), for a job that is done or cancelled.
    void reopen(Decision& decision, const messaging::StoredMessage& stored, UnixTime at);
    /// Makes a failed job a cancelled one, which keeps its reason.
    void dismiss(Decision& decision, const messaging::StoredMessage& stored, const Job& failed);
    /// Has a leased job cancelled unless its attempt succeeds.
    void stop(Decision& decision, Job job);
    /// Sets the rule of the queue. Without a rule, the queue is forgotten.
    void setRule(Decision& decision, std::optional<QueueRule> rule);

private:
    void noteFailure(Seq seq);
    /// The queues that have a decision in this batch or the one before, and are not in the ledger.
    struct Arrivals
    {
        std::size_t all = 0;
        std::map<std::string, std::size_t> byClaimant;
    };

    Arrivals& arrivals() const;
    void setClaimant(Decision& decision, std::string claimant);
    void movePosition(Decision& decision);

    const StateView& machine_;
    QueueState& queues_;
    messaging::MessageReader& reader_;
    const AnswerBudget& budget_;
    RunningLeases& leases_;
    RemovalGuard& guard_;
    /// The one time of all decisions in a batch. Between batches it is that of the last one.
    QueueTime time_{};
    /// The token of the request that is being served. Null: its client has none.
    messaging::TokenPtr principal_;
    Used used_;
    /// The schedules that requests have set in this batch. Empty between batches.
    std::vector<messaging::Claim> claims_;
    /// See addOperation() and makeExclusive(). finish() resets both.
    std::vector<messaging::Order> operations_;
    bool isExclusive_ = false;
    /// The decisions of this batch, by queue. Empty between batches.
    std::map<std::string, Decision> decisions_;
    /// The decisions of the last batch that had operations. begin() drops them once its entry is applied, so
    /// the applied state never counts them a second time.
    std::map<std::string, Decision> previous_;
    /// None until whyNotCreate() needs them in this batch.
    mutable std::optional<Arrivals> arrivals_;
    /// The queues that may have leases from before this object, which `leases_` does not time yet. Only
    /// prepare() takes a queue out, and every take calls it first.
    std::set<std::string> unadopted_;
};

} // namespace dsmsg::queues
