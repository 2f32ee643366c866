// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs that wait for others: what the JobGraph says of them is brought into the index and the ledger. That
// happens when an entry is applied, so the end of a predecessor frees its successors without a further entry.
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

void QueueState::link(std::span<const messaging::MessageView> messages,
                      std::span<const messaging::AppliedMessage> outcomes, std::size_t position)
{
    using enum Successor::AfterFailure;
    const messaging::MessageView& message = messages[position];
    const JobOptions options = jobOptionsIn(message);
    CborReader links(options.links);
    messaging::JobLink link{.seq = {}, .queue = std::string(links.bytes())};
    Successor job{outcomes[position].seq, std::string(message.msgId), std::string(message.recipient),
                  link.queue,
                  options.afterFailure == "cancel" ? Cancel
                  : options.afterFailure == "run"  ? Run
                                                   : Hold};
    for (std::size_t place = 0; place < options.after.size(); ++place) {
        const bool isRead = readLink(links, link);
        const std::size_t other = position + static_cast<std::size_t>(link.distance);
        if (!isRead ||
            (!link.seq && other >= messages.size())) // it is unknown, and the job must not run unasked
            ++job.unsuccessful;
        else if (link.seq)
            graph_.link(job, place, link.seq, link.queue, options.after[place]);
        else
            graph_.link(job, place, outcomes[other].seq, link.queue, messages[other].msgId);
    }
    graph_.put(job);
    reindex(job);
}

void QueueState::reindex(const Successor& job)
{
    ledger_.forEachFiltered(job.recipient,
                            [&](const QueueHead& head) { index_.change(track(head.name), job); });
    if (TrackedQueue* queue = trackedByName(job.recipient))
        index_.change(*queue, job);
    flowJobs_.follow(job);
}

void QueueState::followInGraph(const JobChange& operation)
{
    graph_.follow(operation);
    for (const Job& record : operation.jobs) {
        auto job = record.regardless ? graph_.successor(record.seq) : std::nullopt;
        if (!job || !job->isHeld() || (rules_.followsReruns && record.state != JobState::Waiting))
            continue;
        if (rules_.followsReruns) {
            job->forgiven = job->unsuccessful;
            ++job->releases;
            hasFlowFields_ = true;
        } else {
            job->afterFailure = Successor::AfterFailure::Run;
        }
        job->freed = stamp_;
        graph_.put(*job);
        reindex(*job);
    }
}

void QueueState::tellSuccessors(std::vector<JobChange>& cancelled)
{
    for (std::size_t left = limits_.linkSteps; left > 0 && graph_.hasNews(); --left) {
        const auto told = graph_.step(stamp_);
        if (told && told->changesWait)
            reindex(told->job);
        if (!told || !told->cancels)
            continue;
        const std::size_t first = cancelled.size();
        ledger_.forEachQueueOf(told->job.recipient, [&](const QueueHead& queue) {
            if (const auto job = liveJob(&queue, told->job.seq); job && job->state == JobState::Waiting)
                cancelled.push_back({queue.name,
                                     {},
                                     false,
                                     {},
                                     {{.seq = job->seq,
                                       .state = JobState::Cancelled,
                                       .at = stamp_,
                                       .note = graph_.whyHeld(told->job)}},
                                     {}});
        });
        for (const JobChange& change : std::span(cancelled).subspan(first))
            carryOut(change);
    }
}

} // namespace dsmsg::queues
