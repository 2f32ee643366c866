// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobGroups.h"

#include <algorithm>

namespace dsmsg::sim {

/// A rate counts the leases since it was set. What is over by one stamp stays so if the time goes back.
void JobGroups::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    for (auto& [queue, uses] : uses_) {
        for (auto& [group, use] : uses) {
            const GroupRule before = model().at(queue, entry.index.previous()).ruleOf(group);
            const GroupRule rule = model().at(queue, entry.index).ruleOf(group);
            if (before.rate != rule.rate || before.ratePeriod != rule.ratePeriod)
                use.starts.clear();
            std::erase_if(use.starts, [&](UnixTime start) { return start + rule.ratePeriod < batch.stamp; });
            if (use.putOffUntil < batch.stamp)
                use.putOffUntil = {};
        }
    }
}

void JobGroups::onChange(const ClusterView&, const Step& step)
{
    const auto isPaused = [&](const auto& job) {
        return !job.second.record && step.before.ruleOf(job.second.message->group).paused;
    };
    counts_.pastPaused += !step.leases.empty() && std::ranges::any_of(step.before.open, isPaused) ? 1U : 0U;
    for (const messaging::Job* lease : step.leases) {
        if (const std::string& group = model().message(lease->seq).group; !group.empty())
            checkLease(step, *lease, group);
    }
    followPutOffs(step);
}

void JobGroups::checkLease(const Step& step, const messaging::Job& lease, const std::string& group)
{
    const auto exceeds = [&](const auto&... what) {
        fail("entry ", step.entry.index, " hands out seq ", lease.seq, " of ", step.change.queue,
             ", and its group '", group, "' ", what...);
    };
    const GroupRule rule = step.before.ruleOf(group);
    Use& use = uses_[step.change.queue][group];
    if (rule.paused)
        exceeds("is paused");
    if (lease.at < use.putOffUntil && !isFromWrongClock(use.putOffAt, lease.at))
        exceeds("is put off for another ", (use.putOffUntil - lease.at).count(), " us");
    const std::size_t running = step.after.leasedIn(group);
    if (rule.concurrency != 0 && running > rule.concurrency)
        exceeds("then has ", running, " leases; its concurrency is ", rule.concurrency);
    counts_.atConcurrency += rule.concurrency != 0 && running == rule.concurrency ? 1U : 0U;
    if (rule.rate == 0)
        return;
    std::erase_if(use.starts, [&](UnixTime start) {
        return start + rule.ratePeriod <= lease.at || isFromWrongClock(start, lease.at);
    });
    use.starts.push_back(lease.at);
    if (use.starts.size() > rule.rate)
        exceeds("then has had ", use.starts.size(), " in one period; its rate is ", rule.rate);
    counts_.atRate += use.starts.size() == rule.rate ? 1U : 0U;
}

/// Only an operator shortens a wait: the log then has the same beginning, and no length.
void JobGroups::followPutOffs(const Step& step)
{
    for (auto& [group, use] : uses_[step.change.queue]) {
        for (const messaging::Group& next : step.change.groups) {
            if (!isKeyOf(next.key, group) || next.putOffAt == UnixTime())
                continue;
            if (next.putOffAt == use.putOffAt && next.putOffFor == Duration::zero()) {
                use.putOffUntil = {};
            } else if (next.putOffAt == batchOf(step.entry).stamp) {
                const bool isVoid = isFromWrongClock(use.putOffAt, next.putOffAt);
                use.putOffUntil =
                    std::max(isVoid ? UnixTime() : use.putOffUntil, next.putOffAt + next.putOffFor);
                use.putOffAt = next.putOffAt;
            }
        }
    }
    for (const messaging::Job& job : step.change.jobs) {
        const ModelJob* before = step.before.find(job.seq);
        if (before == nullptr || !before->is(messaging::JobState::Leased) || job.note != putOffReason ||
            job.state != messaging::JobState::Waiting || before->message->group.empty())
            continue;
        if (uses_[step.change.queue][before->message->group].putOffUntil < job.at)
            fail("entry ", step.entry.index, " puts off seq ", job.seq, " of ", step.change.queue,
                 " for longer than its group");
    }
}

} // namespace dsmsg::sim
