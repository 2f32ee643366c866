// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Settlements.h"

#include <algorithm>

#include "core/base/Utf8Prefix.h"
#include "core/queues/dispatch/Enrolment.h"
#include "core/queues/dispatch/Linker.h"
#include "core/queues/dispatch/Revivals.h"
#include "core/queues/dispatch/Transitions.h"

namespace dsmsg::queues {

namespace outcomes = messaging::outcomes;

namespace {

constexpr const char* leaseEnded = "its lease ended: the worker has died, or took too long";
constexpr const char* ranTooLong = "its lease ended: it has run for its max_time";
constexpr const char* leaseEndedOnce =
    "its lease ended after it had begun: the worker has died, or was cut off. It may have run in part";

/// Cuts out the middle of a long reason, because a traceback names its error at the beginning or the end.
std::string shortened(std::string_view reason, std::size_t bytesMax)
{
    constexpr std::string_view gap = "\n...\n";
    if (reason.size() <= bytesMax)
        return std::string(reason);
    const std::string_view beginning = utf8Prefix(reason, bytesMax / 4);
    std::string_view end = reason.substr(reason.size() - (bytesMax - beginning.size() - gap.size()));
    while (!end.empty() && (static_cast<unsigned char>(end.front()) & 0xc0) == 0x80)
        end.remove_prefix(1);
    return std::string(beginning).append(gap).append(end);
}

std::size_t storedBytes(const JobResult& result)
{
    return std::min(result.reason.size(), messaging::reasonBytesMax) + result.reportedBytes() +
           (result.answer ? result.answer->body.size() : 0);
}

/// Whether a result that counts leaves the job as it is: it is a repeat, or is late for a dead job. Later
/// messages of its key may have overtaken that job, so only an administrator revives it.
bool changesNothing(const Job& job, const JobResult& result)
{
    return job.state == JobState::Cancelled || (job.state == JobState::Dead && !isFinal(result.action));
}

bool isCancelled(const std::optional<Job>& job)
{
    return job && (job->stopping || (job->state == JobState::Cancelled && !job->failed));
}

/// To a worker, a failed job is done.
SettledJob settledAs(JobState state, const Job& job)
{
    return {job.failed ? std::nullopt : std::optional(state), {}, {}, {}};
}

} // namespace

Result<std::string> Settlements::objection(const Decision& decision, const std::optional<Job>& job,
                                           const JobResult& result, bool sends)
{
    if (!job) {
        if (const QueueTraits& traits = traitsOf(decision.queue());
            decision.head == nullptr && traits.origin == QueueTraits::Origin::Request)
            return "its " + std::string(traits.noun) + " has been removed";
        const auto message = batch_.reader().bySeqs({&result.lease.seq, 1});
        if (!message)
            return message.error();
        if (!message->empty() && !batch_.ledger().takes(decision.queue(), message->front().message.recipient))
            return std::string("the lease belongs to another queue: settle it there");
        // A second "done" is a repeat, or another worker has done the job.
        return std::string(result.action == SettleAction::Done && !sends ? "" : "the job is already done");
    }
    const bool isHolder = job->lease == result.lease.number;
    if (job->state == JobState::Cancelled && isHolder && isFinal(result.action) &&
        result.action != SettleAction::Done && !sends)
        return std::string(); // a repeat
    if (job->state == JobState::Cancelled)
        return std::string(job->failed ? "the job has failed already"
                                       : "the lease ended, and the job was cancelled");
    if (!isHolder && job->state == JobState::Leased)
        return std::string("the lease ended, and another worker has the job now");
    if (!isHolder && job->attempts == 0 && job->lease > result.lease.number)
        return std::string("the lease ended, and the job will run again");
    if (result.action == SettleAction::Done && job->state == JobState::Dead &&
        whyNotGoOn(batch_, decision.queue(), job->seq))
        return std::string(
            "the lease ended, and the job's flow was cancelled, or another has its unique name");
    if (result.action == SettleAction::Done || (isHolder && isFinal(result.action)))
        return std::string(); // late, but no other worker holds the message
    if (!isHolder)
        return std::string("the lease ended, and another worker has had the job since");
    const bool isStopping = result.action == SettleAction::Stopping;
    if (result.action != SettleAction::Extend && result.action != SettleAction::Check && !isStopping)
        return std::string();
    if (isStopping && job->state == JobState::Leased && batch_.holdsPlace(decision, job->seq))
        return std::string();
    if (job->stopping)
        return std::string("the job is cancelled; stop working on it");
    if (job->state != JobState::Leased)
        return std::string("the lease has ended");
    const bool isOver =
        batch_.termsOf(decision, job->seq).timeAllowed(job->at, batch_.time().stamp) <= Duration::zero();
    return std::string(isOver ? "the job has reached its max_time" : "");
}

void Settlements::addToHistory(Decision& decision, const Job& job, std::string_view outcome,
                               std::string_view reason, const JobResult& result)
{
    if (outcome.empty() && result.progress.empty())
        return;
    JobNote& note = decision.change.notes.emplace_back(JobNote{job.seq, {}, result.progress, result.result});
    batch_.used().noteBytes += result.reportedBytes();
    if (outcome.empty())
        return;
    Attempt& attempt = note.attempt.emplace(Attempt{job.attempts, job.note, job.at});
    if (job.state != JobState::Leased) { // the result is late, and the history knows its lease
        const auto history = batch_.ledger().histories().find(decision.queue(), job.seq).attempts;
        attempt = history.empty() ? Attempt{job.attempts, {}, job.at} : history.back();
    }
    attempt.ended = batch_.time().stamp;
    if (result.ran)
        attempt.began = std::max(attempt.began, attempt.ended - *result.ran);
    attempt.outcome = outcome;
    attempt.answer = result.answer.value_or(messaging::HttpAnswer());
    attempt.reason = shortened(reason, messaging::attemptReasonBytesMax);
    batch_.used().noteBytes += attempt.worker.size() + attempt.reason.size() + attempt.answer.body.size();
}

void Settlements::countRelease(Decision& decision, const Job& job)
{
    if (job.state != JobState::Leased)
        return;
    ++decision.released;
    if (decision.rule().groupConcurrency != 0 || batch_.state().groups().wasUsed())
        groups_.released(decision, job.seq);
}

SettledJob Settlements::release(Decision& decision, const Job& job, Job next, std::string_view outcome,
                                const JobResult& result)
{
    const bool isLeased = job.state == JobState::Leased;
    countRelease(decision, job);
    if (job.stopping) {
        next = released(job, JobState::Cancelled, batch_.time().stamp, "it was cancelled while it ran");
        outcome = outcomes::cancelled;
    }
    addToHistory(decision, job, isLeased || isFinal(result.action) ? outcome : std::string_view(), next.note,
                 result);
    SettledJob settled = settledAs(next.state, next);
    batch_.record(decision, std::move(next));
    return settled;
}

SettledJob Settlements::settle(QueueKind& kind, Decision& decision, const Job& job, const JobResult& result,
                               std::size_t reasonBytes)
{
    if (changesNothing(job, result))
        return settledAs(job.state, job);
    const bool isLeased = job.state == JobState::Leased;
    if (result.action == SettleAction::Done) {
        if (!isLeased || job.attempts != 1 || result.reportedBytes() > 0 || result.answer || result.ran ||
            batch_.ledger().histories().has(decision.queue(), job.seq))
            addToHistory(decision, job, outcomes::done, {}, result);
        countRelease(decision, job);
        decision.touched.insert(job.seq);
        decision.change.settled.push_back(job.seq);
        ++batch_.used().changes;
        return {};
    }
    if (result.action == SettleAction::Check) {
        const Duration left = batch_.leases().left(decision.queue(), job, batch_.time().now);
        return {JobState::Leased, {}, batch_.time().now + left, batch_.time().stamp + left};
    }
    if (result.action == SettleAction::Extend || result.action == SettleAction::Stopping) {
        const Duration allowed = batch_.leaseAllowed(decision, job.seq, job.at);
        const Duration usual = job.stopping ? std::max(job.time, decision.rule().lease) : job.time;
        Job next = job;
        next.ahead = false;
        next.once = job.once || result.once;
        next.time = std::max(std::min(result.after.value_or(usual), allowed),
                             batch_.leases().left(decision.queue(), job, batch_.time().now));
        const SettledJob extended{
            JobState::Leased, {}, batch_.time().now + next.time, batch_.time().stamp + next.time};
        addToHistory(decision, job, {}, {}, result);
        batch_.record(decision, std::move(next));
        return extended;
    }
    std::string reason = shortened(result.reason, reasonBytes);
    const Duration allowed = batch_.termsOf(decision, job.seq).timeAllowed(job.at, batch_.time().stamp);
    std::string_view outcome = allowed <= Duration::zero() ? outcomes::timedOut : outcomes::failed;
    Job next;
    if (result.action == SettleAction::Return) {
        next = waiting(job, batch_.time().stamp, result.after.value_or(Duration::zero()), std::move(reason));
        next.attempts -= isLeased ? 1 : 0;
        next.suspicion = job.suspicion;
        // A job that is given back without a reason or a delay had not begun.
        outcome =
            next.time > Duration::zero() || !next.note.empty() ? outcomes::postponed : std::string_view();
    } else if (isFinal(result.action)) {
        next = released(job, JobState::Cancelled, batch_.time().stamp, std::move(reason));
        next.failed = result.action == SettleAction::Fail;
        next.resent = result.action == SettleAction::Resent;
        outcome = result.action == SettleAction::Cancel ? outcomes::cancelled : outcome;
    } else {
        next = kind.afterFailure(decision, job, result, std::move(reason));
    }
    return release(decision, job, std::move(next), outcome, result);
}

Decision& Settlements::decisionOf(const SettleJobs& request, const JobResult& result)
{
    return isPool(request.queue) ? batch_.decision(result.lease.pooledQueue())
                                 : batch_.decision(request.queue);
}

/// A request to a pool has results for many queues, so it does not wait while one of them runs a long replay.
Result<bool> Settlements::maySettle(const SettleJobs& request, std::size_t noteBytes)
{
    const auto isBusy = [&](const JobResult& result) {
        const Decision& decision = decisionOf(request, result);
        return decision.isTouched(result.lease.seq) ||
               (decision.traits().isPooled() ? decision.change.anew || !decision.operations.empty()
                                             : decision.isExclusive);
    };
    if (!batch_.hasRoom() || std::ranges::any_of(request.results, isBusy) ||
        (batch_.used().noteBytes > 0 && batch_.used().noteBytes + noteBytes > OpenBatch::noteBytesMax))
        return false;
    return mayTakeAlong(request);
}

Result<bool> Settlements::mayTakeAlong(const SettleJobs& request)
{
    if (!request.take || request.take->takeId.empty() || isPool(request.queue))
        return true;
    const std::uint64_t take = messaging::hashOf(request.take->takeId);
    Decision& decision = batch_.decision(request.queue);
    const Decision* previous = decision.previous;
    if (decision.isExclusive || decision.takes.contains(take) ||
        (previous != nullptr && previous->takes.contains(take)))
        return false;
    if (decision.head == nullptr)
        return true;
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    if (*prepared)
        return previous == nullptr || batch_.leases().takenBy(request.queue, take).empty();
    // The leases of a take are unknown until the index is read. Results for running jobs must not wait so
    // long.
    return std::ranges::any_of(request.results, [&](const JobResult& result) {
        const auto job = batch_.jobOf(decision, result.lease.seq);
        return job && job->state == JobState::Leased && job->lease == result.lease.number;
    });
}

Result<Reply> Settlements::serve(const SettleJobs& request, QueueKind& kind)
{
    const std::size_t reasonBytes = messaging::reasonBytesMax;
    std::size_t noteBytes = 0;
    std::size_t reported = 0;
    for (const JobResult& result : request.results) {
        noteBytes += storedBytes(result);
        reported += result.reportedBytes();
    }
    if (reported > reportedBytesMax)
        return Reply{When::Now,
                     Error{Error::Kind::Invalid,
                           "the results and progress in one request may have at most " +
                               std::to_string(reportedBytesMax) + " bytes; settle fewer jobs at once",
                           Code::TooLarge}};
    if (request.part && request.results.size() != 1)
        return Reply{When::Now,
                     Error{Error::Kind::Invalid, "a large output belongs to one job; settle it by itself"}};
    if (auto early = request.part ? outputs_.preempt(request) : std::nullopt)
        return std::move(*early);
    const auto may = maySettle(request, noteBytes);
    if (!may)
        return may.error();
    if (!*may)
        return Reply{When::NextBatch};
    SettledJobs settled;
    for (const messaging::Draft& draft : request.send)
        settled.sent.push_back({draft.msgId, {}, false});
    auto conflict = followUps_.staleOutput(request, settled.sent);
    if (conflict && !*conflict)
        conflict = followUps_.idConflict(request, settled.sent);
    if (!conflict)
        return conflict.error();
    if (std::optional<Error>& error = *conflict)
        return Reply{When::Now, std::move(*error)};

    std::vector<std::optional<Job>> jobs;
    std::vector<std::string> objections;
    std::set<std::pair<const Decision*, Seq>> changed;
    for (const JobResult& result : request.results) {
        const Decision& decision = decisionOf(request, result);
        const std::optional<Job>& job = jobs.emplace_back(batch_.jobOf(decision, result.lease.seq));
        auto why = objection(decision, job, result, !request.send.empty());
        if (!why)
            return why.error();
        if (job && why->empty() && !changesNothing(*job, result) &&
            !changed.emplace(&decision, job->seq).second)
            *why = "the same lease appears twice in one request";
        objections.push_back(std::move(*why));
    }
    const bool isHolder = !jobs.empty() && jobs.front() && jobs.front()->state == JobState::Leased &&
                          objections.front().empty();
    if (isHolder && !request.take) // a take notes its own worker
        attendance_.note(request.queue, jobs.front()->note, batch_.time().now);
    std::vector<Joiners> joiners;
    auto unsent = request.send.empty() ? std::optional<Reply>()
                                       : admitOutput(request, kind, jobs, objections, settled, joiners);
    if (!unsent)
        return unsent.error();
    if (std::optional<Reply>& reply = *unsent)
        return std::move(*reply);
    if (request.part && !request.part->isLast) {
        Decision& decision = batch_.decision(request.queue);
        Job job = jobs.front().value_or(Job());
        decision.touched.insert(job.seq);
        // The handler has ended, so its worker no longer extends the lease, and its max_time is met.
        job.time = std::max(job.time, decision.rule().lease);
        if (job.state == JobState::Leased)
            batch_.record(decision, std::move(job));
        settled.results.resize(1);
        return outputs_.add(request, std::move(joiners), std::move(settled));
    }

    const std::size_t before = batch_.used().changes;
    // The history repeats a part of each reason, and the name of the worker.
    const std::size_t bytesPerReason = noteBytes > OpenBatch::noteBytesMax
                                           ? (OpenBatch::noteBytesMax - reported) * 2 / 3 / jobs.size()
                                           : reasonBytes;
    if (auto done = settleAll(request, kind, jobs, objections, bytesPerReason, settled); !done)
        return done.error();
    const bool changes = batch_.used().changes != before || !request.send.empty();
    if (request.part)
        return outputs_.add(request, std::move(joiners), std::move(settled));
    auto reply = takeAlong(request, kind, changes ? When::Applied : When::Now, std::move(settled));
    if (reply)
        reply->joiners = std::move(joiners);
    return reply;
}

/// With `send` the request is atomic.
Result<std::optional<Reply>> Settlements::admitOutput(const SettleJobs& request, QueueKind& kind,
                                                      std::span<const std::optional<Job>> jobs,
                                                      const std::vector<std::string>& objections,
                                                      SettledJobs& settled, std::vector<Joiners>& joiners)
{
    if (!request.linking)
        request.linking = std::make_shared<Linking>();
    if (!std::ranges::all_of(objections, &std::string::empty)) {
        auto reply = refuseOrRepeat(request, kind, jobs, objections);
        return reply ? Result<std::optional<Reply>>(std::move(*reply)) : reply.error();
    }
    if (auto cancelled = refuseCancelled(request, jobs))
        return cancelled;
    if (auto refused = request.part ? outputs_.refusal(request) : std::nullopt)
        return refused;
    auto early = request.results.empty() ? followUps_.yieldToFlow(request, settled) : std::optional<Reply>();
    if (early && !*early)
        early = Linker(batch_, request, settled.sent).link();
    if (!early || *early)
        return early;
    Enrolment enrolment(batch_, request);
    auto enrolled = enrolment.joiners();
    if (!enrolled)
        return enrolled.error();
    if (std::optional<Error>& why = enrolment.refusal())
        return std::optional(Reply{When::Now, std::move(*why)});
    joiners = std::move(*enrolled);
    if (request.part && (joiners.empty() || !joiners.front().change.job))
        return std::optional(
            Reply{When::Now, Error{Error::Kind::Refused,
                                   "only a kept job of a plain queue can return so many messages"}});
    return std::optional<Reply>();
}

/// Such a job is not done, or its successors would run without the jobs that it has returned.
std::optional<Reply> Settlements::refuseCancelled(const SettleJobs& request,
                                                  std::span<const std::optional<Job>> jobs)
{
    SettledJobs settled;
    bool hasEnded = false;
    for (std::size_t i = 0; i < jobs.size(); ++i) {
        SettledJob& result = settled.results.emplace_back();
        const std::optional<Job>& job = jobs[i];
        Decision& decision = decisionOf(request, request.results[i]);
        if (!job || !mayHaveOutput(request, request.results[i]) ||
            (!job->stopping && batch_.state().flows().stopOf(decision.queue(), job->seq) == Flow::Stop::None))
            continue;
        result = {std::nullopt, "the job was cancelled, so nothing that it returned is stored", {}, {}, true};
        if (job->state == JobState::Leased)
            release(decision, *job, {}, {},
                    {.lease = {}, .action = SettleAction::Retry, .after = {}, .reason = {}});
        hasEnded = hasEnded || job->state == JobState::Leased;
    }
    if (std::ranges::none_of(settled.results, &SettledJob::isCancelled))
        return std::nullopt;
    return Reply{hasEnded ? When::Applied : When::Now, std::move(settled)};
}

Result<void> Settlements::settleAll(const SettleJobs& request, QueueKind& kind,
                                    std::span<const std::optional<Job>> jobs,
                                    std::span<const std::string> objections, std::size_t reasonBytes,
                                    SettledJobs& settled)
{
    for (std::size_t i = 0; i < jobs.size(); ++i) {
        const std::optional<Job>& job = jobs[i];
        if (!job || !objections[i].empty()) {
            settled.results.push_back({std::nullopt, objections[i], {}, {}, isCancelled(job)});
            continue;
        }
        const JobResult& result = request.results[i];
        Decision& decision = decisionOf(request, result);
        settled.results.push_back(settle(kind, decision, *job, result, reasonBytes));
        if (!result.putsOffGroup || changesNothing(*job, result))
            continue;
        if (auto done = groups_.putOff(decision, job->seq, result.after.value_or(Duration())); !done)
            return done;
    }
    return {};
}

Result<Reply> Settlements::refuseOrRepeat(const SettleJobs& request, QueueKind& kind,
                                          std::span<const std::optional<Job>> jobs,
                                          const std::vector<std::string>& objections)
{
    auto sent = followUps_.sentBefore(request);
    if (!sent)
        return sent.error();
    SettledJobs settled{{}, std::move(*sent)};
    if (settled.sent.size() == request.send.size()) {
        settled.results.resize(request.results.size());
        return takeAlong(request, kind, When::Now, std::move(settled));
    }
    settled.sent.clear();
    for (std::size_t i = 0; i < jobs.size(); ++i)
        settled.results.push_back({std::nullopt, objections[i], {}, {}, isCancelled(jobs[i])});
    return Reply{When::Now, std::move(settled)};
}

Result<Reply> Settlements::takeAlong(const SettleJobs& request, QueueKind& kind, When when,
                                     SettledJobs settled)
{
    if (!request.queue.empty())
        attendance_.note(request.queue, batch_.time().now);
    if (request.take) {
        auto next = kind.take(*request.take);
        if (!next)
            return next.error();
        if (auto* taken = std::get_if<TakenJobs>(&next->answer)) {
            settled.taken = std::move(*taken);
            when = next->when == When::Applied ? When::Applied : when;
        }
    }
    return Reply{when, std::move(settled)};
}

/// It is unknown which of a dead worker's jobs killed it, so each is handed out alone next time. After a
/// further loss, or before its last attempt, a job also never goes to a worker that has another such job.
void Settlements::endLeases()
{
    while (batch_.hasRoom()) {
        const auto ended = batch_.leases().takeEnded(batch_.time().now);
        if (!ended)
            return;
        Decision& decision = batch_.decision(ended->first);
        const auto job = batch_.jobOf(decision, ended->second);
        if (!job || job->state != JobState::Leased || decision.isTouched(job->seq) || decision.change.anew)
            continue;
        if (decision.isExclusive) { // the queue may be forgotten
            Job ending = *job;
            ending.time = {};
            batch_.leases().note(decision.queue(), ending);
            continue;
        }
        const JobTerms terms = batch_.termsOf(decision, job->seq);
        const bool isOver = terms.timeAllowed(job->at, batch_.time().stamp) <= Duration::zero();
        Job next = failed(*job, terms, batch_.time().stamp, std::nullopt, isOver ? ranTooLong : leaseEnded);
        // The workers of a pool run no code of the job, so the job cannot have killed them.
        const bool isBlameless = decision.traits().isPooled();
        if (job->ahead || (isBlameless && !isOver)) {
            next = waiting(*job, batch_.time().stamp, {}, leaseEnded);
            --next.attempts;
        }
        if (job->once)
            next = released(*job, JobState::Dead, batch_.time().stamp, isOver ? ranTooLong : leaseEndedOnce);
        if (next.state == JobState::Waiting && !isBlameless)
            next.suspicion =
                next.attempts > 1 || terms.isLast(next.attempts + 1) ? Suspicion::Apart : Suspicion::Alone;
        release(decision, *job, std::move(next), isOver ? outcomes::timedOut : outcomes::leaseEnded,
                {.lease = {}, .action = SettleAction::Retry, .after = {}, .reason = {}});
    }
}

} // namespace dsmsg::queues
