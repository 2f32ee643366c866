// SPDX-License-Identifier: GPL-3.0-or-later
//
// Settles jobs: by a worker's action, or by the end of a lease.
#include <algorithm>

#include "core/base/Utf8Prefix.h"
#include "core/messaging/records/Forms.h"
#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

namespace outcomes = messaging::outcomes;

namespace {

constexpr const char* leaseEnded = "its lease ended: the worker has died, or took too long";
constexpr const char* ranTooLong = "its lease ended: it has run for its max_time";

/// Keeps the first quarter and the end: a traceback names its error at one of the two.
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

/// The job after its lease, waiting until `at` or dead since then.
Job released(const Job& job, JobState state, UnixTime at, std::string reason)
{
    return {job.seq, state, job.attempts, job.lease, job.key, 0, {}, at, std::move(reason)};
}

Job waiting(const Job& job, UnixTime now, Duration pause, std::string reason)
{
    Job next = released(job, JobState::Waiting, now + pause, std::move(reason));
    next.time = pause;
    return next;
}

Job failed(const Job& job, const JobTerms& terms, UnixTime now, std::optional<Duration> after,
           std::string reason)
{
    if (terms.isLast(job.attempts))
        return released(job, JobState::Dead, now, std::move(reason));
    return waiting(job, now, after.value_or(terms.pauseAfter(job.attempts)), std::move(reason));
}

/// The pause after a failed attempt. A receiver can only lengthen it.
Duration pauseFor(const JobResult& result, const JobTerms& terms, std::uint32_t attempt)
{
    return std::max(result.after.value_or(terms.pauseAfter(attempt)),
                    result.answer ? result.answer->retryAfter : Duration::zero());
}

std::size_t storedBytes(const JobResult& result)
{
    return std::min(result.reason.size(), messaging::reasonBytesMax) + result.reportedBytes() +
           (result.answer ? result.answer->body.size() : 0);
}

/// Later messages of its key may have overtaken a dead job, so only an administrator revives it.
bool staysDead(const Job& job, const JobResult& result)
{
    return job.state == JobState::Dead && result.action != SettleAction::Done;
}

} // namespace

Result<std::string> QueueDispatcher::objection(const Decision& decision, const std::optional<Job>& job,
                                               const JobResult& result, bool sends)
{
    if (!job) {
        if (decision.head == nullptr && concernsEndpoints(decision.queue()))
            return std::string("its endpoint has been removed");
        const auto message = reader_.bySeqs({&result.lease.seq, 1});
        if (!message)
            return message.error();
        if (!message->empty() &&
            !queues_.ledger().takes(decision.queue(), message->front().message.recipient))
            return std::string("the lease belongs to another queue: settle it there");
        // A second "done" is a repeat, or another worker has done the job.
        return std::string(result.action == SettleAction::Done && !sends ? ""
                                                                         : "the message is done already");
    }
    if (job->state == JobState::Cancelled)
        return std::string("the lease ended, and the job was cancelled");
    const bool isHolder = job->lease == result.lease.number;
    if (!isHolder && job->state == JobState::Leased)
        return std::string("the lease ended, and another worker has the message now");
    if (!isHolder && job->attempts == 0 && job->lease > result.lease.number)
        return std::string("the lease ended, and the job is to run anew");
    if (result.action == SettleAction::Done)
        return std::string(); // late, but no other worker holds the message
    if (!isHolder)
        return std::string("the lease ended, and another worker has had the message since");
    if (result.action != SettleAction::Extend && result.action != SettleAction::Check)
        return std::string();
    if (job->stopping)
        return std::string("the job is cancelled; stop working on it");
    if (job->state != JobState::Leased)
        return std::string("the lease has ended");
    const bool isOver = termsOf(decision, job->seq).timeAllowed(job->at, time_.stamp) <= Duration::zero();
    return std::string(isOver ? "the job has run for its max_time" : "");
}

void QueueDispatcher::addToHistory(Decision& decision, const Job& job, std::string_view outcome,
                                   std::string_view reason, const JobResult& result)
{
    if (!time_.isUpgraded || (outcome.empty() && result.progress.empty()))
        return;
    JobNote& note = decision.change.notes.emplace_back(JobNote{job.seq, {}, result.progress, result.result});
    used_.noteBytes += result.reportedBytes();
    if (outcome.empty())
        return;
    Attempt& attempt = note.attempt.emplace(Attempt{job.attempts, job.note, job.at});
    if (job.state != JobState::Leased) { // the result is late, and the history knows its lease
        const auto history = queues_.ledger().histories().find(decision.queue(), job.seq).attempts;
        attempt = history.empty() ? Attempt{job.attempts, {}, job.at} : history.back();
    }
    attempt.ended = time_.stamp;
    attempt.outcome = outcome;
    attempt.answer = result.answer.value_or(messaging::HttpAnswer());
    attempt.reason = shortened(reason, messaging::attemptReasonBytesMax);
    used_.noteBytes += attempt.worker.size() + attempt.reason.size() + attempt.answer.body.size();
}

JobState QueueDispatcher::release(Decision& decision, const Job& job, Job next, std::string_view outcome,
                                  const JobResult& result)
{
    const bool isLeased = job.state == JobState::Leased;
    decision.released += isLeased ? 1U : 0U;
    if (job.stopping) {
        next = released(job, JobState::Cancelled, time_.stamp, "it was cancelled while it ran");
        outcome = outcomes::cancelled;
    }
    addToHistory(decision, job, isLeased ? outcome : std::string_view(), next.note, result);
    const JobState state = next.state;
    record(decision, std::move(next));
    return state;
}

Job QueueDispatcher::undelivered(Decision& decision, const Job& job, const JobResult& result,
                                 std::string reason)
{
    if (job.state != JobState::Leased) // a repeat, or too late
        return job;
    decision.hasFailure = true;
    if (const auto indexed = queues_.index().job(queues_.track(decision.queue()), job.seq);
        indexed && indexed->group == messaging::testGroup)
        return released(job, JobState::Cancelled, time_.stamp, std::move(reason));
    messaging::EndpointHealth health = decision.head->health;
    health.note({.ended = time_.stamp, .answer = result.answer.value_or(messaging::HttpAnswer())});
    if (!health.whyDisable(decision.rule(), time_.certain)
             .empty()) { // it keeps its place until the endpoint is resumed
        Job kept = waiting(job, time_.stamp, {}, std::move(reason));
        kept.attempts = 0;
        return kept;
    }
    if (result.action == SettleAction::Dead)
        return released(job, JobState::Dead, time_.stamp, std::move(reason));
    // A jitter of up to a fifth, so that the events of one outage do not all come back at once.
    constexpr std::uint64_t steps = 200;
    const JobTerms terms = termsOf(decision, job.seq);
    const Duration pause = pauseFor(result, terms, job.attempts);
    const auto thousandths =
        static_cast<std::int64_t>(messaging::hashOf(decision.queue() + std::to_string(job.lease)) % steps);
    return failed(
        job, terms, time_.stamp,
        std::min<Duration>(pause + pause * thousandths / 1000, Duration(messaging::forms::leaseMost)),
        std::move(reason));
}

SettledJob QueueDispatcher::settle(Decision& decision, const Job& job, const JobResult& result,
                                   std::size_t reasonBytes)
{
    if (staysDead(job, result))
        return {JobState::Dead, {}, {}, {}};
    const bool isLeased = job.state == JobState::Leased;
    if (result.action == SettleAction::Done) {
        if (!isLeased || job.attempts != 1 || result.reportedBytes() > 0 || result.answer ||
            queues_.ledger().histories().has(decision.queue(), job.seq))
            addToHistory(decision, job, outcomes::done, {}, result);
        decision.released += isLeased ? 1U : 0U;
        decision.touched.insert(job.seq);
        decision.change.settled.push_back(job.seq);
        ++used_.changes;
        return {};
    }
    if (result.action == SettleAction::Check) {
        const Duration left = leases_.left(decision.queue(), job, time_.now);
        return {JobState::Leased, {}, time_.now + left, time_.stamp + left};
    }
    const JobTerms terms = termsOf(decision, job.seq);
    const Duration allowed = terms.timeAllowed(job.at, time_.stamp);
    if (result.action == SettleAction::Extend) {
        Job next = job;
        next.ahead = false;
        next.time = std::max(std::min(result.after.value_or(job.time), allowed),
                             leases_.left(decision.queue(), job, time_.now));
        const SettledJob extended{JobState::Leased, {}, time_.now + next.time, time_.stamp + next.time};
        addToHistory(decision, job, {}, {}, result);
        record(decision, std::move(next));
        return extended;
    }
    std::string reason = shortened(result.reason, reasonBytes);
    std::string_view outcome = allowed <= Duration::zero() ? outcomes::timedOut : outcomes::failed;
    Job next;
    if (result.action == SettleAction::Return) {
        next = waiting(job, time_.stamp, result.after.value_or(Duration::zero()), std::move(reason));
        next.attempts -= isLeased ? 1 : 0;
        next.suspicion = job.suspicion;
        // A job that is given back without a word had not begun.
        outcome =
            next.time > Duration::zero() || !next.note.empty() ? outcomes::postponed : std::string_view();
    } else if (decision.rule().isEndpoint()) {
        next = undelivered(decision, job, result, std::move(reason));
    } else if (result.action == SettleAction::Retry) {
        next = failed(job, terms, time_.stamp, pauseFor(result, terms, job.attempts), std::move(reason));
    } else {
        next = released(job, JobState::Dead, time_.stamp, std::move(reason));
    }
    return {release(decision, job, std::move(next), outcome, result), {}, {}, {}};
}

QueueDispatcher::Decision& QueueDispatcher::decision(const SettleJobs& request, const JobResult& result)
{
    return request.queue == messaging::endpointPool
               ? decision(messaging::queueOfEndpoint(result.lease.endpoint))
               : decision(request.queue);
}

/// The results for all endpoints do not wait for the long replay of one.
bool QueueDispatcher::maySettle(const SettleJobs& request)
{
    return hasRoom() && std::ranges::none_of(request.results, [&](const JobResult& result) {
               const Decision& decision = this->decision(request, result);
               return decision.isTouched(result.lease.seq) ||
                      (decision.rule().isEndpoint() ? decision.change.anew || !decision.operations.empty()
                                                    : decision.isExclusive);
           });
}

Result<Reply> QueueDispatcher::serve(const SettleJobs& request)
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
                           "the results and the progress in one request may have " +
                               std::to_string(reportedBytesMax) + " bytes; settle fewer jobs at once",
                           Code::TooLarge}};
    if (!maySettle(request) || (used_.noteBytes > 0 && used_.noteBytes + noteBytes > noteBytesMax))
        return Reply{When::NextBatch};
    SettledJobs settled;
    for (const messaging::Draft& draft : request.send)
        settled.sent.push_back({draft.msgId, {}, false});
    auto conflict = staleOutput(request, settled.sent);
    if (conflict && !*conflict)
        conflict = idConflict(request);
    if (!conflict)
        return conflict.error();
    if (std::optional<Error>& error = *conflict)
        return Reply{When::Now, std::move(*error)};

    std::vector<std::optional<Job>> jobs;
    std::vector<std::string> objections;
    std::set<std::pair<const Decision*, Seq>> changed;
    for (const JobResult& result : request.results) {
        const Decision& decision = this->decision(request, result);
        const std::optional<Job>& job = jobs.emplace_back(jobOf(decision, result.lease.seq));
        auto why = objection(decision, job, result, !request.send.empty());
        if (!why)
            return why.error();
        if (job && why->empty() && !staysDead(*job, result) && !changed.emplace(&decision, job->seq).second)
            *why = "the same lease stands twice in one request";
        objections.push_back(std::move(*why));
    }
    // With `send` the request is atomic.
    if (!request.send.empty() && !std::ranges::all_of(objections, &std::string::empty))
        return refuseOrRepeat(request, objections);

    const std::size_t before = used_.changes;
    // The history repeats a part of each reason, and the name of the worker.
    const std::size_t share =
        noteBytes > noteBytesMax ? (noteBytesMax - reported) * 2 / 3 / jobs.size() : reasonBytes;
    for (std::size_t i = 0; i < jobs.size(); ++i) {
        const std::optional<Job>& job = jobs[i];
        settled.results.push_back(
            job && objections[i].empty()
                ? settle(decision(request, request.results[i]), *job, request.results[i], share)
                : SettledJob{std::nullopt,
                             objections[i],
                             {},
                             {},
                             job && (job->stopping || job->state == JobState::Cancelled)});
    }
    const bool changes = used_.changes != before || !request.send.empty();
    return takeAlong(request, changes ? When::Applied : When::Now, std::move(settled));
}

Result<Reply> QueueDispatcher::takeAlong(const SettleJobs& request, When when, SettledJobs settled)
{
    attendance_.note(request.queue, time_.now);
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

/// It is unknown which of a dead worker's jobs killed it, so each is handed out alone next time. After a
/// further loss, or before its last attempt, a job also never shares a worker with another such job.
void QueueDispatcher::endLeases()
{
    while (hasRoom()) {
        const auto ended = leases_.takeEnded(time_.now);
        if (!ended)
            return;
        Decision& decision = this->decision(ended->first);
        const auto job = jobOf(decision, ended->second);
        if (!job || job->state != JobState::Leased || decision.isTouched(job->seq) || decision.change.anew)
            continue;
        if (decision.isExclusive) { // the queue may be forgotten
            Job ending = *job;
            ending.time = {};
            leases_.note(decision.queue(), ending);
            continue;
        }
        const JobTerms terms = termsOf(decision, job->seq);
        const bool isOver = terms.timeAllowed(job->at, time_.stamp) <= Duration::zero();
        Job next = failed(*job, terms, time_.stamp, std::nullopt, isOver ? ranTooLong : leaseEnded);
        const bool isEndpoint = decision.rule().isEndpoint(); // its receiver is not to blame
        if (job->ahead || (isEndpoint && !isOver)) {
            next = waiting(*job, time_.stamp, {}, leaseEnded);
            --next.attempts;
        }
        if (next.state == JobState::Waiting && !isEndpoint)
            next.suspicion =
                next.attempts > 1 || terms.isLast(next.attempts + 1) ? Suspicion::Apart : Suspicion::Alone;
        release(decision, *job, std::move(next), isOver ? outcomes::timedOut : outcomes::leaseEnded, {});
    }
}

} // namespace dsmsg::queues
