// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Changes.h"

#include "core/queues/dispatch/GroupLimits.h"
#include "core/queues/dispatch/Revivals.h"

namespace dsmsg::queues {

namespace {

std::optional<Error> cannotChange(JobStatus status)
{
    if (status == JobStatus::Leased)
        return Error{Error::Kind::Refused,
                     "a worker has leased this job; retry when it is settled, or cancel it with running "
                     "(--running)"};
    if (status == JobStatus::Failed)
        return Error{Error::Kind::Refused, "this job has failed; to run it again, use rerun"};
    if (status > JobStatus::Dead) {
        const std::string state = status == JobStatus::Done     ? "done"
                                  : status == JobStatus::Purged ? "purged"
                                                                : "cancelled";
        return Error{Error::Kind::Refused, "this job is " + state + "; to run it again, use rerun"};
    }
    return std::nullopt;
}

/// A filter from the first message may make a job of each. The room learns of those as they are read, so
/// large reads take turns. False: it is not this one's turn.
bool beginsToReadAll(OpenBatch& batch)
{
    const messaging::Room& room = batch.machine().room();
    if (!room.isSet() ||
        batch.machine().applied().kept.messages * messaging::bytesPerMessage < room.percent(1))
        return true;
    const auto isReading = [&](const auto& named) {
        const QueueHead* head = named.second.current ? nullptr : batch.ledger().find(named.first);
        return head != nullptr && head->rule.filter;
    };
    if (!batch.hasTime() || std::ranges::any_of(batch.index().all(), isReading))
        return false;
    batch.used().work += batch.state().limits().slice;
    return true;
}

} // namespace

Result<Reply> Changes::serve(const ChangeQueue& request, QueueKind& kind)
{
    if (auto why = batch_.whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = batch_.decision(request.queue);
    if (!decision.isUndisturbed() || !batch_.hasRoom())
        return Reply{When::NextBatch};
    const QueueRule rule = request.rule.appliedTo(decision.rule());
    if (traitsOf(request.queue).isPooled() && (request.group || rule.limitsGroups()))
        return Reply{When::Now,
                     Error{Error::Kind::Invalid, "only the groups of a queue can have limits; give this " +
                                                     std::string(traitsOf(request.queue).noun) +
                                                     " a concurrency or a rate"}};
    if (request.group)
        return GroupLimits(batch_).change(decision, *request.group);
    if (rule.keepDone && rule.allFilters() != decision.rule().allFilters() && batch_.principal() &&
        !batch_.principal()->administers())
        return Reply{
            When::Now,
            Error{
                Error::Kind::Forbidden,
                "the queue has keep_done, so its filter decides which messages are removed; that needs the right administer"}};
    if (request.fromFirst && rule.filter && rule.allFilters() != decision.rule().allFilters()) {
        if (auto why = batch_.whyNoRoomForJobs())
            return Reply{When::Now, std::move(*why)};
        if (!beginsToReadAll(batch_))
            return Reply{When::NextBatch};
    }
    return kind.changeRule(decision, request);
}

std::optional<Error> Changes::change(Decision& decision, const ChangeJob& request, JobReport report)
{
    if (request.action == ChangeJob::Action::Stop && report.status == JobStatus::Leased) {
        batch_.stop(decision, std::move(report.job));
        return std::nullopt;
    }
    const bool cancels = request.cancels();
    if (cancels && report.status == JobStatus::Failed) {
        batch_.dismiss(decision, *report.message, report.job);
        return std::nullopt;
    }
    const bool reopens = request.action == ChangeJob::Action::Rerun && report.status > JobStatus::Dead;
    if (auto why = reopens ? std::nullopt : cannotChange(report.status))
        return why;
    Job job = std::move(report.job);
    job.seq = report.message->seq;
    if (auto why =
            !cancels && report.status >= JobStatus::Dead ? whyNotRevive(batch_, decision, job) : std::nullopt)
        return why;
    job.at = std::max(request.at.value_or(batch_.time().stamp + request.delay.value_or(Duration::zero())),
                      batch_.time().stamp);
    job.time = request.at ? Duration::zero() : messaging::noteworthyWait(job.at - batch_.time().stamp);
    const messaging::Message& message = report.message->message;
    const UnixTime certainWhenDue =
        batch_.time().certain + (job.at - batch_.time().stamp); // a ttl goes by it
    if (!cancels && message.ttl && message.receiveTs + *message.ttl <= certainWhenDue)
        return Error{
            Error::Kind::Refused,
            "the ttl of this job ends before that time, so no worker would get it; choose an earlier time, or send it again"};
    job.regardless = !report.awaited.whyHeld.empty() && !cancels && !request.at && !request.delay;
    if (auto why = job.regardless ? whyNotGoOn(batch_, decision.queue(), job.seq) : std::nullopt)
        return why;
    job.lease = 0; // a late result from its last worker does not undo this
    if (reopens) {
        batch_.reopen(decision, *report.message, job.at);
    } else if (!cancels && report.status == JobStatus::Dead) {
        batch_.revive(decision, job, job.at);
    } else {
        job.state = cancels ? JobState::Cancelled : JobState::Waiting;
        batch_.record(decision, std::move(job));
    }
    return std::nullopt;
}

Result<Reply> Changes::serve(const ChangeJob& request)
{
    if (auto why = batch_.whyNotCreate(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = batch_.decision(request.queue);
    // The inspector may move the index on, which a picker of this batch would not survive.
    if (decision.tracked != nullptr || decision.isExclusive || !batch_.hasRoom())
        return Reply{When::NextBatch};
    auto shown = inspector_.show(ShowJob{request.queue, request.job, batch_.principal()}, batch_.time());
    if (!shown)
        return shown.error();
    auto* report = std::get_if<JobReport>(&shown->answer);
    if (report == nullptr)
        return shown->final ? Reply{When::Now, std::get<Error>(shown->answer)} : Reply{When::NextBatch};
    const bool cancels = request.cancels();
    const bool reruns = request.action == ChangeJob::Action::Rerun;
    const bool hastens =
        report->status == JobStatus::Delayed && report->job.lease != 0 && decision.traits().rerunEndsBackoff;
    if (request.applied || (cancels && (report->status == JobStatus::Cancelled || report->job.stopping)) ||
        (reruns && report->status < JobStatus::Dead && !hastens))
        return Reply{When::Now, std::move(*report)};
    const Seq seq = report->message->seq;
    const bool reopens = reruns || report->status == JobStatus::Failed;
    const bool revives = reopens || (!cancels && report->status == JobStatus::Dead);
    // A release forgives the failures that are applied before it, so the report must have had them all.
    const bool releases = !cancels && !report->awaited.whyHeld.empty();
    if (decision.isTouched(seq) || (releases && batch_.isSecond()) ||
        (revives && !decision.isUndisturbed()) || (reopens && batch_.guard().isBeingRemoved(seq)))
        return Reply{When::NextBatch};
    if (auto why = change(decision, request, std::move(*report)))
        return Reply{When::Now, std::move(*why)};
    ChangeJob rest = request;
    rest.applied = true;
    return Reply{When::Applied, {}, std::move(rest)};
}

} // namespace dsmsg::queues
