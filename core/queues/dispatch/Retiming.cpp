// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Retiming.h"

#include <algorithm>

#include "core/queues/dispatch/ScheduleTicks.h"

namespace dsmsg::queues {

namespace {

/// The delay that a job was sent with; 0 if it was sent for a fixed time. The message does not say which. But
/// its stamp has microseconds, so a fixed time lies whole milliseconds after it only by rare chance.
Duration delayOf(UnixTime received, UnixTime due)
{
    const Duration wait = due - received;
    return wait % Milliseconds(1) == Duration::zero() ? messaging::noteworthyWait(wait) : Duration::zero();
}

} // namespace

void Retiming::begin(Instant again)
{
    nextPass_ = again;
    // Checks every queue: a job that was due by the wrong time shows as delayed only after prepare().
    for (const auto& [name, head] : batch_.ledger().all())
        uncheckedQueues_[name] = {};
    for (const auto& [tick, queue, name] : batch_.state().schedules().ticks()) {
        if (tick > batch_.time().stamp + wrongTimeMin)
            uncheckedSchedules_.emplace(queue, name);
    }
}

Result<void> Retiming::advance()
{
    constexpr std::size_t workPerSchedule = 64;
    constexpr std::size_t workPerQueue = 8;
    if (batch_.time().now >= nextPass_)
        begin(Instant::max());
    auto& schedules = uncheckedSchedules_;
    for (auto next = schedules.begin(); next != schedules.end() && batch_.hasTime();
         batch_.used().work += workPerSchedule)
        next = retimeSchedule(next->first, next->second) ? schedules.erase(next) : std::next(next);

    auto& queues = uncheckedQueues_;
    for (auto next = queues.begin(); next != queues.end() && batch_.hasTime();
         batch_.used().work += workPerQueue) {
        Decision& decision = batch_.decision(next->first);
        const auto prepared = decision.head != nullptr && !decision.isExclusive ? batch_.prepare(decision)
                                                                                : Result<bool>(false);
        if (!prepared)
            return prepared.error();
        const auto isDone = decision.head != nullptr && *prepared && decision.tracked->current
                                ? retimeJobs(decision, next->second)
                                : Result<bool>(decision.head == nullptr);
        if (!isDone)
            return isDone.error();
        next = *isDone ? queues.erase(next) : std::next(next);
    }
    return {};
}

/// The index counts the wait of a successor from the end of its predecessors, so only its message has its
/// delay.
Result<Job> Retiming::recordOf(const Decision& decision, const IndexedJob& job)
{
    if (job.recorded)
        return batch_.jobOf(decision, job.seq).value_or(Job());
    UnixTime received = job.received;
    if (batch_.state().graph().successor(job.seq).value_or(Successor()).freed != UnixTime()) {
        const auto read = batch_.reader().bySeqs({&job.seq, 1});
        if (!read)
            return read.error();
        if (read->empty() || read->front().message.at != job.due)
            return Job();
        received = read->front().message.receiveTs;
    }
    return Job{.seq = job.seq, .time = delayOf(received, job.due), .at = job.due, .note = {}};
}

Result<bool> Retiming::retimeJobs(Decision& decision, Position& position)
{
    constexpr std::size_t workPerJob = 8;
    const JobIndex& index = batch_.index();
    for (; batch_.hasTime(); batch_.used().work += workPerJob) {
        std::optional<Seq> seq;
        if (position.list == JobStatus::Blocked && decision.tracked->awaiting > 0)
            seq = index.next(*decision.tracked, position.list, position.place);
        if (position.list == JobStatus::Blocked && !seq)
            position = {.list = JobStatus::Delayed};
        if (!seq)
            seq = index.next(*decision.tracked, position.list, position.place);
        const auto indexed = seq ? index.job(*decision.tracked, *seq) : std::nullopt;
        if (!indexed)
            return true;
        if (!isFromWrongClock(indexed->due, batch_.time().stamp) || decision.isTouched(*seq) ||
            batch_.guard().isBeingRemoved(*seq))
            continue;
        auto job = recordOf(decision, *indexed);
        if (!job)
            return job.error();
        if (job->time == Duration::zero() || !isFromWrongClock(job->at - job->time, batch_.time().stamp))
            continue;
        job->at = batch_.time().stamp + job->time;
        batch_.record(decision, std::move(*job));
    }
    return false;
}

bool Retiming::retimeSchedule(const std::string& queue, const std::string& name)
{
    SetSchedule operation{queue, name, batch_.state().schedules().find(queue, name)};
    if (!operation.schedule)
        return true;
    Schedule& schedule = *operation.schedule;
    const auto ticks = ScheduleTicks::of(schedule);
    if (!ticks || ticks->after(batch_.time().stamp + wrongTimeMin).value_or(UnixTime::max()) >= schedule.next)
        return true;
    Decision& decision = batch_.decision(queue);
    if (!decision.maySetSchedule(name))
        return false;
    schedule.next = ticks->after(batch_.time().stamp);
    if (schedule.last > batch_.time().stamp)
        schedule.last.reset();
    batch_.used().noteBytes += messaging::contentBytes(schedule.message);
    decision.isExclusive = true;
    decision.operations.emplace_back(std::move(operation));
    return true;
}

} // namespace dsmsg::queues
