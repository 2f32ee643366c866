// SPDX-License-Identifier: GPL-3.0-or-later
//
// A wait that began while the clocks were ahead would end late by their error. So when the time has gone
// back, and after each election, the leader looks through the delayed jobs and the schedules, a slice in each
// batch. A wait that began in the future begins again now, and a schedule goes on with its next real tick.
#include <algorithm>

#include "core/queues/dispatch/QueueDispatcher.h"
#include "core/queues/dispatch/ScheduleTicks.h"

namespace dsmsg::queues {

namespace {

/// The wait of a job that has never been touched. A message does not say whether its sender named a delay or
/// a time. But its stamp has microseconds, so a time lies whole milliseconds after it only by rare chance.
Duration delayOf(const IndexedJob& job)
{
    const Duration wait = job.due - job.received;
    return wait % Milliseconds(1) == Duration::zero() ? messaging::noteworthyWait(wait) : Duration::zero();
}

} // namespace

void QueueDispatcher::beginRetiming()
{
    // All queues: a job that was due by the wrong time is delayed only after prepare().
    for (const auto& [name, head] : queues_.ledger().all())
        known_.uncheckedQueues[name].clear();
    for (const auto& [tick, queue, name] : queues_.schedules().ticks()) {
        if (tick > time_.stamp + wrongTimeMin)
            known_.uncheckedSchedules.emplace(queue, name);
    }
}

Result<void> QueueDispatcher::retime()
{
    constexpr std::size_t workPerSchedule = 64;
    constexpr std::size_t workPerQueue = 8;
    if (time_.now >= known_.retimesAgainAt) {
        known_.retimesAgainAt = Instant::max();
        beginRetiming();
    }
    const auto hasTime = [this] { return used_.work < queues_.limits().slice && hasRoom(); };
    auto& schedules = known_.uncheckedSchedules;
    for (auto next = schedules.begin(); next != schedules.end() && hasTime(); used_.work += workPerSchedule)
        next = retimeSchedule(next->first, next->second) ? schedules.erase(next) : std::next(next);

    auto& queues = known_.uncheckedQueues;
    for (auto next = queues.begin(); next != queues.end() && hasTime(); used_.work += workPerQueue) {
        Decision& decision = this->decision(next->first);
        const auto prepared =
            decision.head != nullptr && !decision.isExclusive ? prepare(decision) : Result<bool>(false);
        if (!prepared)
            return prepared.error();
        const bool isDone = decision.head == nullptr ||
                            (*prepared && decision.tracked->current && retimeJobs(decision, next->second));
        next = isDone ? queues.erase(next) : std::next(next);
    }
    return {};
}

bool QueueDispatcher::retimeJobs(Decision& decision, JobIndex::Place& place)
{
    constexpr std::size_t workPerJob = 8;
    const JobIndex& index = queues_.index();
    for (; used_.work < queues_.limits().slice && hasRoom(); used_.work += workPerJob) {
        const auto seq = index.next(*decision.tracked, JobStatus::Delayed, place);
        const auto indexed = seq ? index.job(*decision.tracked, *seq) : std::nullopt;
        if (!indexed)
            return true;
        if (!isFromWrongClock(indexed->due, time_.stamp) || decision.isTouched(*seq) ||
            guard_.isBeingRemoved(*seq))
            continue;
        auto job = indexed->recorded
                       ? jobOf(decision, *seq)
                       : Job{.seq = *seq, .time = delayOf(*indexed), .at = indexed->due, .note = {}};
        if (!job || job->time == Duration::zero() || !isFromWrongClock(job->at - job->time, time_.stamp))
            continue;
        job->at = time_.stamp + job->time;
        record(decision, std::move(*job));
    }
    return false;
}

bool QueueDispatcher::retimeSchedule(const std::string& queue, const std::string& name)
{
    SetSchedule operation{queue, name, queues_.schedules().find(queue, name)};
    if (!operation.schedule)
        return true;
    Schedule& schedule = *operation.schedule;
    const auto ticks = ScheduleTicks::of(schedule);
    if (!ticks || ticks->after(time_.stamp + wrongTimeMin).value_or(UnixTime::max()) >= schedule.next)
        return true;
    Decision& decision = this->decision(queue);
    if (!decision.maySetSchedule(name))
        return false;
    schedule.next = ticks->after(time_.stamp);
    if (schedule.last > time_.stamp)
        schedule.last.reset();
    used_.noteBytes += messaging::contentBytes(schedule.message);
    decision.isExclusive = true;
    decision.operations.emplace_back(std::move(operation));
    return true;
}

} // namespace dsmsg::queues
