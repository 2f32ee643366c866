// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/RemovalGuard.h"

#include <algorithm>

namespace dsmsg::queues {

void RemovalGuard::handsOut(const JobChange& change, std::uint64_t leases)
{
    HandedOut turn{change.queue, leases, {}};
    for (const Job& job : change.jobs) {
        if (job.state == JobState::Leased)
            turn.seqs.push_back(job.seq);
    }
    for (const messaging::Reopening& job : change.reopened)
        turn.seqs.push_back(job.seq);
    std::ranges::sort(turn.seqs);
    handedOut_.push_back(std::move(turn));
}

void RemovalGuard::takeBack(const std::string& queue, std::uint64_t leases)
{
    std::erase_if(handedOut_,
                  [&](const HandedOut& turn) { return turn.queue == queue && turn.leases == leases; });
}

bool RemovalGuard::isHandedOut(const messaging::SeqRange& range) const
{
    return std::ranges::any_of(handedOut_, [&](const HandedOut& turn) {
        const auto next = std::ranges::lower_bound(turn.seqs, range.first);
        return next != turn.seqs.end() && *next < range.end();
    });
}

void RemovalGuard::dropApplied(const JobLedger& queues)
{
    std::erase_if(handedOut_, [&](const HandedOut& turn) {
        const QueueHead* queue = queues.find(turn.queue);
        return queue != nullptr && queue->leases >= turn.leases;
    });
}

void RemovalGuard::dropQueue(const std::string& queue)
{
    std::erase_if(handedOut_, [&](const HandedOut& turn) { return turn.queue == queue; });
}

bool RemovalGuard::mayGo(const std::vector<messaging::SeqRange>& ranges)
{
    going_.clear();
    if (std::ranges::any_of(ranges, [&](const messaging::SeqRange& range) { return isHandedOut(range); }))
        return false;
    for (const messaging::SeqRange& range : ranges) {
        for (std::uint64_t offset = 0; offset < range.count; ++offset)
            going_.insert(going_.end(), range.first + offset);
    }
    return true;
}

} // namespace dsmsg::queues
