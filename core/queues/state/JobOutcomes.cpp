// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the ledger notes when an attempt or a job ends: totals, tallies, and the lists of settled jobs. A key
// of such a list is the status, the name and the seq. Failed jobs are listed under the empty name, too.
#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

namespace {

constexpr char settledList = 'e';

/// `job`: the next record; null: the job is done.
void countTransition(JobTotals& totals, const std::optional<Job>& before, const Job* job)
{
    if (job == nullptr) {
        ++totals.done;
        return;
    }
    // A job that is given back has its attempt taken off.
    if (job->resent || (job->state == JobState::Waiting && before && before->state == JobState::Leased &&
                        before->attempts == job->attempts))
        ++totals.retried;
    if (job->state == JobState::Dead && (!before || before->state != JobState::Dead))
        ++totals.dead;
    if (job->state == JobState::Cancelled)
        ++(job->failed ? totals.failed : totals.dropped);
}

} // namespace

std::string JobLedger::listOfSettled(const QueueHead& queue, JobStatus status, std::string_view name) const
{
    return withName(rows_.key(queue.number, settledList) + static_cast<char>(status), shortName(name));
}

void JobLedger::listSettled(const QueueHead& queue, Seq seq, JobStatus status, const std::string& name,
                            bool lists)
{
    const auto change = [&](std::string_view under) {
        const std::string key = withSeq(listOfSettled(queue, status, under), seq);
        lists ? rows_.put(key, {}) : rows_.erase(key);
    };
    if (!name.empty())
        change(name);
    if (status == JobStatus::Failed)
        change({});
}

void JobLedger::noteTimes(const QueueHead& queue, const Job& lease, UnixTime began, UnixTime ended)
{
    if (!rules_.talliesJobs || lease.state != JobState::Leased)
        return;
    const std::string name = options_.jobNameOf(lease.seq);
    for (Tally* tally :
         {&tallies_.change(queue.name), name.empty() ? nullptr : tallies_.change(queue.name, name, ended)}) {
        if (tally == nullptr)
            continue;
        tally->waiting.add(began - (lease.due != UnixTime() ? lease.due : lease.at));
        tally->running.add(ended - began);
    }
}

void JobLedger::noteTransition(QueueHead& queue, Seq seq, const std::optional<Job>& before, const Job* job,
                               UnixTime stamp)
{
    countTransition(queue.totals, before, job);
    if (!rules_.talliesJobs || (job != nullptr && job->state == JobState::Leased))
        return;
    const std::string name = options_.jobNameOf(seq);
    const bool hasFailed = job != nullptr && job->failed;
    if (name.empty() && !hasFailed && queue.totals.failed == 0)
        return;
    if (job == nullptr || job->state == JobState::Cancelled)
        listSettled(queue, seq, job == nullptr ? JobStatus::Done : messaging::settledStatusOf(*job), name,
                    true);
    Tally* named = name.empty() ? nullptr : tallies_.change(queue.name, name, stamp);
    if (named != nullptr)
        countTransition(named->totals, before, job);
    if (job != nullptr && !hasFailed)
        return;
    std::uint64_t& streak = (named != nullptr ? *named : tallies_.change(queue.name)).streak;
    streak = hasFailed ? streak + 1 : 0;
    const std::string_view streakName = named != nullptr ? name : std::string_view();
    if (streak >= FailureStreak::jobsMin)
        queue.failing = {std::string(streakName), streak, stamp};
    else if (queue.failing.name == streakName)
        queue.failing = {};
}

} // namespace dsmsg::queues
