// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/QueueBatcher.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/messaging/Payload.h"
#include "core/replica/Stamping.h"

namespace dsmsg::replica {

namespace {

constexpr std::size_t requestsPerBatch = 2000;
constexpr std::size_t takersPerNews = 64;
constexpr std::size_t batchesInLogMax = 2;
constexpr Milliseconds untilLeasesRun{10}; ///< until the batch that starts the timers of new leases
constexpr Milliseconds ticksPause{1000};   ///< after the log has refused the messages of schedules

/// What the messages of one request cost.
struct Output
{
    std::size_t messages = 0;
    std::size_t bytes = 0;
    std::size_t predecessors = 0;
    std::uint64_t copies = 0;
};

std::optional<Error> whyTooLarge(const Output& output)
{
    if (output.bytes > messaging::payloadBytesMax)
        return Error{Error::Kind::Invalid,
                     "the messages in send are too large for one log entry; send them separately"};
    if (output.copies > messaging::copiesPerRequestMax)
        return Error{Error::Kind::Invalid,
                     "these messages would be copied " + std::to_string(output.copies) +
                         " times for queues with filters, and the limit for one request is " +
                         std::to_string(messaging::copiesPerRequestMax) +
                         "; send them by POST /send/batch, which stores them in slices",
                     Code::TooLarge};
    if (output.predecessors > messaging::predecessorsMax)
        return Error{Error::Kind::Invalid,
                     "the jobs of one request may name at most " +
                         std::to_string(messaging::predecessorsMax) +
                         " predecessors; add an intermediate job that waits for some of them",
                     Code::TooLarge};
    return std::nullopt;
}

/// An error: why the messages cannot be sent.
Result<Output> outputOf(std::span<const Draft> drafts, const Screening& screening, UnixTime now)
{
    Output output{drafts.size()};
    for (const Draft& draft : drafts) {
        if (auto why = Screening::objection(draft, now))
            return std::move(*why);
        if (std::string why = screening.whyNoRoomForWorker(draft.recipient); !why.empty())
            return Error{Error::Kind::LimitReached, std::move(why), Code::NoRoom};
        output.bytes += messaging::contentBytes(draft) + draft.key.size();
        output.predecessors += draft.job ? draft.job->after.size() : 0;
        output.copies += screening.copiesOf(draft.recipient);
    }
    if (auto why = whyTooLarge(output))
        return std::move(*why);
    return output;
}

/// Removes from an answer the leases that its entry could not give. True: a take is left with none.
bool dropVoided(const messaging::AppliedEntry& entry, const queues::QueueRequest& request,
                queues::QueueAnswer& answer)
{
    queues::TakenJobs* taken = entry.voided.empty() ? nullptr : takenIn(answer);
    if (taken == nullptr)
        return false;
    std::erase_if(taken->messages, [&](const queues::LeasedMessage& leased) {
        return std::ranges::count(entry.voided, std::pair(queueOf(request), leased.lease.seq)) > 0;
    });
    return taken->messages.empty() && std::holds_alternative<queues::TakeJobs>(request);
}

} // namespace

void QueueBatcher::add(queues::QueueRequest request, PendingRequest::Respond respond)
{
    if (auto why = requests_.noRoomFor(principalOf(request)))
        return respond(std::move(*why));
    auto* settle = std::get_if<queues::SettleJobs>(&request);
    const Result<Output> output = settle != nullptr && !settle->send.empty()
                                      ? outputOf(settle->send, screening_, sequencing_.stamp())
                                      : Output();
    if (!output)
        return respond(output.error());
    const auto [messages, bytes, predecessors, copies] = *output;
    const auto needsAllJobs = [](const Draft& draft) {
        return draft.namesJobs() || (draft.job && draft.job->isUniqueForFlow());
    };
    const bool isEarly = messages > 0 && std::ranges::any_of(settle->send, needsAllJobs);
    const std::size_t sent = bytes + copies * (settings_.batchBytesMax / messaging::copiesPerEntry);
    const bool isLarge = messages + copies + predecessors > messaging::copiesPerEntry;
    // A job that it names, or that has its unique name, may be acknowledged before it is applied.
    requests_.add(std::move(request), std::move(respond), sent, isLarge,
                  isEarly ? engine_.core().status(engine_.now()).last : LogIndex());
}

bool QueueBatcher::hasTickToSend()
{
    if (!nextTick_ || *nextTick_ > leadership_.stamp())
        return false;
    if (engine_.now() >= ticksWaitUntil_ &&
        (leadership_.cannotTakeMessages() || leadership_.lackOfRoom(raft::Cost::Grows)))
        ticksWaitUntil_ = engine_.now() + ticksPause;
    if (engine_.now() >= ticksWaitUntil_)
        return true;
    due_ = std::min(due_, ticksWaitUntil_);
    return false;
}

void QueueBatcher::wakeTakers(const std::string& queue)
{
    const UnansweredRequests::Takers& takers = requests_.waitingTakers();
    if (!takers.contains(queue))
        return;
    for (std::size_t n = 0; n < takersPerNews && takers.contains(queue); ++n)
        requests_.askAgain(requests_.unpark(queue));
    if (takers.contains(queue)) // the queue may have ready jobs, which an offer would overtake
        offers_.outdate(queue, engine_.applied().index.next());
    engine_.wake();
}

bool QueueBatcher::mayBegin(bool sends) const
{
    if (deciding_ || inDoubt_)
        return false;
    return inLog_ == 0 || (inLog_ < batchesInLogMax && !drainsLog_ && !sends &&
                           linger_.isWorthABatch(requests_.ready().size()));
}

void QueueBatcher::endTurn()
{
    if (const std::uint64_t steps = time_.stepsBack(); std::exchange(stepsBack_, steps) != steps)
        isBatchDue_ = true;
    requests_.releaseLarge();
    // A full log would refuse the whole batch, with other workers' results, and every lease would restart.
    if (const auto refusal = leadership_.lackOfRoom(raft::Cost::Drains))
        requests_.refuseOutputs({Error::Kind::DiskFull, refusal->reason});
    const bool ticks = hasTickToSend();
    const bool sends = ticks || std::ranges::any_of(requests_.ready(), [](const PendingRequest& pending) {
                           return pending.sentBytes > 0;
                       });
    if (!mayBegin(sends))
        return;
    if (!sends)
        sequencing_.goOnAfter({}); // the request that held the writes may have timed out
    if ((requests_.ready().empty() && !(isBatchDue_ && hasQueues_) && !ticks) || leadership_.cannotOrder() ||
        engine_.core().handingOver())
        return;
    if (const auto until = linger_.waitsUntil(requests_.ready().size(), engine_.now());
        until && !requests_.ready().empty()) {
        due_ = std::min(due_, *until);
        return;
    }
    if (!offers_.prepareBatch())
        return;
    if (sends && !sequencing_.hold())
        return; // the end of the writes in flight wakes the engine
    begin(gather(), ticks);
}

std::shared_ptr<QueueBatcher::Batch> QueueBatcher::gather()
{
    auto batch = std::make_shared<Batch>();
    batch->epoch = epoch_;
    std::size_t bytes = 0;
    while (!requests_.ready().empty() && batch->requests.size() < requestsPerBatch) {
        const std::size_t sent = requests_.ready().front().sentBytes;
        if (bytes > 0 && sent > 0 && bytes + sent > settings_.batchBytesMax)
            break;
        bytes += sent;
        batch->sends = batch->sends || sent > 0;
        PendingRequest pending = requests_.takeReady();
        if (pending.isCancelled()) {
            requests_.answer(pending, queues::TakenJobs{});
        } else {
            batch->requests.push_back(std::move(pending.request));
            batch->pending.push_back(std::move(pending));
        }
    }
    return batch;
}

void QueueBatcher::begin(const std::shared_ptr<Batch>& batch, bool ticks)
{
    batch->sends = batch->sends || ticks;
    deciding_ = batch;
    isBatchDue_ = false;
    due_ = Instant::max();
    queues::QueueTime time = queueTime(engine_, leadership_);
    time.maySend = ticks;
    if (ticks)
        time.admitTick = screening_.copyOfGates();
    engine_.ports().state.ask(
        [this, batch, time, previous = lastEntry_](State& state) -> Result<StatePort::Then> {
            auto decided = state.dispatcher().serve(batch->requests, time, previous);
            if (!decided)
                return decided.error();
            batch->decided = std::move(*decided);
            return StatePort::Then([this, batch] { routeReplies(batch); });
        });
}

void QueueBatcher::routeReplies(const std::shared_ptr<Batch>& batch)
{
    if (batch->epoch != epoch_)
        return; // the change of leadership has answered these requests
    deciding_.reset();
    offers_.resume();
    drainsLog_ = batch->decided.isExclusive || batch->decided.handedOut < settings_.queueBatchLarge;
    due_ = batch->decided.due.value_or(Instant::max());
    nextTick_ = batch->decided.nextTick;
    for (const std::string& warning : batch->decided.warnings)
        engine_.ports().watcher.noticed({Severity::Warning, "schedule_stuck", warning});
    for (std::size_t i = 0; i < batch->pending.size(); ++i) {
        queues::Reply& reply = batch->decided.replies[i];
        PendingRequest& pending = batch->pending[i];
        if (reply.when == queues::When::Now) {
            requests_.answer(pending, std::move(reply.answer));
        } else if (reply.when == queues::When::NextBatch && reply.rest) {
            requests_.continueWith(std::move(pending), std::move(*reply.rest));
            drainsLog_ = true;
        } else if (reply.when == queues::When::NextBatch &&
                   pending.deadline <= engine_.now() + settings_.writeTimeout / 10) {
            requests_.answer(pending, queues::stillReading());
        } else if (reply.when != queues::When::Applied) {
            pending.request = std::move(batch->requests[i]);
            pending.standby = reply.standby;
            const bool nothingReady =
                reply.when == queues::When::Later && !offers_.awaitsOffers(pending.request);
            if (nothingReady)
                requests_.park(std::move(pending));
            else
                requests_.askAgain(std::move(pending));
            drainsLog_ = drainsLog_ || !nothingReady;
        }
    }
    for (const std::string& queue : batch->decided.news)
        wakeTakers(queue);
    expire(engine_.now()); // answers takers that do not want to wait
    const bool acts = !batch->decided.operations.empty() || batch->sends;
    acts ? propose(batch) : wakeIfDue();
}

void QueueBatcher::propose(const std::shared_ptr<Batch>& batch)
{
    for (std::size_t i = 0; i < batch->requests.size(); ++i) {
        if (const auto* settle = std::get_if<queues::SettleJobs>(&batch->requests[i]);
            settle != nullptr && batch->decided.replies[i].when == queues::When::Applied)
            screening_.workload().note(settle->principal, settle->send.size());
    }
    std::vector<messaging::Message> messages;
    for (const UnixTime receiveTs = sequencing_.stamp();
         Draft & draft : batch->decided.takeMessages(batch->requests)) {
        const messaging::Correction correction = correctionOf(draft, time_);
        screening_.charge(draft);
        messages.push_back(messageOf(std::move(draft), receiveTs, correction));
    }
    const bool acts = !messages.empty() || !batch->decided.operations.empty();
    // The dispatcher has compared the ids with the applied state. If an unapplied message may have one of
    // them, the batch fails as Busy, and its requests are repeated.
    const auto at = acts && !screening_.mayConflict(messages)
                        ? leadership_.propose(messages, batch->decided.operations)
                        : std::nullopt;
    sequencing_.goOnAfter(at ? at->index : LogIndex());
    if (!acts)
        return wakeIfDue();
    if (!at) {
        ticksWaitUntil_ = batch->decided.messages.empty() ? ticksWaitUntil_ : engine_.now() + ticksPause;
        tellDispatcher(&queues::QueueDispatcher::takeBackBatch);
        while (!requests_.waitingTakers().empty()) // the dispatcher no longer knows that they wait
            wakeTakers(std::string(requests_.waitingTakers().begin()->first));
        drainsLog_ = true;
        const Error refused{Error::Kind::Busy, "the leader accepts no entries now; try again in a moment"};
        answerApplied(batch, refused);
        return;
    }
    offers_.bypass(messages, at->index);
    for (const queues::QueueRequest& request : batch->requests) {
        if (!std::holds_alternative<queues::TakeJobs>(request) &&
            !std::holds_alternative<queues::SettleJobs>(request))
            offers_.outdate(queueOf(request), at->index);
        if (std::holds_alternative<queues::ChangeFlow>(request))
            outdateOffers(batch->decided.operations, at->index);
    }
    ++inLog_;
    lastEntry_ = at->index;
    orders_.await(*at, "it is not known whether the jobs are leased or settled: repeat the request",
                  [this, batch, at = *at](const Result<const messaging::AppliedEntry*>& entry) {
                      if (batch->epoch == epoch_) {
                          --inLog_;
                          inDoubt_ = entry ? inDoubt_ : std::max(inDoubt_, at.index);
                      }
                      answerApplied(batch, entry);
                  });
}

void QueueBatcher::outdateOffers(std::span<const messaging::Order> operations, LogIndex entry)
{
    for (const messaging::Order& operation : operations) {
        if (const auto* change = std::get_if<messaging::JobChange>(&operation))
            offers_.outdate(change->queue, entry);
    }
}

void QueueBatcher::answerApplied(const std::shared_ptr<Batch>& batch,
                                 const Result<const messaging::AppliedEntry*>& entry)
{
    std::size_t sent = 0;
    std::size_t jobs = 0;
    for (std::size_t i = 0; i < batch->pending.size(); ++i) {
        queues::Reply& reply = batch->decided.replies[i];
        if (reply.when != queues::When::Applied)
            continue;
        if (!entry) {
            requests_.answer(batch->pending[i], entry.error());
            continue;
        }
        if (dropVoided(**entry, batch->requests[i], reply.answer))
            reply.rest = batch->requests[i];
        if (reply.rest && batch->epoch != epoch_) {
            requests_.answer(
                batch->pending[i],
                Error{Error::Kind::Busy, "the leader has changed; repeat the request for the rest"});
            continue;
        }
        if (reply.rest) {
            requests_.continueWith(std::move(batch->pending[i]), std::move(*reply.rest));
            continue;
        }
        if (auto* result = std::get_if<queues::SettledJobs>(&reply.answer)) {
            jobs += result->results.size();
            for (queues::SentMessage& message : result->sent) {
                if (message.duplicate) // propose() has left it out
                    continue;
                const messaging::AppliedMessage& applied = (*entry)->messages[sent++];
                message.seq = applied.seq;
                message.duplicate = applied.duplicate;
                message.yielded = applied.yielded;
                message.isDropped = applied.duplicate && !applied.yielded;
            }
        }
        requests_.answer(batch->pending[i], std::move(reply.answer));
    }
    if (batch->epoch != epoch_ || inDoubt_)
        return;
    linger_.batchEnded(batch->pending.size(), requests_.ready().size(), jobs, engine_.now());
    if (batch->decided.ranDry || !offers_.isEmpty())
        linger_.ranDry();
    // More takers may find messages now, so the next waiting takers of these queues are retried.
    for (const queues::QueueRequest& request : batch->requests) {
        if (const auto* take = std::get_if<queues::TakeJobs>(&request))
            wakeTakers(take->queue);
    }
    due_ = std::min(due_, engine_.now() + untilLeasesRun); // if no batch comes before
    wakeIfDue();
}

void QueueBatcher::wakeIfDue()
{
    if (isBatchDue_ || !requests_.ready().empty() || (nextTick_ && *nextTick_ <= leadership_.stamp()))
        engine_.wake();
}

void QueueBatcher::applied(const StateReport& report)
{
    hasQueues_ = report.hasQueues || report.hasQueueUpkeep;
    if (report.hasQueueUpkeep && leadership_.leads()) {
        isBatchDue_ = true;
        wakeIfDue();
    }
    for (const messaging::AppliedEntry& entry : report.entries) {
        reads_.waits().applied(entry);
        if (offers_.applied(entry)) {
            due_ = std::min(due_, engine_.now() + untilLeasesRun);
            wakeIfDue();
        }
    }
    requests_.applied(report.state.index);
    for (const std::string& queue : report.queueNews)
        wakeTakers(queue);
    if (!report.expiredIn.empty() && leadership_.leads() && engine_.now() >= quietUntil_) {
        quietUntil_ = engine_.now() + std::chrono::minutes(1);
        engine_.ports().watcher.noticed(
            {Severity::Warning, "jobs_expired",
             "A job of the queue \"" + report.expiredIn +
                 "\" has reached its ttl, or was removed, before it was done. The totals of the queue count such jobs. Add workers, or give the jobs a longer ttl."});
    }
    if (report.replaced)
        isBatchDue_ = true;
    if (inDoubt_ && engine_.applied().index >= inDoubt_) {
        inDoubt_ = {};
        isBatchDue_ = true;
        wakeIfDue();
    }
}

void QueueBatcher::timePassed()
{
    due_ = Instant::max();
    isBatchDue_ = true;
    engine_.wake();
}

void QueueBatcher::expire(Instant now)
{
    reads_.waits().expire(now);
    requests_.expireTakers(now);
    offers_.expireUpTo(now - settings_.writeTimeout);
    requests_.expireReady(now);
}

void QueueBatcher::refuseAll(const std::string& why)
{
    std::vector<PendingRequest> all = requests_.takeAll();
    offers_.takeAll(all);
    if (const auto batch = std::exchange(deciding_, nullptr))
        std::ranges::move(batch->pending, std::back_inserter(all));
    for (const PendingRequest& pending : all)
        requests_.answer(pending, Error{Error::Kind::Busy, why});
    reads_.waits().wakeAll();
}

void QueueBatcher::tellDispatcher(void (queues::QueueDispatcher::*what)())
{
    engine_.ports().state.ask([what](State& state) -> Result<StatePort::Then> {
        (state.dispatcher().*what)();
        return StatePort::Then([] {});
    });
}

void QueueBatcher::leadershipLost()
{
    ++epoch_;
    inLog_ = 0;
    isBatchDue_ = false;
    nextTick_.reset();
    inDoubt_ = {};
    due_ = Instant::max();
    sequencing_.goOnAfter({});
    tellDispatcher(&queues::QueueDispatcher::close);
    refuseAll("the leader has changed; try again");
}

void QueueBatcher::stop(const std::string& why)
{
    ++epoch_; // the state may still answer for a batch whose requests are refused here
    refuseAll(why);
}

} // namespace dsmsg::replica
