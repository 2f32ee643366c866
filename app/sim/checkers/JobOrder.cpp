// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobOrder.h"

#include <algorithm>

namespace dsmsg::sim {

using messaging::Suspicion;

void JobOrder::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    for (const messaging::Order& order : batch.orders) {
        const auto* change = std::get_if<messaging::JobChange>(&order);
        if (change == nullptr)
            continue;
        for (const messaging::Job& job : change->jobs) {
            const ModelJob* before = model().at(change->queue, entry.index.previous()).find(job.seq);
            if (job.state != messaging::JobState::Leased || (before != nullptr && before->is(job.state)))
                continue;
            std::vector<Start>& starts = starts_[{change->queue, model().message(job.seq).group}];
            starts.push_back({entry.index, starts.empty() ? job.at : std::max(job.at, starts.back().at)});
        }
    }
}

void JobOrder::onChange(const ClusterView&, const Step& step)
{
    checkSuspects(step);
    const BatchView& batch = batchOf(step.entry);
    if (const std::pair opening(batch.term, batch.closings); std::exchange(opening_, opening) != opening)
        debts_.clear();
    if (step.change.anew || step.hadVoidLease)
        debts_.erase(step.change.queue);
    if (step.leases.empty() || step.hadVoidLease)
        return;
    std::map<Seq, const ModelJob*> others = choiceOf(step);
    for (const messaging::Job* lease : step.leases) {
        others.erase(lease->seq);
        if (const ModelJob* job = step.before.find(lease->seq))
            checkLease(step, *job, others);
    }
}

std::map<Seq, const ModelJob*> JobOrder::choiceOf(const Step& step)
{
    std::map<Seq, const ModelJob*> choice;
    const BatchView& batch = batchOf(step.entry);
    if (!batch.exact.contains(step.change.queue))
        return choice;
    const ModelQueue& seen = model().at(step.change.queue, batch.applied);
    std::map<std::string, bool> isLimited;
    for (const Seq seq : seen.ready(batch.stamp)) {
        const ModelJob& job = *seen.find(seq);
        const std::string& group = job.message->group;
        if (!isLimited.contains(group))
            isLimited[group] = mayBeAtLimit(step, group);
        const ModelJob* before = step.before.find(seq);
        const ModelJob* after = step.after.find(seq);
        const bool untouched = before != nullptr && before->record == job.record && after != nullptr &&
                               (after->record == job.record || after->is(messaging::JobState::Leased));
        if (untouched && !isLimited[group] && !job.mayBeRemoved && job.suspicion() == Suspicion::None)
            choice[seq] = &job;
    }
    return choice;
}

bool JobOrder::mayBeAtLimit(const Step& step, const std::string& group)
{
    constexpr std::chrono::milliseconds grainMax(100); // the leader counts close starts as one, at the last
    const BatchView& batch = batchOf(step.entry);
    const ModelQueue& seen = model().at(step.change.queue, batch.applied);
    const GroupRule rule = seen.ruleOf(group);
    std::size_t leased = seen.leasedIn(group);
    std::size_t started = 0;
    for (const Start& start : starts_[{step.change.queue, group}]) {
        leased += start.index > batch.applied ? 1U : 0U;
        started += start.at + rule.ratePeriod + grainMax > batch.stamp ? 1U : 0U;
    }
    const auto isPutOff = [&](const ModelQueue& queue) {
        const messaging::Group& known = queue.groups.find(group);
        return known.putOffAt + known.putOffFor > batch.stamp;
    };
    return rule.paused || isPutOff(seen) || isPutOff(step.after) ||
           (rule.concurrency != 0 && leased >= rule.concurrency) || (rule.rate != 0 && started >= rule.rate);
}

void JobOrder::checkLease(const Step& step, const ModelJob& job, const std::map<Seq, const ModelJob*>& others)
{
    const auto passesOver = [&](const auto&... what) {
        fail("entry ", step.entry.index, " hands out seq ", job.seq, " of ", step.change.queue, " before ",
             what...);
    };
    const std::string& group = job.message->group;
    const bool isSuspect = job.suspicion() != Suspicion::None;
    std::map<std::string, Seq> firsts;
    for (const auto& [seq, other] : others) {
        if (other->priority() > job.priority())
            passesOver("seq ", seq, ", which has a higher priority");
        if (other->priority() != job.priority() || isSuspect)
            continue;
        if (other->message->group != group)
            firsts.try_emplace(other->message->group, seq);
        else if (seq < job.seq)
            passesOver("seq ", seq, " of the same group");
    }
    if (isSuspect)
        return;
    std::set<Seq> passed;
    for (const auto& [other, seq] : firsts)
        passed.insert(seq);
    Debts& debts = debts_[step.change.queue][job.priority()];
    for (auto& [served, owed] : debts)
        std::erase_if(owed, [&](const auto& debt) { return !passed.contains(debt.first); });
    for (const Seq seq : passed) {
        if (++debts[group][seq] > 2)
            passesOver("seq ", seq, ", which has waited through two turns of the group '", group, "'");
    }
}

void JobOrder::checkSuspects(const Step& step)
{
    const std::string& queue = step.change.queue;
    for (const messaging::Job& job : step.change.jobs) {
        const ModelJob* before = step.before.find(job.seq);
        const bool lost = before != nullptr && before->is(messaging::JobState::Leased) &&
                          job.state == messaging::JobState::Waiting &&
                          job.note.starts_with("its lease ended");
        if (lost && job.suspicion < (job.attempts > 1 ? Suspicion::Apart : Suspicion::Alone))
            fail("the lease of seq ", job.seq, " of ", queue, " ends in entry ", step.entry.index,
                 ", and the job is not kept away from others");
    }
    for (const messaging::Job* lease : step.leases) {
        const ModelJob* job = step.before.find(lease->seq);
        if (job == nullptr || job->suspicion() == Suspicion::None)
            continue;
        const auto sharesTake = [&](const messaging::Job* other) { return other->take == lease->take; };
        if (lease->take != 0 && std::ranges::count_if(step.leases, sharesTake) > 1)
            fail("the suspect seq ", job->seq, " of ", queue, " has company in entry ", step.entry.index);
        const auto sharesWorker = [&](const auto& other) {
            return other.first != job->seq && other.second.is(messaging::JobState::Leased) &&
                   other.second.suspicion() == Suspicion::Apart && other.second.record->note == lease->note;
        };
        if (job->suspicion() == Suspicion::Apart && std::ranges::any_of(step.after.open, sharesWorker))
            fail(lease->note, " has a second suspect of ", queue, " after entry ", step.entry.index);
    }
}

} // namespace dsmsg::sim
