// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/work/QueueTrends.h"

namespace dsmsg::front {

namespace {

constexpr std::chrono::seconds trendSpanMax{60};
constexpr std::chrono::seconds trendSpanMin{20};
constexpr std::chrono::seconds depthInterval{2};
constexpr std::uint64_t riseMin = 10; ///< the least rise in jobs, in each half of the span, that is growth

/// How much a total has risen; 0 if it fell, as when a purge has reset it.
std::uint64_t increase(std::uint64_t before, std::uint64_t now)
{
    return now - std::min(before, now);
}

} // namespace

/// The backlog's growth in jobs a minute. It must rise in both halves of the span, which a burst does not.
std::uint64_t QueueTrends::growthOf(std::deque<Depth>& depths, const queues::QueueSummary& queue, Instant now)
{
    // While the leader is still counting a backlog, the number rises without any new job.
    if (!queue.counted) {
        depths.clear();
        return 0;
    }
    const std::uint64_t waiting = queue.ready + queue.blocked;
    if (depths.empty() || now - depths.back().at >= depthInterval)
        depths.push_back({now, waiting});
    while (depths.size() > 3 && now - depths.front().at > trendSpanMax)
        depths.pop_front();
    const Depth& first = depths.front();
    const std::uint64_t middle = depths[depths.size() / 2].waiting;
    const auto span = std::chrono::duration_cast<std::chrono::seconds>(now - first.at);
    if (span < trendSpanMin || middle < first.waiting + riseMin || waiting < middle + riseMin)
        return 0;
    return (waiting - first.waiting) * 60 / static_cast<std::uint64_t>(span.count());
}

std::vector<QueueTrend> QueueTrends::note(std::span<const queues::QueueSummary> queues, Instant now)
{
    std::vector<QueueTrend> trends;
    std::map<std::string, Past> kept;
    for (const queues::QueueSummary& queue : queues) {
        const auto known = queues_.extract(queue.queue);
        // A new leader, or a queue that was empty, begins with the failures that the waiting retries show.
        Past past = known ? std::move(known.mapped()) : Past{{}, queue.totals, queue.failedAttempts};
        const std::uint64_t done = increase(past.totals.done, queue.totals.done);
        const std::uint64_t failed = increase(past.totals.retried, queue.totals.retried) +
                                     increase(past.totals.dead, queue.totals.dead);
        const bool isOver =
            (done > 0 && failed == 0) || queue.ready + queue.blocked + queue.leased + queue.delayed == 0;
        past.failures = isOver ? 0 : increase(done, past.failures + failed);
        past.totals = queue.totals;
        // In a queue's first sample, unseen successes may outweigh those failures.
        const bool isCertain = known || queue.totals.done == 0;
        trends.push_back({growthOf(past.depths, queue, now), isCertain ? past.failures : 0});
        kept.emplace(queue.queue, std::move(past));
    }
    queues_ = std::move(kept);
    return trends;
}

} // namespace dsmsg::front
