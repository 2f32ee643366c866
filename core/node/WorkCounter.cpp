// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/WorkCounter.h"

#include <algorithm>
#include <utility>

#include "core/node/WorkTotals.h"

namespace dsmsg::node {

namespace {

/// A total falls only if its queue or bridge was removed and made again.
void addRise(std::uint64_t& count, std::uint64_t before, std::uint64_t now)
{
    count += now - std::min(before, now);
}

void addRise(queues::JobTotals& count, const queues::JobTotals& before, const queues::JobTotals& now)
{
    using Totals = queues::JobTotals;
    for (const auto event : {&Totals::done, &Totals::retried, &Totals::dead, &Totals::dropped,
                             &Totals::expired, &Totals::failed})
        addRise(count.*event, before.*event, now.*event);
}

void addRise(queues::Tally& count, const queues::Tally& before, const queues::Tally& now)
{
    addRise(count.totals, before.totals, now.totals);
    for (const auto times : {&queues::Tally::waiting, &queues::Tally::running}) {
        queues::TimeSpread& spread = count.*times;
        addRise(spread.microseconds, (before.*times).microseconds, (now.*times).microseconds);
        for (std::size_t i = 0; i < spread.counts.size(); ++i)
            addRise(spread.counts[i], (before.*times).counts[i], (now.*times).counts[i]);
    }
}

void addRise(WorkCounts::Bridge& count, const WorkCounts::Bridge& before, const WorkCounts::Bridge& now)
{
    addRise(count.moved, before.moved, now.moved);
    addRise(count.failures, before.failures, now.failures);
}

void addRise(WorkCounts::Queue& count, const WorkCounts::Queue& before, const WorkCounts::Queue& now);

/// Gives `counts` the keys of `now`. A key that `before` lacks rises from `ofNew`. Null: the key may only
/// have been left out, so its total is no rise.
template <class Value>
void addRises(std::map<std::string, Value>& counts, const std::map<std::string, Value>& before,
              const std::map<std::string, Value>& now, const Value* ofNew)
{
    std::erase_if(counts, [&](const auto& one) { return !now.contains(one.first); });
    for (const auto& [key, total] : now) {
        const Value* earlier = ofNew != nullptr ? ofNew : &total;
        if (const auto found = before.find(key); found != before.end())
            earlier = &found->second;
        addRise(counts[key], *earlier, total);
    }
}

void addRise(WorkCounts::Queue& count, const WorkCounts::Queue& before, const WorkCounts::Queue& now)
{
    std::uint64_t sent = count.sent.value_or(0);
    if (before.sent && now.sent)
        addRise(sent, *before.sent, *now.sent);
    count.sent = sent;
    addRise(count.totals, before.totals, now.totals);
    const queues::Tally none;
    queues::Tally times = count.times.value_or(none);
    if (before.times && now.times)
        addRise(times, *before.times, *now.times);
    count.times = now.times ? std::optional(times) : std::nullopt;
    addRises(count.names, before.names, now.names, before.hasAllNames ? &none : nullptr);
}

} // namespace

void WorkCounter::enter(Term term, const messaging::StateMachine& machine)
{
    const Term counted = term == ledTerm_ || term == countedTerm_ ? term : Term();
    if (counted == countedTerm_)
        return;
    counts(machine);
    countedTerm_ = counted;
}

const WorkCounts& WorkCounter::counts(const messaging::StateMachine& machine)
{
    const bool isCounting = countedTerm_ != Term();
    WorkCounts now = workTotalsOf(machine);
    const WorkCounts& before = isCounting ? totals_ : now;
    const WorkCounts::Queue newQueue{.sent = 0, .times = queues::Tally()};
    const WorkCounts::Bridge newBridge;
    for (auto& [name, queue] : now.queues) {
        // The jobs of a backlog count when it has been read.
        if (const auto earlier = before.queues.find(name); !queue.sent && earlier != before.queues.end())
            queue.sent = earlier->second.sent;
        else if (!queue.sent && before.hasAllQueues)
            queue.sent = 0;
    }
    addRises(counts_.queues, before.queues, now.queues, before.hasAllQueues ? &newQueue : nullptr);
    addRises(counts_.bridges, before.bridges, now.bridges, &newBridge);
    addRise(counts_.expiredSessions, before.expiredSessions, now.expiredSessions);
    addRise(counts_.lateMessages, before.lateMessages, now.lateMessages);
    addRise(counts_.reorderedMessages, before.reorderedMessages, now.reorderedMessages);
    totals_ = std::move(now);
    return counts_;
}

} // namespace dsmsg::node
