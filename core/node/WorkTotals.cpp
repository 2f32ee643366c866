// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/WorkTotals.h"

#include <algorithm>
#include <functional>
#include <vector>

#include "core/state/StateMachine.h"

namespace dsmsg::node {

namespace {

struct CountedQueue
{
    const queues::TrackedQueue* tracked = nullptr;
    queues::JobTotals totals{};

    std::uint64_t sent() const { return tracked->open() + totals.done + totals.failed + totals.dropped; }
};

std::vector<CountedQueue> mostJobsFirst(const queues::QueueState& state)
{
    std::vector<CountedQueue> all;
    for (const auto& [name, head] : state.ledger().all()) {
        if (const auto tracked = state.index().all().find(name); tracked != state.index().all().end())
            all.push_back({&tracked->second, head.totals});
    }
    std::ranges::stable_sort(all, std::ranges::greater(), &CountedQueue::sent);
    return all;
}

/// A name has open jobs, a tally, or both. Empty: there is no further name.
std::string jobNameAfter(const queues::QueueState& state, const queues::TrackedQueue& queue,
                         const std::string& after)
{
    const std::string open = state.index().nameAfter(queue, after);
    const std::string tallied = state.ledger().tallies().nameAfter(queue.name, after);
    return open.empty() || tallied.empty() ? open + tallied : std::min(open, tallied);
}

void readQueueTotals(const queues::QueueState& state, WorkCounts& totals)
{
    std::vector<CountedQueue> chosen = mostJobsFirst(state);
    totals.hasAllQueues = chosen.size() <= WorkCounts::queuesMax;
    chosen.resize(std::min(chosen.size(), WorkCounts::queuesMax));

    const queues::JobTallies& tallies = state.ledger().tallies();
    std::vector<const queues::TrackedQueue*> withNames;
    for (const CountedQueue& one : chosen) {
        WorkCounts::Queue& queue = totals.queues[one.tracked->name];
        queue.totals = one.totals;
        if (one.tracked->current)
            queue.sent = one.sent();
        if (totals.queues.size() <= WorkCounts::timedQueuesMax)
            queue.times = tallies.find(one.tracked->name, {}).value_or(queues::Tally());
        if (!jobNameAfter(state, *one.tracked, {}).empty())
            withNames.push_back(one.tracked);
    }
    static_assert(WorkCounts::namesMax >= WorkCounts::queuesMax, "each queue gets at least one name");
    for (const queues::TrackedQueue* tracked : withNames) {
        WorkCounts::Queue& queue = totals.queues[tracked->name];
        std::string name = jobNameAfter(state, *tracked, {});
        for (; !name.empty() && queue.names.size() < WorkCounts::namesMax / withNames.size();
             name = jobNameAfter(state, *tracked, name))
            queue.names[name] = tallies.find(tracked->name, name).value_or(queues::Tally());
        queue.hasAllNames = name.empty();
    }
}

} // namespace

WorkCounts workTotalsOf(const messaging::StateMachine& machine)
{
    WorkCounts totals;
    readQueueTotals(machine.queues(), totals);
    for (const auto& [name, bridge] : *machine.bridges().all())
        totals.bridges[name] = {bridge.moved, bridge.failures};
    totals.expiredSessions = machine.sessions().outlook().counts.expired;
    totals.lateMessages = machine.applied().delivery.late;
    totals.reorderedMessages = machine.applied().delivery.reordered;
    return totals;
}

} // namespace dsmsg::node
