// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobLimits.h"

#include <algorithm>

namespace dsmsg::sim {

void JobLimits::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    returning_.clear();
    for (const messaging::Order& order : batch.orders) {
        if (const auto* step = std::get_if<messaging::OutputStep>(&order))
            returning_.insert(step->job);
        // A rate counts the leases since it was set.
        const auto* set = std::get_if<messaging::SetQueue>(&order);
        if (set == nullptr || !set->rule)
            continue;
        const messaging::QueueRule& before = model().at(set->queue, entry.index.previous()).rule;
        if (before.rate != set->rule->rate || before.ratePeriod != set->rule->ratePeriod)
            starts_.erase(set->queue);
    }
}

void JobLimits::onChange(const ClusterView&, const Step& step)
{
    const messaging::QueueRule& rule = step.before.rule;
    checkTimes(step);
    if (step.leases.empty())
        return;
    if (rule.paused)
        fail(step.change.queue, " is paused, and entry ", step.entry.index, " hands out a job");
    const auto running = std::ranges::count_if(
        step.after.open, [](const auto& job) { return job.second.is(messaging::JobState::Leased); });
    if (rule.concurrency != 0 && running > rule.concurrency)
        fail(step.change.queue, " has ", running, " jobs at work after entry ", step.entry.index,
             ", its concurrency is ", rule.concurrency);
    if (rule.rate != 0)
        checkRate(step);
}

void JobLimits::checkRate(const Step& step)
{
    const messaging::QueueRule& rule = step.before.rule;
    std::vector<UnixTime>& starts = starts_[step.change.queue];
    for (const messaging::Job* lease : step.leases) {
        std::erase_if(starts, [&](UnixTime start) {
            return start + rule.ratePeriod <= lease->at || isFromWrongClock(start, lease->at);
        });
        starts.push_back(lease->at);
    }
    if (starts.size() > rule.rate)
        fail(step.change.queue, " has handed out ", starts.size(), " jobs in one period by entry ",
             step.entry.index, ", its rate is ", rule.rate);
}

void JobLimits::checkTimes(const Step& step)
{
    for (const messaging::Job& job : step.change.jobs) {
        const ModelJob* before = step.before.find(job.seq);
        if (job.state != messaging::JobState::Leased || before == nullptr || job.stopping ||
            returning_.contains(job.seq))
            continue;
        const Duration most = before->setting(&messaging::JobOptions::maxTime, step.before.rule.maxTime);
        // A job that keeps others from running has its lease for as long as its handler runs.
        const std::string& group = before->message->group;
        const bool holdsPlace = !before->message->key.empty() || step.before.rule.concurrency != 0 ||
                                (!group.empty() && step.before.ruleOf(group).concurrency != 0);
        if (most == Duration::zero() || holdsPlace || !batchOf(step.entry).exact.contains(step.change.queue))
            continue;
        const bool extends = before->is(messaging::JobState::Leased);
        const Duration used = extends ? batchOf(step.entry).stamp - before->record->at : Duration::zero();
        const Duration left = most - used;
        // An extension never takes away time that the worker has already.
        if (left <= Duration::zero() || job.time > (extends ? std::max(left, before->record->time) : left))
            fail("entry ", step.entry.index, " leases seq ", job.seq, " of ", step.change.queue, " for ",
                 job.time.count(), " us, and ", left.count(), " us of its max_time are left");
    }
}

} // namespace dsmsg::sim
