// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/kinds/PlainKind.h"

#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/QueueRemoval.h"
#include "core/queues/dispatch/Transitions.h"

namespace dsmsg::queues {

std::optional<Error> PlainKind::denial(const QueueRequest& request) const
{
    return filterDenial(batch_.state(), queueOf(request), batch_.principal());
}

Job PlainKind::afterFailure(Decision& decision, const Job& job, const JobResult& result, std::string reason)
{
    if (result.action != SettleAction::Retry)
        return released(job, JobState::Dead, batch_.time().stamp, std::move(reason));
    const JobTerms terms = batch_.termsOf(decision, job.seq);
    return failed(job, terms, batch_.time().stamp, pauseFor(result, terms, job.attempts), std::move(reason));
}

Result<Reply> PlainKind::changeRule(Decision& decision, const ChangeQueue& request)
{
    const QueueRule rule = request.rule.appliedTo(decision.rule());
    if (rule.filter != decision.rule().filter)
        return changeFilter(decision, rule, request.fromFirst);
    if (request.fromFirst && decision.head == nullptr)
        dropPosition(batch_, decision);
    batch_.setRule(decision, rule);
    return Reply{When::Applied, rule};
}

/// Recreates the queue with the new filter, because its position and marks hold only for the old one.
Result<Reply> PlainKind::changeFilter(Decision& decision, const QueueRule& rule, bool fromFirst)
{
    const std::string& queue = decision.queue();
    if (const auto prepared = batch_.prepare(decision); !prepared)
        return prepared.error();
    if (!decision.tracked->current)
        return Reply{When::NextBatch};
    if (decision.tracked->open() > 0 || !batch_.state().schedules().of(queue).empty())
        return Reply{When::Now,
                     Error{Error::Kind::Refused,
                           "the queue has jobs or schedules, which a filter change would lose. Settle or "
                           "purge the jobs, and remove the schedules"}};
    const Seq through = fromFirst ? Seq() : batch_.machine().applied().lastSeq;
    if (decision.head != nullptr)
        removeQueue(batch_, decision, through);
    if (fromFirst)
        dropPosition(batch_, decision);
    batch_.setRule(decision, rule);
    decision.change.through = through;
    return Reply{When::Applied, rule};
}

} // namespace dsmsg::queues
