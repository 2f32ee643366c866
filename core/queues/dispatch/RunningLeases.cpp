// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/RunningLeases.h"

namespace dsmsg::queues {

namespace {

/// Added to the lease that the holder was told: clocks run up to 500 ppm fast or slow.
Duration marginOf(Duration lease)
{
    return lease / 512;
}

} // namespace

std::size_t RunningLeases::numberOf(const std::string& queue)
{
    const auto [entry, isNew] = numbers_.try_emplace(queue, names_.size());
    if (isNew)
        names_.push_back(queue);
    return entry->second;
}

std::size_t RunningLeases::find(const std::string& queue) const
{
    const auto found = numbers_.find(queue);
    return found != numbers_.end() ? found->second : names_.size();
}

void RunningLeases::note(const std::string& queue, const Job& job)
{
    if (job.state != JobState::Leased)
        return noteSettled(queue, job.seq);
    const bool apart = job.suspicion == Suspicion::Apart;
    noted_.push_back(
        {{numberOf(queue), job.seq}, job.time, job.take, apart ? messaging::hashOf(job.note) : 0});
}

void RunningLeases::noteSettled(const std::string& queue, Seq seq)
{
    const LeaseClock::Running running{find(queue), seq};
    // Retention may remove millions between two batches, and none of them is leased.
    if (clock_.endOf(running) || suspects_.endOf(running) ||
        (!noted_.empty() && running.queue < names_.size()))
        noted_.push_back({running});
}

void RunningLeases::begin(Instant now)
{
    for (const Noted& noted : noted_) {
        if (noted.time)
            clock_.begin(noted.running, now + *noted.time + marginOf(*noted.time), noted.take);
        else
            clock_.end(noted.running);
        if (noted.suspectAt != 0)
            suspects_.begin(noted.running, now, noted.suspectAt);
        else
            suspects_.end(noted.running);
    }
    noted_.clear();
}

void RunningLeases::drop(const std::string& queue)
{
    const std::size_t number = find(queue);
    std::erase_if(noted_, [&](const Noted& noted) { return noted.running.queue == number; });
    clock_.endAll(number);
    suspects_.endAll(number);
}

Duration RunningLeases::left(const std::string& queue, const Job& job, Instant now) const
{
    const auto end = clock_.endOf({find(queue), job.seq});
    return end ? *end - now - marginOf(job.time) : job.time;
}

std::vector<Seq> RunningLeases::takenBy(const std::string& queue, std::uint64_t take) const
{
    return clock_.takenBy(find(queue), take);
}

std::vector<Seq> RunningLeases::suspectsOf(const std::string& queue, const std::string& worker) const
{
    return suspects_.takenBy(find(queue), messaging::hashOf(worker));
}

std::optional<std::pair<std::string, Seq>> RunningLeases::takeEnded(Instant now)
{
    const auto ended = clock_.takeEnded(now);
    if (!ended)
        return std::nullopt;
    return std::pair(names_[ended->queue], ended->seq);
}

} // namespace dsmsg::queues
