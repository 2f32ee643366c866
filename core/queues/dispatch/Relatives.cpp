// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Relatives.h"

#include "core/queues/QueueRights.h"

namespace dsmsg::queues {

Awaited awaitedBy(const JobGraph& graph, const JobReport& job, Seq seq)
{
    const Successor counts = graph.successor(seq).value_or(Successor());
    const bool isHeld = counts.isHeld() && job.status < JobStatus::Leased;
    return {counts.total, counts.open, counts.unsuccessful, isHeld ? graph.whyHeld(counts) : ""};
}

Relatives predecessorsOf(const QueueState& queues, Seq seq, std::uint64_t from, std::size_t limit,
                         std::size_t& bytesLeft)
{
    constexpr std::size_t pageBytesMax = std::size_t{256} << 10;
    const std::size_t end = bytesLeft - std::min(bytesLeft, pageBytesMax);
    Relatives page;
    for (; const Seq other = queues.graph().predecessorAt(seq, from); ++from) {
        if (page.jobs.size() == limit || bytesLeft <= end) {
            page.next = from;
            break;
        }
        Predecessor job = queues.graph().predecessor(other).value_or(Predecessor());
        std::string outcome;
        if (const QueueHead* head = queues.ledger().find(job.queue); job.state == LinkState::Done)
            outcome = queues.ledger().histories().find(job.queue, other).result;
        else if (head != nullptr && job.state != LinkState::Open)
            outcome = queues.ledger().job(*head, other).value_or(Job()).note;
        bytesLeft -=
            std::min(bytesLeft, sizeof(Relative) + job.id.size() + job.queue.size() + outcome.size());
        page.jobs.push_back(
            {other, std::move(job.id), std::move(job.queue), job.state, std::move(outcome), job.isRemoved});
    }
    return page;
}

Relatives successorsOf(const QueueState& queues, Seq seq, Seq after, std::size_t limit,
                       const messaging::TokenPtr& principal)
{
    Relatives page;
    while (const auto other = queues.graph().successorAfter(seq, after)) {
        if (limit-- == 0) {
            page.next = after.value;
            break;
        }
        after = *other;
        Successor job = queues.graph().successor(*other).value_or(Successor());
        const QueueHead* head = queues.ledger().find(job.queue);
        const LinkState state = queues.graph().stateIn(job.queue, *other);
        if (!principal || (head != nullptr && mayFollowJobs(*principal, *head)))
            page.jobs.push_back({*other, std::move(job.id), std::move(job.queue), state});
    }
    return page;
}

} // namespace dsmsg::queues
