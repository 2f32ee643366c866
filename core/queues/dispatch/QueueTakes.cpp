// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hands out jobs. A batch chooses them from the index alone, and reads all their messages at its end.
#include <algorithm>

#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

namespace {

/// The size limit of one answer. The first job always fits.
std::size_t takenBytesMax(std::size_t freeBytes)
{
    return std::clamp(freeBytes / 16, std::size_t{16} << 10, std::size_t{4} << 20);
}

/// A new or failing endpoint gets one request at a time, so that hanging receivers hold few of a deliverer's
/// connections.
bool isOnTrial(const QueueHead* head)
{
    constexpr std::uint64_t failuresMax = 2;
    return head != nullptr && head->rule.isEndpoint() &&
           (head->health.lastSuccess == UnixTime() || head->health.failures > failuresMax);
}

std::optional<Duration> unlessEndless(Duration time)
{
    return time != Duration::max() ? std::optional(std::max(time, Duration::zero())) : std::nullopt;
}

/// The messages of one batch, which count in the budget as long as an answer has one of them.
struct TakenMessages
{
    TakenMessages(std::vector<messaging::StoredMessage> read, std::shared_ptr<AnswerBudget> shared,
                  std::size_t size)
        : messages(std::move(read))
        , budget(std::move(shared))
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

Result<Reply> QueueDispatcher::serve(const TakeJobs& request)
{
    if (request.queue == messaging::endpointPool)
        return takeFromPool(request);
    if (auto why = whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    attendance_.note(request.queue, time_.now);
    Decision& decision = this->decision(request.queue);
    if (decision.isExclusive)
        return Reply{When::NextBatch};
    decision.creates =
        decision.creates || decision.head == nullptr; // from now on retention spares its messages
    const auto prepared = prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared || !hasRoom())
        return Reply{When::NextBatch};
    const std::uint64_t take = request.takeId.empty() ? 0 : messaging::hashOf(request.takeId);
    if (TakenJobs given = takenBefore(decision, take); !given.messages.empty())
        return decision.previous != nullptr ? Reply{When::NextBatch} : Reply{When::Now, std::move(given)};
    if (decision.takes.contains(take) ||
        (decision.previous != nullptr && decision.previous->takes.contains(take)))
        return Reply{When::NextBatch};

    const TrackedQueue& queue = *decision.tracked;
    const std::size_t leasesMax = queues_.limits().leases;
    if (leases_.count() >= leasesMax && queue.count(JobStatus::Leased) >= leasesMax / 1000)
        return Reply{When::Now,
                     Error{Error::Kind::LimitReached,
                           "Workers hold " + std::to_string(leasesMax) +
                               " leases, and get no more. Settle jobs before you take further ones."}};
    UnixTime wake = queue.nextDue.value_or(UnixTime::max());
    std::size_t allowed = std::min<std::size_t>(request.max, allowance(decision, wake));
    // The members of a shared subscription get equal parts of a burst.
    if (const std::uint64_t members =
            request.queue.starts_with(messaging::sharePrefix) ? machine_.subscribersOf(request.queue) : 0)
        allowed = std::min(allowed,
                           (std::max<std::size_t>(queue.count(JobStatus::Ready), 1) + members - 1) / members);
    const std::size_t changes = used_.changes;
    if (TakenJobs taken = handOut(decision, request, allowed); !taken.messages.empty())
        return Reply{When::Applied, std::move(taken)};
    if (used_.changes != changes) // it has found only expired or outdated jobs
        return Reply{When::Applied, {}, request};
    if (decision.head == nullptr || (allowed > 0 && !queue.isExact()))
        return Reply{When::NextBatch};
    if (request.wait > Milliseconds::zero())
        known_.awaited[request.queue] = std::max(wake, time_.stamp + Duration(1));
    attendance_.note(request.queue, time_.now + request.wait);
    used_.ranDry = true;
    return Reply{When::Later, {}, {}, standbyOf(decision, request)};
}

Standby QueueDispatcher::standbyOf(const Decision& decision, const TakeJobs& request) const
{
    const QueueRule& rule = decision.rule();
    const std::size_t leaving =
        decision.handedOut + (decision.previous != nullptr ? decision.previous->handedOut : 0);
    if (!time_.isUpgraded || rule.filter || rule.paused || rule.concurrency != 0 || rule.rate != 0 ||
        rule.maxTime != Duration::zero() || decision.head->number == 0 || decision.head->leases == 0 ||
        decision.tracked->count(JobStatus::Ready) > leaving || budget_->free() < AnswerBudget::bytesMax / 2)
        return {};
    return {machine_.applied().index, request.lease.value_or(rule.lease), decision.head->leases,
            rule.attempts != 1};
}

TakenJobs QueueDispatcher::takenBefore(const Decision& decision, std::uint64_t take) const
{
    TakenJobs taken{{}, time_.isUpgraded};
    if (take == 0)
        return taken;
    for (const Seq seq : leases_.takenBy(decision.queue(), take)) {
        const auto job = jobOf(decision, seq);
        if (!job || job->state != JobState::Leased || job->take != take)
            continue;
        const Duration left = leases_.left(decision.queue(), *job, time_.now);
        taken.messages.push_back({nullptr,
                                  {seq, job->lease},
                                  job->attempts,
                                  time_.now + left,
                                  time_.stamp + left,
                                  unlessEndless(termsOf(decision, seq).timeAllowed(job->at, time_.stamp))});
    }
    return taken;
}

std::size_t QueueDispatcher::allowance(const Decision& decision, UnixTime& wake) const
{
    const QueueRule& rule = decision.rule();
    if (rule.paused) {
        wake = UnixTime::max();
        return 0;
    }
    const Decision* before = decision.previous;
    const std::uint64_t unapplied = decision.handedOut + (before != nullptr ? before->handedOut : 0);
    const auto rest = [](std::uint64_t limit, std::uint64_t used) { return limit - std::min(limit, used); };
    std::uint64_t allowed = takenMax;
    if (rule.concurrency != 0) {
        const std::uint64_t released = decision.released + (before != nullptr ? before->released : 0);
        allowed = rest((isOnTrial(decision.head) ? 1 : rule.concurrency) + released,
                       decision.tracked->count(JobStatus::Leased) + unapplied);
    }
    if (rule.rate == 0)
        return allowed;
    std::uint64_t started = unapplied;
    for (const Starts& starts : decision.head->starts) {
        if (starts.at + rule.ratePeriod <= time_.stamp || isFromWrongClock(starts.at, time_.stamp))
            continue;
        started += starts.count;
        wake = std::min(wake, starts.at + rule.ratePeriod);
    }
    return std::min(allowed, rest(rule.rate, started));
}

/// The picker whose job comes next; null: there is none for this worker. `alone`: it has no job in this take
/// yet.
JobPicker* QueueDispatcher::choose(Decision& decision, const TakeJobs& request, bool alone)
{
    if (decision.pickers.empty()) {
        for (const Suspicion suspicion : {Suspicion::None, Suspicion::Alone, Suspicion::Apart})
            decision.pickers.emplace_back(
                queues_.index(), *decision.tracked, suspicion, known_.rounds[decision.queue()],
                machine_.applied().lastSeq,
                [this, &decision](Seq seq) { return decision.isTouched(seq) || guard_.isBeingRemoved(seq); });
    }
    const auto hasSuspect = [&] {
        return decision.suspectsAt.contains(request.worker) ||
               (decision.previous != nullptr && decision.previous->suspectsAt.contains(request.worker)) ||
               !leases_.suspectsOf(decision.queue(), request.worker).empty();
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

bool QueueDispatcher::cancelOutdated(Decision& decision, Seq seq)
{
    const std::size_t before = used_.changes;
    for (Job& job : queues_.outdatedNamesakes(decision.head, seq, time_.stamp)) {
        if (hasRoom() && !decision.isTouched(job.seq) && !guard_.isBeingRemoved(job.seq))
            record(decision, std::move(job));
    }
    return used_.changes != before;
}

TakenJobs QueueDispatcher::handOut(Decision& decision, const TakeJobs& request, std::size_t most)
{
    const Duration asked = request.lease.value_or(decision.rule().lease);
    const std::uint64_t take = request.takeId.empty() ? 0 : messaging::hashOf(request.takeId);
    const std::size_t bytesBefore = used_.messageBytes;
    const std::size_t bytesMax = takenBytesMax(budget_->free() - std::min(budget_->free(), bytesBefore));
    TakenJobs taken{{}, time_.isUpgraded};
    while (taken.messages.size() < most && used_.messageBytes - bytesBefore < bytesMax && hasRoom()) {
        const bool isAhead = taken.messages.size() + request.ahead >= request.max;
        JobPicker* picker = choose(decision, request, taken.messages.empty() && !isAhead);
        const auto pick = picker != nullptr ? picker->peek() : std::nullopt;
        const auto next = pick ? queues_.index().job(*decision.tracked, pick->seq) : std::nullopt;
        if (!next)
            break;
        const auto before = next->recorded ? jobOf(decision, next->seq) : std::nullopt;
        const std::uint32_t attempt = (before ? before->attempts : 0) + 1;
        if (time_.isUpgraded && next->expires && *next->expires <= time_.certain) {
            // The picker skips a job with a record, and its group keeps its turn.
            record(decision, {.seq = next->seq,
                              .state = JobState::Cancelled,
                              .attempts = attempt - 1,
                              .at = time_.stamp,
                              .note = "its ttl ended before a worker took it",
                              .expired = true});
            continue;
        }
        if (!before && cancelOutdated(decision, next->seq))
            continue;
        const JobTerms terms = termsOf(decision, next->seq);
        if (isAhead && terms.isLast(attempt))
            break;
        picker->pop();
        const Duration allowed = terms.timeAllowed(time_.stamp, time_.stamp);
        const Duration lease = std::min(asked, allowed);
        record(decision,
               {next->seq, JobState::Leased, attempt, ++decision.leases, 0, take, lease, time_.stamp,
                request.worker, next->suspicion, before ? next->due : UnixTime(), false, isAhead});
        ++decision.handedOut;
        used_.messageBytes += next->bytes;
        taken.messages.push_back({nullptr,
                                  {next->seq, decision.leases},
                                  attempt,
                                  time_.now + lease,
                                  time_.stamp + lease,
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

Result<void> QueueDispatcher::readMessages(std::vector<Reply>& replies)
{
    std::vector<Seq> seqs;
    for (Reply& reply : replies) {
        if (const TakenJobs* taken = takenIn(reply.answer)) {
            for (const LeasedMessage& leased : taken->messages)
                seqs.push_back(leased.lease.seq);
        }
    }
    if (seqs.empty())
        return {};
    std::ranges::sort(seqs);
    seqs.erase(std::ranges::unique(seqs).begin(), seqs.end());
    auto read = reader_.bySeqs(seqs);
    if (!read)
        return read.error();
    const auto owner = std::make_shared<const TakenMessages>(std::move(*read), budget_, used_.messageBytes);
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
