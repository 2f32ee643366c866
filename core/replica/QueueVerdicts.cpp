// SPDX-License-Identifier: GPL-3.0-or-later
//
// Settles the messages of queues: by a worker's verdict, by the expiry of a lease, or by an administrator's
// request.
#include <algorithm>

#include "core/base/Utf8Prefix.h"
#include "core/replica/QueueDispatcher.h"

namespace dsmsg::replica {

namespace {

using messaging::Job;
using messaging::JobState;
using When = QueueDispatcher::Reply::When;

constexpr const char* leaseEnded = "its lease ended: the worker has died, or took too long";

/// Why a worker's verdict no longer counts; empty: it counts. `job` is null when the message is settled.
std::string objection(const Job* job, const JobResult& result)
{
    if (job == nullptr)
        return "the message is done already";
    const bool isHolder = job->lease == result.lease.number;
    if (!isHolder && job->state == JobState::Leased)
        return "the lease ended, and somebody else has the message now";
    if (result.verdict == Verdict::Done)
        return {}; // late, but no other worker holds the message
    if (!isHolder)
        return "the lease ended, and somebody else has had the message since";
    return result.verdict == Verdict::Extend && job->state != JobState::Leased ? "the lease has ended" : "";
}

/// `rest`: the request as it goes on, if it is not `complete`.
template <class Request>
QueueDispatcher::Reply swept(const Request& rest, bool complete, const messaging::JobChange& change)
{
    return {change.empty() ? When::Now : When::Applied, JobCount{rest.sweep.jobs},
            complete ? std::nullopt : std::optional<QueueRequest>(rest)};
}

} // namespace

Job QueueDispatcher::failed(const Job& job, const messaging::QueueRule& rule, std::optional<Duration> after,
                            const std::string& reason) const
{
    Job next = job;
    next.take = 0;
    next.time = {};
    next.note = utf8Prefix(reason, messaging::jobNoteBytesMax);
    next.at = time_.stamp;
    if (rule.attempts != 0 && job.attempts >= rule.attempts) {
        next.state = JobState::Dead;
        return next;
    }
    next.state = JobState::Waiting;
    const std::size_t step = std::min<std::size_t>(std::max(job.attempts, 1u), rule.backoff.size());
    next.at += after.value_or(step == 0 ? Duration::zero() : rule.backoff[step - 1]);
    return next;
}

SettledJob QueueDispatcher::settle(const std::string& name, const JobResult& result)
{
    const messaging::Queue* queue = appliedQueue(name);
    const Job* job = queue != nullptr ? queue->find(result.lease.seq) : nullptr;
    if (job == nullptr && result.verdict == Verdict::Done)
        return {}; // a repeat, or another worker has done the job
    if (const std::string lost = objection(job, result); !lost.empty())
        return {std::nullopt, lost, {}, {}};
    // Later messages of its key may have overtaken it, so only an administrator revives it.
    if (job->state == JobState::Dead && result.verdict != Verdict::Done)
        return {JobState::Dead, {}, {}, {}};
    Decision& decision = this->decision(name);
    if (!decision.touched.insert(job->seq).second)
        return {std::nullopt, "the same lease stands twice in one request", {}, {}};
    ++changes_;
    if (result.verdict == Verdict::Done) {
        decision.change.settled.push_back(job->seq);
        return {};
    }
    Job next = *job;
    SettledJob settled;
    switch (result.verdict) {
    case Verdict::Extend:
        next.time = std::max(result.after.value_or(job->time), leftOf(name, job->seq));
        settled.until = time_.now + next.time;
        settled.expires = time_.stamp + next.time;
        break;
    case Verdict::Return:
        next = failed(*job, {{}, 0, {}, false}, result.after, result.reason);
        next.attempts -= job->state == JobState::Leased ? 1 : 0;
        break;
    case Verdict::Retry:
        next = failed(*job, queue->rule, result.after, result.reason);
        break;
    case Verdict::Dead:
    case Verdict::Done:
        next = failed(*job, {{}, 1, {}, false}, std::nullopt, result.reason);
        break;
    }
    settled.state = next.state;
    decision.change.jobs.push_back(std::move(next));
    return settled;
}

Result<std::vector<SentMessage>> QueueDispatcher::sentBefore(const SettleJobs& request)
{
    std::vector<SentMessage> sent;
    for (const Draft& draft : request.send) {
        const auto known = store_.findId(messaging::hashMessageId(draft.msgId));
        if (!known)
            return known.error();
        if (!*known)
            return std::vector<SentMessage>();
        sent.push_back({draft.msgId, **known, true});
    }
    return sent;
}

Result<std::optional<Error>> QueueDispatcher::idConflict(const SettleJobs& request)
{
    if (request.send.empty() || machine_.access()->open())
        return std::optional<Error>();
    std::map<std::string, std::string> sentTo;
    for (const Draft& draft : request.send) {
        const auto known = store_.findId(messaging::hashMessageId(draft.msgId));
        if (!known)
            return known.error();
        const auto first = *known ? reader_.bySeq(**known) : std::optional<messaging::StoredMessage>();
        if (!first)
            return first.error();
        const auto marks = *first ? (*first)->marks() : std::nullopt;
        const auto inTurn = sentTo_.find(draft.msgId);
        if ((marks && marks->recipient != messaging::recipientMark(draft.recipient)) ||
            (inTurn != sentTo_.end() && inTurn->second != draft.recipient) ||
            sentTo.try_emplace(draft.msgId, draft.recipient).first->second != draft.recipient)
            return std::optional(
                Error{Error::Kind::Refused,
                      idBelongsToAnother(draft.msgId) + ". Nothing was settled and nothing was sent"});
    }
    sentTo_.merge(sentTo);
    return std::optional<Error>();
}

Result<QueueDispatcher::Reply> QueueDispatcher::serve(const SettleJobs& request)
{
    if (!isRoomy())
        return Reply{When::NextTurn, {}};
    const messaging::Queue* queue = appliedQueue(request.queue);
    const PendingQueue pending = this->pending(request.queue);
    const auto isTouched = [&](const JobResult& result) {
        const auto known = decisions_.find(request.queue);
        return pending.isTouched(result.lease.seq) ||
               (known != decisions_.end() && (known->second.change.anew || known->second.rule ||
                                              known->second.touched.contains(result.lease.seq)));
    };
    if (std::ranges::any_of(request.results, isTouched))
        return Reply{When::NextTurn, {}};
    auto conflict = idConflict(request);
    if (!conflict)
        return conflict.error();
    if (*conflict)
        return Reply{When::Now, std::move(**conflict)};
    SettledJobs settled;
    if (!request.send.empty()) {
        // The request is atomic: every lease must still be valid before the first message is settled.
        const auto whyLost = [&](const JobResult& result) {
            return objection(queue != nullptr ? queue->find(result.lease.seq) : nullptr, result);
        };
        const auto isLost = [&](const JobResult& result) { return !whyLost(result).empty(); };
        if (std::ranges::any_of(request.results, isLost)) {
            auto before = sentBefore(request);
            if (!before)
                return before.error();
            settled.sent = std::move(*before);
            for (const JobResult& result : request.results)
                settled.results.push_back(
                    {std::nullopt, settled.sent.empty() ? whyLost(result) : std::string(), {}, {}});
            return settled.sent.empty() ? Reply{When::Now, std::move(settled)}
                                        : takeAlong(request, When::Now, std::move(settled));
        }
    }
    for (const Draft& draft : request.send)
        settled.sent.push_back({draft.msgId, {}, false});
    const std::size_t before = changes_;
    for (const JobResult& result : request.results)
        settled.results.push_back(settle(request.queue, result));
    return takeAlong(request, changes_ == before && request.send.empty() ? When::Now : When::Applied,
                     std::move(settled));
}

Result<QueueDispatcher::Reply> QueueDispatcher::takeAlong(const SettleJobs& request, When when,
                                                          SettledJobs settled)
{
    if (request.take) {
        auto next = serve(*request.take);
        if (!next)
            return next.error();
        if (auto* taken = std::get_if<TakenJobs>(&next->answer)) {
            settled.taken = std::move(*taken);
            when = next->when == When::Applied ? When::Applied : when;
        }
    }
    return Reply{when, std::move(settled)};
}

void QueueDispatcher::endLeases()
{
    while (isRoomy()) {
        const auto ended = leases_.takeEnded(time_.now);
        if (!ended)
            return;
        const std::string& name = names_[ended->queue];
        const messaging::Queue* queue = appliedQueue(name);
        const Job* job = queue != nullptr ? queue->find(ended->seq) : nullptr;
        if (job == nullptr || job->state != JobState::Leased)
            continue;
        Decision& decision = this->decision(name);
        if (pending(name).isTouched(ended->seq) || decision.change.anew ||
            !decision.touched.insert(ended->seq).second)
            continue; // this turn or the previous one has changed the job
        decision.change.jobs.push_back(failed(*job, queue->rule, Duration::zero(), leaseEnded));
        ++changes_;
    }
}

Result<QueueDispatcher::Reply> QueueDispatcher::serve(const ChangeQueue& request)
{
    if (auto why = noMoreQueues(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = this->decision(request.queue);
    if (decision.rule || !decision.change.empty() || decided(request.queue) != nullptr)
        return Reply{When::NextTurn, {}};
    messaging::QueueRule rule = ruleOf(request.queue);
    rule.lease = request.lease.value_or(rule.lease);
    rule.attempts = request.attempts.value_or(rule.attempts);
    rule.backoff = request.backoff.value_or(rule.backoff);
    rule.deadHold = request.deadHold.value_or(rule.deadHold);
    decision.rule = messaging::SetQueue{request.queue, rule};
    return Reply{When::Applied, rule};
}

Result<QueueDispatcher::Reply> QueueDispatcher::serve(const PurgeQueue& request)
{
    Decision& decision = this->decision(request.queue);
    if (decision.rule || decision.creates || !decision.change.empty() || decided(request.queue) != nullptr ||
        !isRoomy())
        return Reply{When::NextTurn, {}};
    const messaging::Queue* queue = appliedQueue(request.queue);
    if (request.what == PurgeQueue::What::Queue) {
        decision.rule = messaging::SetQueue{request.queue, std::nullopt};
        return Reply{When::Applied, JobCount{queue != nullptr ? 1u : 0u}};
    }
    if (request.what == PurgeQueue::What::All) {
        if (auto why = noMoreQueues(request.queue))
            return Reply{When::Now, std::move(*why)};
        JobCount count;
        auto summary = this->summary(request.queue, queue, 0);
        if (!summary)
            return summary.error();
        count.jobs = summary->ready + summary->leased + summary->delayed + summary->dead + summary->blocked;
        count.seen = summary->seen;
        decision.change.anew = true;
        decision.change.through = machine_.applied().lastSeq;
        return Reply{When::Applied, count};
    }
    PurgeQueue rest = request;
    const bool complete = sweepDead(request.queue, rest.sweep,
                                    [&](const Job& dead) { decision.change.settled.push_back(dead.seq); });
    return swept(rest, complete, decision.change);
}

Result<QueueDispatcher::Reply> QueueDispatcher::serve(const ReviveJobs& request)
{
    Decision& decision = this->decision(request.queue);
    if (decision.rule || !decision.change.empty() || decided(request.queue) != nullptr || !isRoomy())
        return Reply{When::NextTurn, {}};
    const messaging::Queue* queue = appliedQueue(request.queue);
    const auto revive = [&](const Job& dead) {
        Job job = dead;
        job.state = JobState::Waiting;
        job.attempts = 0;
        job.at = time_.stamp;
        decision.change.jobs.push_back(std::move(job));
        decision.revives = true;
    };
    ReviveJobs rest{request.queue, {}, request.sweep};
    const bool complete = !request.seqs.empty() || sweepDead(request.queue, rest.sweep, revive);
    for (const Seq seq : request.seqs) {
        const Job* job = queue != nullptr ? queue->find(seq) : nullptr;
        if (job == nullptr || job->state != JobState::Dead || !decision.touched.insert(seq).second)
            continue;
        revive(*job);
        ++rest.sweep.jobs;
        ++changes_;
    }
    return swept(rest, complete, decision.change);
}

} // namespace dsmsg::replica
