// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides on a leader's queues, a batch at a time. A batch takes any number of requests, and gives the
// operations of one log entry for all of them. This class passes each request to the class that serves it,
// and adds what is due without a request. ../README.md has the algorithm.
#pragma once

#include <memory>

#include "core/base/AnswerBudget.h"
#include "core/messaging/AppliedEntry.h"
#include "core/queues/DecidedBatch.h"
#include "core/queues/dispatch/QueueInspector.h"
#include "core/queues/dispatch/RemovalGuard.h"

namespace dsmsg::queues {

class QueueDispatcher
{
public:
    /// All references outlive the dispatcher.
    QueueDispatcher(const StateView& machine, QueueState& queues, messaging::Store& store,
                    messaging::MessageReader& reader, std::shared_ptr<AnswerBudget> budget);
    ~QueueDispatcher();

    /// Decides one batch. `previous`: the entry of the batch before; all earlier ones must be applied. An
    /// error is a failure of the store; the errors of requests are in their replies.
    Result<DecidedBatch> serve(const std::vector<QueueRequest>& requests, const QueueTime& time,
                               LogIndex previous = {});
    /// Answers a request that only reads. It may be called at any time on a leader.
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
    /// Whether a request is about to make the message a predecessor.
    bool isBeingLinked(Seq seq) const { return guard_.isSpared({seq, 1}); }
    /// The time of the last batch; none: this node does not lead.
    std::optional<QueueTime> time() const;
    /// This node no longer leads.
    void close();
    /// The log has refused the last batch. A removal and the batch before it may still be in the log.
    void takeBackBatch();

private:
    struct Deciders;

    Result<Reply> decide(const QueueRequest& request);
    Result<void> decideUnasked(DecidedBatch& decided);
    void planNextBatch(DecidedBatch& decided);
    /// Drops all decisions, so that the next batch begins from the applied state, as after an election.
    void forgetBatches();

    const StateView& machine_;
    QueueState& queues_;
    messaging::MessageReader& reader_;
    const std::shared_ptr<AnswerBudget> budget_;
    /// The timers of the applied leases. applied() notes each change of the ledger, and the next batch starts
    /// or ends the timer. OpenBatch::prepare() adds those of earlier leaders.
    RunningLeases leases_;
    Attendance attendance_;
    QueueInspector inspector_;
    /// The unapplied leases and removals. They may still commit after a refused batch, so only close() clears
    /// it.
    RemovalGuard guard_;
    /// Null until the first batch of a leadership, and again after forgetBatches(). So no decision outlives
    /// the log entry or the leadership that it relied on.
    std::unique_ptr<Deciders> deciders_;
};

} // namespace dsmsg::queues
