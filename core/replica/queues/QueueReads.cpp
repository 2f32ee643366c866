// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/QueueReads.h"

#include "core/replica/Levels.h"

namespace dsmsg::replica {

queues::QueueTime queueTime(const Engine& engine, const Leadership& leadership)
{
    return {engine.now(),
            leadership.stamp(),
            false,
            leadership.certainNow(),
            isMetBy(messaging::needOfOwners, engine.core().configuration()),
            isMetBy(queues::ChangeFlow::need(), engine.core().configuration())};
}

/// If too many requests wait already, this one is answered at once, as if its time were over.
bool QueueReads::mayWait(Instant end, const queues::Cancellation& cancelled) const
{
    return engine_.now() < end && !(cancelled && cancelled->load()) &&
           waits_.size() < settings_.queueRequestsWaitingMax;
}

void QueueReads::await(const queues::ShowFlow& request, AnswerTo<queues::ShowFlow> answer, Instant end)
{
    const auto look = [this, request, answer = std::move(answer), end](queues::ShowFlow::Answer shown) {
        const auto* report = std::get_if<queues::FlowReport>(&shown);
        if (report == nullptr || report->state > queues::FlowState::Stopping ||
            !mayWait(end, request.cancelled))
            return answer(std::move(shown));
        queues::ShowFlow again = request;
        if (!report->flow.queue.empty()) // the job that it has named may be removed first
            again.job = {report->flow.seq};
        waits_.add(report->flow.queue, report->flow.seq, end, request.cancelled,
                   [this, again, answer, end] { await(again, answer, end); });
        engine_.wake();
    };
    show(request, look, engine_.now() + showTimeout);
}

void QueueReads::await(const queues::ShowJob& request, AnswerTo<queues::ShowJob> answer, Instant end)
{
    const auto look = [this, request, answer = std::move(answer), end](queues::ShowJob::Answer shown) {
        auto* job = request.wait > Milliseconds::zero() ? std::get_if<queues::JobReport>(&shown) : nullptr;
        if (job != nullptr && job->job.successor())
            return await(
                {request.queue, {job->job.successor()}, request.principal, request.wait, request.cancelled},
                answer, end);
        if (job != nullptr && job->status == messaging::JobStatus::Done && job->job.attempts == 0) {
            // An earlier release has purged it, or has done it without a record.
            job->status = allKnow(Release::V2_0, engine_) ? messaging::JobStatus::Purged
                                                          : messaging::JobStatus::Cancelled;
            job->job.note = "no attempt is known to have succeeded: the job or its queue was purged";
        }
        if (job == nullptr || job->status >= messaging::JobStatus::Dead || !mayWait(end, request.cancelled))
            return answer(std::move(shown));
        waits_.add(request.queue, job->message->seq, end, request.cancelled,
                   [this, request, answer, end] { await(request, answer, end); });
        engine_.wake();
    };
    show(request, look, engine_.now() + showTimeout);
}

} // namespace dsmsg::replica
