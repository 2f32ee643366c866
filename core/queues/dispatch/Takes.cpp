// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Takes.h"

#include <algorithm>

#include "core/base/Sort.h"
#include "core/messaging/owners/OwnerNames.h"
#include "core/queues/dispatch/Relatives.h"

namespace dsmsg::queues {

namespace {

constexpr const char* mqttOnlyReason =
    "its MQTT user reaches only MQTT; give the user a right that names this topic (dsmsg mqtt user)";
constexpr Milliseconds purgeCheckInterval{250};

/// The size limit of one answer. The first job always fits.
std::size_t takenBytesMax(std::size_t freeBytes)
{
    return std::clamp(freeBytes / 16, std::size_t{16} << 10, std::size_t{4} << 20);
}

std::optional<Duration> unlessEndless(Duration time)
{
    return time != Duration::max() ? std::optional(std::max(time, Duration::zero())) : std::nullopt;
}

/// The messages of one batch, which count in the budget as long as an answer has one of them.
struct TakenMessages
{
    TakenMessages(std::vector<messaging::StoredMessage> read, std::shared_ptr<AnswerBudget> whole,
                  std::size_t size)
        : messages(std::move(read))
        , budget(std::move(whole))
        , bytes(size)
    {
        budget->hold(bytes);
    }
    ~TakenMessages() { budget->release(bytes); }
    TakenMessages(const TakenMessages&) = delete;
    TakenMessages& operator=(const TakenMessages&) = delete;

    const std::vector<messaging::StoredMessage> messages;
    const std::shared_ptr<AnswerBudget> budget;
    const std::size_t bytes;
};

} // namespace

Result<Reply> Takes::serve(const TakeJobs& request, std::uint64_t parts)
{
    if (auto why = batch_.whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    attendance_.note(request.queue, request.worker, batch_.time().now);
    Decision& decision = batch_.decision(request.queue);
    if (decision.isExclusive)
        return Reply{When::NextBatch};
    // Even an empty take creates the queue, so that retention spares its messages from now on.
    decision.creates = decision.creates || decision.head == nullptr;
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return Reply{When::NextBatch};
    const std::uint64_t take = request.takeId.empty() ? 0 : messaging::hashOf(request.takeId);
    if (TakenJobs given = takenBefore(decision, take); !given.messages.empty())
        return decision.previous != nullptr ? Reply{When::NextBatch} : Reply{When::Now, std::move(given)};
    if (!batch_.hasRoom() || decision.takes.contains(take) ||
        (decision.previous != nullptr && decision.previous->takes.contains(take)))
        return Reply{When::NextBatch};

    const TrackedQueue& queue = *decision.tracked;
    const std::size_t leasesMax = batch_.state().limits().leases;
    if (batch_.leases().count() >= leasesMax && queue.count(JobStatus::Leased) >= leasesMax / 1000)
        return Reply{When::Now, Error{Error::Kind::LimitReached,
                                      "Workers hold " + std::to_string(leasesMax) +
                                          " leases, which is the limit. Settle jobs before you take more."}};
    UnixTime wake = queue.nextDue.value_or(UnixTime::max());
    std::size_t allowed =
        std::min<std::size_t>(request.max, allowance(decision, decision.rule().concurrency, wake));
    if (parts != 0)
        allowed =
            std::min(allowed, (std::max<std::size_t>(queue.count(JobStatus::Ready), 1) + parts - 1) / parts);
    if (queue.gates)
        queue.gates->openDue(batch_.time().stamp);
    const std::size_t changes = batch_.used().changes;
    if (TakenJobs taken = handOut(decision, request, allowed, take); !taken.messages.empty())
        return Reply{When::Applied, std::move(taken)};
    if (batch_.used().changes != changes) // it has found only expired or outdated jobs
        return Reply{When::Applied, {}, request};
    if (decision.head == nullptr ||
        (allowed > 0 && (!queue.isExact() || batch_.state().graph().isRetracting() ||
                         !batch_.used().failingFlows.empty())) ||
        decision.skippedLanes >= batch_.state().limits().slice)
        return Reply{When::NextBatch};
    if (queue.gates)
        wake = std::min(wake, queue.gates->openDue(batch_.time().stamp));
    if (request.wait > Milliseconds::zero())
        wakeups_.await(request.queue, std::max(wake, batch_.time().stamp + Duration(1)));
    attendance_.note(request.queue, request.worker, batch_.time().now, request.wait);
    batch_.used().ranDry = true;
    return Reply{When::Later, {}, {}, standbyOf(decision, request)};
}

Standby Takes::standbyOf(const Decision& decision, const TakeJobs& request) const
{
    const QueueRule& rule = decision.rule();
    const std::size_t leaving =
        decision.handedOut + (decision.previous != nullptr ? decision.previous->handedOut : 0);
    if (rule.filter || rule.paused || rule.concurrency != 0 || rule.rate != 0 ||
        rule.maxTime != Duration::zero() || decision.head->number == 0 || decision.head->leases == 0 ||
        decision.tracked->count(JobStatus::Ready) > leaving || budget_->free() < AnswerBudget::bytesMax / 2)
        return {};
    return {batch_.machine().applied().index, request.lease.value_or(rule.lease), decision.head->leases,
            rule.attempts != 1};
}

TakenJobs Takes::takenBefore(const Decision& decision, std::uint64_t take) const
{
    TakenJobs taken;
    if (take == 0)
        return taken;
    for (const Seq seq : batch_.leases().takenBy(decision.queue(), take)) {
        const auto job = batch_.jobOf(decision, seq);
        if (!job || job->state != JobState::Leased || job->take != take)
            continue;
        const Duration left = batch_.leases().left(decision.queue(), *job, batch_.time().now);
        taken.messages.push_back(
            {nullptr,
             {seq, job->lease},
             job->attempts,
             batch_.time().now + left,
             batch_.time().stamp + left,
             unlessEndless(batch_.termsOf(decision, seq).timeAllowed(job->at, batch_.time().stamp))});
    }
    return taken;
}

/// The next owner of a name must not run the jobs of the former one, which a purge is about to remove.
bool Takes::awaitsPurge(const Decision& decision) const
{
    const OwnerLedger& owners = batch_.state().owners();
    if (!owners.hasLeavers() || decision.rule().filter)
        return false;
    for (const Owner::Work work : {Owner::Work::Things, Owner::Work::Messages}) {
        for (Owner leaver; (leaver = owners.leaverAfter(leaver.number, work)).number != 0;) {
            if (!leaver.isPurged ||
                !messaging::readerOf(leaver.names).may(messaging::Act::Read, decision.queue()))
                continue;
            if (const auto first = batch_.index().jobAfter(*decision.tracked, {});
                first && first->seq <= leaver.through)
                return true;
        }
    }
    return false;
}

std::size_t Takes::allowance(const Decision& decision, std::uint32_t concurrency, UnixTime& wake) const
{
    const QueueRule& rule = decision.rule();
    if (rule.paused) {
        wake = UnixTime::max();
        return 0;
    }
    if (awaitsPurge(decision)) {
        wake = std::min(wake, batch_.time().stamp + purgeCheckInterval);
        return 0;
    }
    const Decision* previous = decision.previous;
    const std::uint64_t unapplied = decision.handedOut + (previous != nullptr ? previous->handedOut : 0);
    const auto rest = [](std::uint64_t limit, std::uint64_t used) { return limit - std::min(limit, used); };
    std::uint64_t allowed = takenMax;
    if (concurrency != 0) {
        const std::uint64_t released = decision.released + (previous != nullptr ? previous->released : 0);
        allowed = rest(concurrency + released, decision.tracked->count(JobStatus::Leased) + unapplied);
    }
    if (rule.rate == 0)
        return allowed;
    const std::uint64_t started =
        startedWithin(decision.head->starts, rule.ratePeriod, batch_.time().stamp, wake);
    return std::min(allowed, rest(rule.rate, started + unapplied));
}

/// The picker whose job comes next; null: there is none for this worker. `alone`: it has no job in this take
/// yet.
JobPicker* Takes::choose(Decision& decision, const TakeJobs& request, bool alone)
{
    if (decision.pickers.empty()) {
        for (const Suspicion suspicion : {Suspicion::None, Suspicion::Alone, Suspicion::Apart})
            decision.pickers.emplace_back(
                batch_.index(), *decision.tracked, suspicion, rounds_[decision.queue()],
                batch_.machine().applied().lastSeq, [this, &decision](Seq seq) {
                    return decision.isTouched(seq) || batch_.guard().isBeingRemoved(seq);
                });
    }
    const auto hasSuspect = [&] {
        return decision.suspectsAt.contains(request.worker) ||
               (decision.previous != nullptr && decision.previous->suspectsAt.contains(request.worker)) ||
               !batch_.leases().suspectsOf(decision.queue(), request.worker).empty();
    };
    JobPicker* chosen = nullptr;
    int priority = -messaging::priorityMax;
    // Of the same priority a suspect goes first: it has waited longest.
    for (JobPicker& picker : std::span(decision.pickers).first(alone ? decision.pickers.size() : 1)) {
        const auto next = picker.peek();
        if (next && next->priority >= priority && (&picker != &decision.pickers.back() || !hasSuspect())) {
            chosen = &picker;
            priority = int{next->priority};
        }
    }
    return chosen;
}

bool Takes::cancelOutdated(Decision& decision, Seq seq)
{
    const std::size_t before = batch_.used().changes;
    for (Job& job : batch_.state().outdatedNamesakes(decision.head, seq, batch_.time().stamp)) {
        if (batch_.hasRoom() && !decision.isTouched(job.seq) && !batch_.guard().isBeingRemoved(job.seq))
            batch_.record(decision, std::move(job));
    }
    return batch_.used().changes != before;
}

TakenJobs Takes::handOut(Decision& decision, const TakeJobs& request, std::size_t most, std::uint64_t take)
{
    const Duration asked = request.lease.value_or(decision.rule().lease);
    const std::size_t bytesBefore = batch_.used().messageBytes;
    const std::size_t bytesMax = takenBytesMax(budget_->free() - std::min(budget_->free(), bytesBefore));
    const bool isRetracting = batch_.state().graph().isRetracting();
    const std::set<Seq>& failing = batch_.used().failingFlows;
    TakenJobs taken;
    while (taken.messages.size() < most && batch_.used().messageBytes - bytesBefore < bytesMax &&
           batch_.hasRoom() && decision.skippedLanes < batch_.state().limits().slice) {
        const bool isAhead = taken.messages.size() + request.ahead >= request.max;
        JobPicker* picker = choose(decision, request, taken.messages.empty() && !isAhead);
        const auto pick = picker != nullptr ? picker->peek() : std::nullopt;
        const auto next = pick ? batch_.index().job(*decision.tracked, pick->seq) : std::nullopt;
        if (!next)
            break;
        if (!next->group.empty() && !groups_.admits(decision, *next)) {
            picker->skipLane();
            ++decision.skippedLanes;
            continue;
        }
        const auto before = next->recorded ? batch_.jobOf(decision, next->seq) : std::nullopt;
        const std::uint32_t attempt = (before ? before->attempts : 0) + 1;
        if (next->expires && *next->expires <= batch_.time().certain) {
            // Cancels the job without pop(): the picker skips it now, and its group keeps its place.
            const bool hasExpired = *next->expires != notForWorkers;
            batch_.record(decision,
                          {.seq = next->seq,
                           .state = JobState::Cancelled,
                           .attempts = attempt - 1,
                           .at = batch_.time().stamp,
                           .note = hasExpired ? "its ttl ended before a worker took it" : mqttOnlyReason,
                           .expired = hasExpired});
            if (!hasExpired)
                attendance_.noteWithheld(decision.queue(), batch_.time().now);
            continue;
        }
        if (const Flow::Stop stop = batch_.state().flows().stopOf(decision.queue(), next->seq);
            stop != Flow::Stop::None) {
            batch_.record(decision, {.seq = next->seq,
                                     .state = JobState::Cancelled,
                                     .attempts = attempt - 1,
                                     .at = batch_.time().stamp,
                                     .note = reasonOf(stop)});
            continue;
        }
        if ((isRetracting && batch_.state().graph().successor(next->seq)) ||
            (!failing.empty() && failing.contains(batch_.state().flows().flowOf(next->seq))))
            break;
        if (!before && cancelOutdated(decision, next->seq))
            continue;
        const JobTerms terms = batch_.termsOf(decision, next->seq);
        if (isAhead && terms.isLast(attempt))
            break;
        picker->pop();
        const Duration allowed = terms.timeAllowed(batch_.time().stamp, batch_.time().stamp);
        const Duration lease = allowed < asked && !batch_.holdsPlace(decision, next->seq) ? allowed : asked;
        batch_.record(decision,
                      {next->seq, JobState::Leased, attempt, ++decision.leases, 0, take, lease,
                       batch_.time().stamp, request.worker, next->suspicion, next->due, false, isAhead});
        ++decision.handedOut;
        if (!next->group.empty())
            groups_.leased(decision, *next);
        batch_.used().messageBytes += next->bytes;
        taken.messages.push_back({nullptr,
                                  {next->seq, decision.leases},
                                  attempt,
                                  batch_.time().now + lease,
                                  batch_.time().stamp + lease,
                                  unlessEndless(allowed)});
        if (next->suspicion == Suspicion::Apart)
            decision.suspectsAt.insert(request.worker);
        if (next->suspicion != Suspicion::None)
            break;
    }
    if (take != 0 && !taken.messages.empty())
        decision.takes.insert(take);
    return taken;
}

Result<void> Takes::readMessages(std::vector<Reply>& replies)
{
    std::vector<Seq> seqs;
    // Workers ask for the predecessors that do not fit.
    const std::size_t relativeBytes = takenBytesMax(budget_->free());
    std::size_t bytesLeft = relativeBytes;
    for (Reply& reply : replies) {
        TakenJobs* taken = takenIn(reply.answer);
        if (taken == nullptr)
            continue;
        for (LeasedMessage& leased : taken->messages) {
            seqs.push_back(leased.lease.seq);
            if (batch_.state().graph().wasUsed())
                leased.predecessors = predecessorsOf(batch_.state(), seqs.back(), 0, relativesMax, bytesLeft);
        }
    }
    batch_.used().messageBytes += relativeBytes - bytesLeft;
    if (seqs.empty())
        return {};
    sortAscending(seqs);
    seqs.erase(std::ranges::unique(seqs).begin(), seqs.end());
    auto read = batch_.reader().bySeqs(seqs);
    if (!read)
        return read.error();
    const auto owner =
        std::make_shared<const TakenMessages>(std::move(*read), budget_, batch_.used().messageBytes);
    const std::vector<messaging::StoredMessage>& all = owner->messages;
    for (Reply& reply : replies) {
        TakenJobs* taken = takenIn(reply.answer);
        if (taken == nullptr)
            continue;
        for (LeasedMessage& leased : taken->messages) {
            const auto found =
                std::ranges::lower_bound(all, leased.lease.seq, {}, &messaging::StoredMessage::seq);
            if (found != all.end() && found->seq == leased.lease.seq)
                leased.message = {owner, &*found};
        }
        // A legacy queue may keep the lease of a message that was removed while it was handed out.
        std::erase_if(taken->messages, [](const LeasedMessage& leased) { return !leased.message; });
    }
    return {};
}

} // namespace dsmsg::queues
