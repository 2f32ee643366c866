// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a job has ended that is no longer open. The rows of its queue say that, or the rows that a purge has
// replaced (PurgeTable.h). Besides records and marks they have a list of fates, by seq.
#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

namespace {

constexpr char fateList = 'p';
/// The job was purged alone, as dead jobs are.
constexpr std::string_view purgedFate = "p";
/// The job has run again since a purge, so the rows of that purge are out of date for it.
constexpr std::string_view rerunFate = "r";

JobEnd endAfter(const messaging::JobHistory& history, JobStatus status)
{
    JobEnd end{status};
    end.job.attempts = history.attempts.empty() ? 0 : history.attempts.back().number;
    return end;
}

} // namespace

bool JobLedger::takesOwnName(const QueueHead& queue) const
{
    return traitsOf(queue.name).origin == QueueTraits::Origin::FirstUse && takes(queue.name, queue.name);
}

Seq JobLedger::removedThrough(std::string_view queue) const
{
    return purges_.wasUsed() && find(queue) == nullptr ? purges_.position(queue) : Seq();
}

std::string JobLedger::fateOf(const QueueHead& queue, Seq seq) const
{
    if (!purges_.wasUsed() || queue.number == 0)
        return {};
    return std::string(rows_.find(rows_.key(queue.number, fateList, seq.value)).value_or(""));
}

void JobLedger::notePurged(const QueueHead& queue, Seq seq)
{
    purges_.noteUse();
    rows_.put(rows_.key(queue.number, fateList, seq.value), purgedFate);
}

void JobLedger::noteRerun(const QueueHead& queue, Seq seq)
{
    if (purges_.covering(queue.name, seq))
        rows_.put(rows_.key(queue.number, fateList, seq.value), rerunFate);
    else if (purges_.wasUsed())
        rows_.erase(rows_.key(queue.number, fateList, seq.value));
}

JobEnd JobLedger::endIn(const QueueHead& queue, Seq seq) const
{
    const auto record = job(queue, seq);
    if (record && record->state == JobState::Cancelled)
        return {messaging::settledStatusOf(record), *record};
    if ((queue.number != 0 && isOpen(queue, seq, {})) || fateOf(queue, seq) == purgedFate)
        return endAfter(histories_.find(queue.name, seq), JobStatus::Purged);
    JobEnd done;
    done.job.attempts = attemptsOfDone(queue, seq, histories_.find(queue.name, seq));
    return done;
}

JobEnd JobLedger::endOf(std::string_view queue, Seq seq) const
{
    const auto knows = [&](const QueueHead& rows) { return !fateOf(rows, seq).empty(); };
    const QueueHead* head = find(queue);
    auto purge = head != nullptr && knows(*head) ? std::nullopt : purges_.covering(queue, seq);
    if (!purge)
        return head != nullptr ? endIn(*head, seq) : JobEnd();
    for (auto later = histories_.wasReopened(queue, seq) ? purges_.next(*purge) : std::nullopt; later;
         later = purges_.next(*later)) {
        if (knows(later->former))
            purge = later;
    }
    if (purge->former.number != 0)
        return endIn(purge->former, seq);
    const messaging::JobHistory history = histories_.find(queue, seq);
    const bool isDone =
        !history.attempts.empty() && history.attempts.back().outcome == messaging::outcomes::done;
    return endAfter(history, isDone ? JobStatus::Done : JobStatus::Purged);
}

void JobLedger::eraseEnd(std::string_view queue, Seq seq)
{
    if (const QueueHead* head = find(queue); head != nullptr && head->number != 0)
        rows_.erase(rows_.key(head->number, fateList, seq.value));
    const auto purge = purges_.covering(queue, seq);
    if (!purge || purge->former.number == 0)
        return;
    const QueueHead& former = purge->former;
    const auto record = job(former, seq);
    listSettled(former, seq, messaging::settledStatusOf(record), options_.jobNameOf(seq), false);
    doneTimes_.erase(former.number, seq);
    rows_.erase(rows_.key(former.number, fateList, seq.value));
    if (record)
        eraseRecord(former, seq);
}

} // namespace dsmsg::queues
