// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs with unique names. They are decided when their entry is applied, as duplicates are, so it does not
// matter whether a client, a worker or a schedule has sent them.
#include "core/messaging/Allowance.h"
#include "core/messaging/queues/QueueState.h"

namespace dsmsg::messaging {

/// Only a job that will still run in every queue of its recipient stands for a later one.
bool QueueState::holdsName(Seq seq, std::string_view recipient, std::string_view key) const
{
    bool holds = static_cast<bool>(seq);
    ledger_.forEachQueueOf(recipient, [&](const QueueHead& queue) {
        const auto job = holds ? ledger_.job(queue, seq) : std::nullopt;
        holds = holds && ledger_.isOpen(queue, seq, key) &&
                !(job && (job->state == JobState::Dead || job->stopping));
    });
    return holds;
}

Seq QueueState::holderOfName(const MessageView& message) const
{
    const JobOptions options = jobOptionsIn(message);
    const Seq last =
        options.yields() ? options_.lastNamed(options.unique, message.recipient, message.idSpace) : Seq();
    return holdsName(last, message.recipient, message.key) ? last : Seq();
}

void QueueState::replace(const MessageView& message, Seq seq, std::vector<JobChange>& replaced)
{
    const JobOptions options = jobOptionsIn(message);
    const Seq last =
        options.replace ? options_.lastNamed(options.unique, message.recipient, message.idSpace) : Seq();
    if (!last)
        return;
    const std::size_t first = replaced.size();
    const auto cancel = [&](std::string_view queue, const Job& job) {
        replaced.push_back({std::string(queue), {}, false, {}, {}, {}});
        replaced.back().jobs.push_back({.seq = last,
                                        .state = JobState::Cancelled,
                                        .attempts = job.attempts,
                                        .at = stamp_,
                                        .note = "it was replaced by seq " + std::to_string(seq.value)});
    };
    bool hasQueue = ledger_.find(message.recipient) != nullptr;
    ledger_.forEachQueueOf(message.recipient, [&](const QueueHead& queue) {
        hasQueue = true;
        const Job job = ledger_.job(queue, last).value_or(Job());
        if (queue.number != 0 && job.state == JobState::Waiting && ledger_.isOpen(queue, last, message.key))
            cancel(queue.name, job);
    });
    // The cancelled job needs a queue. A sender must not take the last ones from the workers.
    if (!hasQueue && !Stock{ledger_.all().size(), queuesMax}.isScarce())
        cancel(message.recipient, {});
    for (const JobChange& change : std::span(replaced).subspan(first))
        carryOut(change);
}

} // namespace dsmsg::messaging
