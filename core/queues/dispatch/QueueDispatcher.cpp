// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/QueueDispatcher.h"

#include <algorithm>

#include "core/queues/dispatch/Changes.h"
#include "core/queues/dispatch/FlowChanges.h"
#include "core/queues/dispatch/Leavers.h"
#include "core/queues/dispatch/Retiming.h"
#include "core/queues/dispatch/Scheduler.h"
#include "core/queues/dispatch/Settlements.h"
#include "core/queues/dispatch/Sweeps.h"
#include "core/queues/dispatch/UnusedQueues.h"
#include "core/queues/dispatch/compat/LegacyLines.h"
#include "core/queues/dispatch/kinds/QueueKinds.h"

namespace dsmsg::queues {

/// The open batch and the objects that serve requests in it, wired to each other.
struct QueueDispatcher::Deciders
{
    explicit Deciders(QueueDispatcher& owner)
        : batch(owner.machine_, owner.queues_, owner.reader_, *owner.budget_, owner.leases_, owner.guard_)
        , takes(batch, wakeups, owner.attendance_, owner.budget_)
        , settlements(batch, owner.attendance_, outputs)
        , changes(batch, owner.inspector_)
        , flows(batch, owner.inspector_)
        , kinds(batch, takes, replays, wakeups, owner.attendance_)
        , unused(batch, owner.attendance_)
    {
    }

    static Result<Reply> serve(const TakeJobs& request, QueueKind& kind) { return kind.take(request); }
    Result<Reply> serve(const SettleJobs& request, QueueKind& kind)
    {
        return settlements.serve(request, kind);
    }
    Result<Reply> serve(const ChangeQueue& request, QueueKind& kind) { return changes.serve(request, kind); }
    Result<Reply> serve(const ChangeJob& request, QueueKind&) { return changes.serve(request); }
    Result<Reply> serve(const ChangeFlow& request, QueueKind&) { return flows.serve(request); }
    Result<Reply> serve(const PurgeQueue& request, QueueKind&) { return sweeps.serve(request); }
    Result<Reply> serve(const ReviveJobs& request, QueueKind&) { return sweeps.serve(request); }
    Result<Reply> serve(const ChangeJobs& request, QueueKind&) { return sweeps.serve(request); }
    Result<Reply> serve(const ChangeSchedule& request, QueueKind&) { return scheduler.serve(request); }

    OpenBatch batch;
    Wakeups wakeups;
    Takes takes;
    LargeOutputs outputs{batch};
    Settlements settlements;
    Changes changes;
    FlowChanges flows;
    Replays replays{batch};
    Sweeps sweeps{batch, replays};
    Scheduler scheduler{batch};
    Retiming retiming{batch};
    LegacyLines legacy{batch};
    QueueKinds kinds;
    UnusedQueues unused;
    Leavers leavers{batch, kinds};
};

QueueDispatcher::QueueDispatcher(const StateView& machine, QueueState& queues, messaging::Store& store,
                                 messaging::MessageReader& reader, std::shared_ptr<AnswerBudget> budget)
    : machine_(machine)
    , queues_(queues)
    , reader_(reader)
    , budget_(std::move(budget))
    , inspector_(machine, queues, store, reader, leases_, attendance_)
{
}

QueueDispatcher::~QueueDispatcher() = default;

Result<DecidedBatch> QueueDispatcher::serve(const std::vector<QueueRequest>& requests, const QueueTime& time,
                                            LogIndex previous)
{
    const bool isFirst = !deciders_;
    if (isFirst)
        deciders_ = std::make_unique<Deciders>(*this);
    const bool wentBack = time.stamp < deciders_->batch.time().stamp;
    deciders_->batch.begin(time, previous);
    if (isFirst || wentBack) {
        deciders_->retiming.begin(isFirst ? Instant::max() : time.now + std::chrono::seconds(2));
        deciders_->kinds.restart();
    }
    leases_.begin(time.now);
    attendance_.begin(time.now);
    attendance_.tidy(queues_.ledger(), time.now);

    DecidedBatch decided;
    deciders_->leavers.advance(decided); // first, or busy workers would keep it from their queues
    decided.replies.reserve(requests.size());
    for (const QueueRequest& request : requests) {
        auto reply = decide(request);
        if (!reply)
            return reply.error();
        decided.replies.push_back(std::move(*reply));
    }
    if (auto unasked = decideUnasked(decided); !unasked)
        return unasked.error();
    if (auto read = deciders_->takes.readMessages(decided.replies); !read)
        return read.error();
    deciders_->batch.finish(decided);
    // Every entry goes on with the work on successors and flows, also one that changes no job.
    if (decided.operations.empty() && queues_.hasNews() && time.keepsFlows)
        decided.operations.emplace_back(FlowChange());
    else if (decided.operations.empty() && queues_.hasNews() && !queues_.ledger().all().empty())
        decided.operations.emplace_back(
            JobChange{queues_.ledger().all().begin()->first, {}, false, {}, {}, {}});
    planNextBatch(decided);
    if (auto written = queues_.writeIfOverdue(); !written)
        return written.error();
    return decided;
}

Result<Reply> QueueDispatcher::decide(const QueueRequest& request)
{
    const std::string& queue = queueOf(request);
    QueueKind& kind = deciders_->kinds.of(queue);
    deciders_->batch.beginRequest(request);
    // What it makes would otherwise belong to the next token of that name.
    if (const messaging::TokenPtr& principal = principalOf(request);
        principal && !machine_.access()->open() && !machine_.access()->withHash(principal->secretHash))
        return Reply{When::Now,
                     Error{Error::Kind::Unauthenticated, "this token was revoked while its request waited"}};
    if (auto why = kind.denial(request))
        return Reply{When::Now, std::move(*why)};
    if (deciders_->legacy.hasLines(queue))
        return Reply{When::NextBatch};
    auto reply = std::visit([&](const auto& typed) { return deciders_->serve(typed, kind); }, request);
    if (reply && (reply->when != When::Now || !std::holds_alternative<Error>(reply->answer)))
        deciders_->batch.claim(request);
    return reply;
}

/// The work that no request asks for. It gets the room that the requests have left.
Result<void> QueueDispatcher::decideUnasked(DecidedBatch& decided)
{
    if (auto adopted = deciders_->batch.adoptLeases(); !adopted)
        return adopted;
    if (auto moved = deciders_->legacy.advance(); !moved)
        return moved;
    if (auto retimed = deciders_->retiming.advance(); !retimed)
        return retimed;
    deciders_->settlements.endLeases();
    deciders_->scheduler.sendTicks(decided);
    if (auto stored = deciders_->outputs.advance(decided); !stored)
        return stored;
    if (auto ended = deciders_->kinds.endBatch(decided); !ended)
        return ended;
    deciders_->unused.advance();
    return {};
}

/// Says which waiting takes to repeat, and when a batch is due if no request comes.
void QueueDispatcher::planNextBatch(DecidedBatch& decided)
{
    constexpr Duration soon = std::chrono::milliseconds(1);
    const QueueTime& time = deciders_->batch.time();
    UnixTime wake = std::min(deciders_->wakeups.wakeDue(time.stamp), deciders_->outputs.nextExpiry());
    decided.news = deciders_->wakeups.takeNews();
    if (deciders_->batch.hasLeasesToAdopt() || !deciders_->legacy.isIdle() || !deciders_->retiming.isIdle() ||
        !deciders_->leavers.isIdle())
        wake = time.stamp;
    if (decided.nextTick > time.stamp)
        wake = std::min(wake, *decided.nextTick);
    decided.due = leases_.next();
    if (deciders_->retiming.nextPass() < decided.due.value_or(Instant::max()))
        decided.due = deciders_->retiming.nextPass();
    if (deciders_->unused.nextStep() < decided.due.value_or(Instant::max()))
        decided.due = deciders_->unused.nextStep();
    if (wake != UnixTime::max()) {
        // The cluster's time may be set meanwhile, so a long wait is cut into several.
        const Instant at = time.now + std::clamp<Duration>(wake - time.stamp, soon, std::chrono::seconds(1));
        decided.due = std::min(decided.due.value_or(at), at);
    }
}

std::vector<std::string> QueueDispatcher::applied(const std::vector<messaging::AppliedEntry>& outcomes)
{
    std::vector<std::string> changed = queues_.index().takeNews();
    if (!deciders_)
        return {};
    for (const messaging::AppliedEntry& outcome : outcomes) {
        for (const messaging::RemovedMessage& message : outcome.removed) {
            guard_.removed(message.seq);
            queues_.ledger().forEachQueueOf(message.recipient, [&](const QueueHead& queue) {
                leases_.noteSettled(queue.name, message.seq);
            });
        }
        for (const JobChange& change : outcome.jobs) {
            for (const Job& job : change.jobs)
                leases_.note(change.queue, job);
            for (const Seq seq : change.settled)
                leases_.noteSettled(change.queue, seq);
            deciders_->kinds.applied(change);
            if (change.anew) {
                leases_.drop(change.queue);
                guard_.dropQueue(change.queue);
                deciders_->takes.forget(change.queue);
                deciders_->legacy.forget(change.queue);
                changed.push_back(change.queue);
            }
        }
    }
    deciders_->kinds.applied(changed);
    return deciders_->wakeups.takeNews(std::move(changed), queues_.index());
}

bool QueueDispatcher::announceRemoval(const std::vector<messaging::SeqRange>& ranges)
{
    guard_.dropApplied(queues_.ledger());
    if (deciders_ && guard_.isRemovalAnnounced()) // messages of the last announcement may stay after all
        deciders_->wakeups.wakeAll();
    return guard_.announceRemoval(ranges);
}

std::optional<QueueTime> QueueDispatcher::time() const
{
    return deciders_ ? std::optional(deciders_->batch.time()) : std::nullopt;
}

void QueueDispatcher::close()
{
    guard_ = {};
    queues_.index().dropGates();
    forgetBatches();
}

void QueueDispatcher::takeBackBatch()
{
    if (deciders_)
        deciders_->batch.takeBack();
    forgetBatches();
}

void QueueDispatcher::forgetBatches()
{
    deciders_.reset();
    leases_ = {};
    attendance_ = {};
}

} // namespace dsmsg::queues
