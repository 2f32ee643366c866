// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/UnusedQueues.h"

namespace dsmsg::queues {

/// A queue that ever had a job stays, with its totals.
bool UnusedQueues::isUnused(const QueueHead& queue) const
{
    static const QueueRule defaults;
    if (queue.leases != 0 || queue.reach || queue.totals != JobTotals() || queue.rule != defaults ||
        !batch_.state().schedules().of(queue.name).empty() ||
        attendance_.idle(queue.name, batch_.time().now) < std::chrono::seconds(1))
        return false;
    const TrackedQueue& tracked = batch_.state().track(queue.name);
    return tracked.current && tracked.open() == 0 && batch_.machine().subscribersOf(queue.name) == 0;
}

void UnusedQueues::advance()
{
    constexpr std::size_t forgottenMax = 500;
    const Instant now = batch_.time().now;
    if (now < nextStep())
        return;
    next_ = now + Milliseconds(500);
    if (!batch_.machine().room().isSet())
        return;
    const JobLedger::Heads& all = batch_.ledger().all();
    auto queue = all.lower_bound(from_);
    std::size_t forgotten = 0;
    for (std::size_t left = batch_.state().limits().slice;
         left > 0 && queue != all.end() && forgotten < forgottenMax && batch_.hasRoom(); --left, ++queue) {
        if (!isUnused(queue->second) || !batch_.decision(queue->first).isUndisturbed())
            continue;
        batch_.setRule(batch_.decision(queue->first), std::nullopt);
        batch_.used().noteBytes += queue->first.size();
        ++forgotten;
        next_ = now + Milliseconds(10);
    }
    from_ = queue != all.end() ? queue->first : std::string();
}

} // namespace dsmsg::queues
