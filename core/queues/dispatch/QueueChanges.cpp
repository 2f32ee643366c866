// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an operator does to a queue: changes its rule, purges it, revives its dead, or changes one job.
#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

namespace {

std::optional<Error> cannotChange(JobStatus status)
{
    if (status == JobStatus::Leased)
        return Error{
            Error::Kind::Refused,
            "a worker has this job now; try again when it has settled it, or cancel it as a running job"};
    if (status == JobStatus::Done || status == JobStatus::Cancelled)
        return Error{Error::Kind::Refused, std::string("this job is ") +
                                               (status == JobStatus::Done ? "done" : "cancelled") +
                                               "; to run it again, ask for a rerun"};
    return std::nullopt;
}

} // namespace

void QueueDispatcher::setRule(Decision& decision, std::optional<QueueRule> rule)
{
    if (rule)
        used_.noteBytes += rule->endpoint.size() + rule->filters.size() * messaging::filterBytesMax;
    decision.isExclusive = true;
    decision.operations.emplace_back(messaging::SetQueue{decision.queue(), std::move(rule)});
}

void QueueDispatcher::drop(Decision& decision, Seq seq)
{
    decision.change.dropped.push_back(seq);
    decision.touched.insert(seq);
    ++used_.changes;
}

Result<Reply> QueueDispatcher::serve(const ChangeQueue& request)
{
    if (auto why = whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = this->decision(request.queue);
    if (!decision.isUndisturbed() || !hasRoom())
        return Reply{When::NextBatch};
    const QueueRule rule = request.rule.appliedTo(decision.rule());
    if (rule.filter && rule.keepDone && !time_.isUpgraded)
        return Reply{
            When::Now,
            Error{Error::Kind::Refused,
                  "keep_done with a filter needs release 1.1 on every node. Upgrade the others first.",
                  Code::NeedsUpgrade}};
    if (rule.keepDone && rule.allFilters() != decision.rule().allFilters() && principal_ &&
        !principal_->administers())
        return Reply{
            When::Now,
            Error{
                Error::Kind::Forbidden,
                "the queue has keep_done, so its filter decides which messages are removed; that needs the right administer"}};
    if (concernsEndpoints(request.queue))
        return changeEndpoint(decision, request);
    if (rule.filter != decision.rule().filter)
        return changeFilter(decision, rule, request.fromFirst);
    setRule(decision, rule);
    return Reply{When::Applied, rule};
}

/// The queue begins anew, because its position and its marks say nothing about other messages.
Result<Reply> QueueDispatcher::changeFilter(Decision& decision, const QueueRule& rule, bool fromFirst)
{
    const std::string& queue = decision.queue();
    if (const auto prepared = prepare(decision); !prepared)
        return prepared.error();
    if (!decision.tracked->current)
        return Reply{When::NextBatch};
    if (decision.tracked->open() > 0 || !queues_.schedules().of(queue).empty())
        return Reply{
            When::Now,
            Error{
                Error::Kind::Refused,
                "the queue has jobs or schedules, which another filter would lose. Settle or purge the jobs, and remove the schedules"}};
    if (decision.head != nullptr)
        setRule(decision, std::nullopt);
    setRule(decision, rule);
    if (!fromFirst)
        decision.change.through = machine_.applied().lastSeq;
    return Reply{When::Applied, rule};
}

template <class Request, class Change>
Result<Reply> QueueDispatcher::sweepDead(Request request, const Change& change)
{
    Decision& decision = this->decision(request.queue);
    const auto prepared = prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return Reply{When::NextBatch};
    Sweep& sweep = request.sweep;
    JobIndex::Place place = JobIndex::placeOf(sweep.through);
    for (std::size_t left = queues_.limits().slice; left > 0 && hasRoom(); --left) {
        const auto seq = queues_.index().next(*decision.tracked, JobStatus::Dead, place);
        if (!seq)
            return Reply{decision.change.empty() ? When::Now : When::Applied, JobCount{sweep.jobs}};
        sweep.through = *seq;
        if (auto job = jobOf(decision, *seq); job && job->note.find(request.reason) != std::string::npos) {
            change(std::move(*job));
            ++sweep.jobs;
        }
    }
    return Reply{decision.change.empty() ? When::NextBatch : When::Applied, {}, std::move(request)};
}

Result<Reply> QueueDispatcher::serve(const PurgeQueue& request)
{
    Decision& decision = this->decision(request.queue);
    if (!decision.isUndisturbed() || !hasRoom())
        return Reply{When::NextBatch};
    if (request.what == PurgeQueue::What::All)
        return purgeAll(decision);
    if (request.what == PurgeQueue::What::Queue) {
        setRule(decision, std::nullopt);
        return Reply{When::Applied, JobCount{decision.head != nullptr ? 1U : 0U}};
    }
    if (decision.head == nullptr)
        return Reply{When::Now, JobCount{}};
    return sweepDead(request, [&](const Job& dead) { drop(decision, dead.seq); });
}

Result<Reply> QueueDispatcher::purgeAll(Decision& decision)
{
    if (auto why = whyNotCreate(decision.queue()))
        return Reply{When::Now, std::move(*why)};
    if (const auto prepared = prepare(decision); !prepared)
        return prepared.error();
    if (!decision.tracked->current) // the answer and the totals need the exact number of jobs
        return Reply{When::NextBatch};
    const JobTotals totals = decision.head != nullptr ? decision.head->totals : JobTotals();
    decision.isExclusive = decision.change.anew = true;
    decision.change.through = machine_.applied().lastSeq;
    decision.change.sent = totals.done + totals.dropped + decision.tracked->open();
    return Reply{When::Applied, JobCount{decision.tracked->open()}};
}

/// The job may precede a ready one of its key, so nothing is handed out until this is applied.
void QueueDispatcher::revive(Decision& decision, Job job, UnixTime at)
{
    job.state = JobState::Waiting;
    job.attempts = 0;
    job.at = at;
    decision.isExclusive = true;
    record(decision, std::move(job));
}

void QueueDispatcher::reopen(Decision& decision, const messaging::StoredMessage& stored, UnixTime at)
{
    messaging::Message& message =
        decision.change.reopened
            .emplace_back(
                messaging::Reopening{stored.seq, stored.message, messaging::carriedBytes(stored.message)})
            .message;
    message.payload.clear();
    message.headers.clear();
    used_.noteBytes += messaging::contentBytes(message);
    // By the number of a lease the guard keeps retention away until this is applied.
    ++decision.handedOut;
    revive(decision, {.seq = stored.seq, .lease = ++decision.leases, .note = {}}, at);
}

void QueueDispatcher::reviveIfMeant(Decision& decision, Seq seq, ReviveJobs& request)
{
    auto job = jobOf(decision, seq);
    if (!job || decision.isTouched(seq) || job->note.find(request.reason) == std::string::npos)
        return;
    const bool isDelayed = job->state == JobState::Waiting && job->at > time_.stamp;
    if (request.which == ReviveJobs::Which::Dead && job->state == JobState::Dead) {
        revive(decision, std::move(*job), time_.stamp);
    } else if (request.which == ReviveJobs::Which::Retrying && isDelayed &&
               awaitsRetry(JobStatus::Delayed, *job)) {
        job->at = time_.stamp;
        job->time = {};
        job->lease = 0; // a repeated result from its last worker does not undo this
        record(decision, std::move(*job));
    } else {
        return;
    }
    ++request.sweep.jobs;
}

/// Goes by seqs rather than by due times, so that a job which fails again meanwhile is not run twice.
Result<Reply> QueueDispatcher::runRetries(Decision& decision, ReviveJobs request)
{
    const auto prepared = prepare(decision);
    if (!prepared)
        return prepared.error();
    Sweep& sweep = request.sweep;
    if (!sweep.end)
        sweep.end = decision.head->reach;
    for (; *prepared && sweep.through < sweep.end && hasTime(); ++used_.work) {
        const auto job = queues_.ledger().jobAfter(*decision.head, sweep.through);
        sweep.through = job ? job->seq : sweep.end;
        if (job)
            reviveIfMeant(decision, job->seq, request);
    }
    if (sweep.through >= sweep.end)
        return Reply{decision.change.empty() ? When::Now : When::Applied, JobCount{sweep.jobs}};
    return Reply{decision.change.empty() ? When::NextBatch : When::Applied, {}, std::move(request)};
}

Result<Reply> QueueDispatcher::serve(const ReviveJobs& request)
{
    Decision& decision = this->decision(request.queue);
    if (decision.head == nullptr)
        return Reply{When::Now, JobCount{}};
    if (!decision.isUndisturbed() || !hasRoom())
        return Reply{When::NextBatch};
    if (request.which > ReviveJobs::Which::Retrying)
        return replay(decision, request);
    if (request.seqs.empty() && request.which == ReviveJobs::Which::Retrying)
        return runRetries(decision, request);
    if (request.seqs.empty())
        return sweepDead(request, [&](Job dead) { revive(decision, std::move(dead), time_.stamp); });
    ReviveJobs rest = request;
    for (; !rest.seqs.empty() && hasRoom(); rest.seqs.pop_back())
        reviveIfMeant(decision, rest.seqs.back(), rest);
    return Reply{decision.change.empty() ? When::Now : When::Applied, JobCount{rest.sweep.jobs},
                 rest.seqs.empty() ? std::nullopt : std::optional<QueueRequest>(rest)};
}

std::optional<Error> QueueDispatcher::change(Decision& decision, const ChangeJob& request, JobReport report)
{
    if (request.action == ChangeJob::Action::Stop && report.status == JobStatus::Leased) {
        report.job.stopping = true;
        report.job.time = std::max(leases_.left(decision.queue(), report.job, time_.now), Duration::zero());
        record(decision, std::move(report.job));
        return std::nullopt;
    }
    const bool cancels = request.cancels();
    const bool reopens = request.action == ChangeJob::Action::Rerun && report.status > JobStatus::Dead;
    if (auto why = reopens ? std::nullopt : cannotChange(report.status))
        return why;
    Job job = std::move(report.job);
    job.seq = report.message->seq;
    job.at =
        std::max(request.at.value_or(time_.stamp + request.delay.value_or(Duration::zero())), time_.stamp);
    job.time = request.at ? Duration::zero() : messaging::noteworthyWait(job.at - time_.stamp);
    const messaging::Message& message = report.message->message;
    if (!cancels && message.ttl && message.receiveTs + *message.ttl <= job.at)
        return Error{
            Error::Kind::Refused,
            "the ttl of this job ends before that time, so no worker would get it; choose an earlier time, or send it again"};
    job.lease = 0; // a late result from its last worker does not undo this
    if (reopens) {
        reopen(decision, *report.message, job.at);
    } else if (!cancels && report.status == JobStatus::Dead) {
        revive(decision, job, job.at);
    } else {
        job.state = cancels ? JobState::Cancelled : JobState::Waiting;
        record(decision, std::move(job));
    }
    return std::nullopt;
}

Result<Reply> QueueDispatcher::serve(const ChangeJob& request)
{
    if (auto why = whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = this->decision(request.queue);
    // The inspector may move the index on, which a picker of this batch would not survive.
    if (decision.tracked != nullptr || decision.isExclusive || !hasRoom())
        return Reply{When::NextBatch};
    auto shown = inspector_.show(ShowJob{request.queue, request.job, principal_}, time_);
    if (!shown)
        return shown.error();
    auto* report = std::get_if<JobReport>(&shown->answer);
    if (report == nullptr)
        return shown->final ? Reply{When::Now, std::get<Error>(shown->answer)} : Reply{When::NextBatch};
    const bool cancels = request.cancels();
    const bool reruns = request.action == ChangeJob::Action::Rerun;
    const bool hastens =
        report->status == JobStatus::Delayed && report->job.lease != 0 && decision.rule().isEndpoint();
    if (request.applied || (cancels && (report->status == JobStatus::Cancelled || report->job.stopping)) ||
        (reruns && report->status < JobStatus::Dead && !hastens))
        return Reply{When::Now, std::move(*report)};
    const Seq seq = report->message->seq;
    const bool revives = reruns || (!cancels && report->status == JobStatus::Dead);
    if (decision.isTouched(seq) || (revives && !decision.isUndisturbed()) ||
        (reruns && guard_.isBeingRemoved(seq)))
        return Reply{When::NextBatch};
    if (auto why = change(decision, request, std::move(*report)))
        return Reply{When::Now, std::move(*why)};
    ChangeJob rest = request;
    rest.applied = true;
    return Reply{When::Applied, {}, std::move(rest)};
}

} // namespace dsmsg::queues
