// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobCounts.h"

#include <algorithm>
#include <array>
#include <utility>

namespace dsmsg::sim {

using messaging::JobState;
using messaging::JobStatus;

namespace {

/// Whether nodes may differ on the job's age: a lease of an earlier version does not say when it became due.
bool hasUncertainAge(const ModelJob& job)
{
    return job.hasVagueDue ||
           (job.is(JobState::Leased) && job.record->due == UnixTime() && job.due != job.firstDue());
}

/// The summary that the model expects. The oldest age is copied from `reported` if the log leaves it open.
queues::QueueSummary summaryOf(const ModelQueue& queue, UnixTime now, const queues::QueueSummary& reported)
{
    queues::QueueSummary summary;
    summary.totals = queue.totals;
    const std::array counts{&summary.ready, &summary.delayed, &summary.blocked, &summary.leased,
                            &summary.dead};
    bool uncertain = false;
    for (const auto& [job, status] : queue.statuses(now)) {
        ++*counts[static_cast<std::size_t>(status)];
        uncertain = uncertain || hasUncertainAge(*job);
        summary.awaiting += job->awaits() ? 1U : 0U;
        summary.held += job->awaits() && job->wait.isHeld ? 1U : 0U;
        if (status != JobStatus::Delayed && status != JobStatus::Dead && !job->awaits())
            summary.oldestAge = std::max(summary.oldestAge.value_or(Duration::zero()), now - job->due);
    }
    if (uncertain)
        summary.oldestAge = reported.oldestAge;
    return summary;
}

std::string numbersOf(const queues::JobTotals& totals)
{
    return text("totals ", totals.done, " done, ", totals.retried, " retried, ", totals.dead, " dead, ",
                totals.dropped, " dropped, ", totals.expired, " expired, ", totals.failed, " failed");
}

std::string numbersOf(const queues::QueueSummary& summary)
{
    return text(summary.ready, " ready, ", summary.delayed, " delayed, ", summary.blocked, " blocked, ",
                summary.leased, " leased, ", summary.dead, " dead, ", summary.awaiting, " awaiting, ",
                summary.held, " held, oldest age ",
                summary.oldestAge ? text(summary.oldestAge->count()) : "none", ", ",
                numbersOf(summary.totals));
}

/// `mayBeStopping`: by its flow, which its record does not say.
bool fitsReport(const ModelQueue& queue, const queues::JobReport& report, bool mayBeStopping)
{
    const ModelJob* job = queue.find(report.message->seq);
    if (const Seq seq = report.message->seq; job == nullptr)
        return report.status == (queue.purged.contains(seq)       ? JobStatus::Purged
                                 : !queue.cancelled.contains(seq) ? JobStatus::Done
                                 : queue.failed.contains(seq)     ? JobStatus::Failed
                                                                  : JobStatus::Cancelled);
    messaging::Job record = job->record ? *job->record : messaging::Job();
    record.suspicion = report.job.suspicion; // clients do not see these, so a forwarded report lacks them
    record.due = report.job.due;
    record.ahead = report.job.ahead;
    record.once = report.job.once;
    record.regardless = report.job.regardless;
    record.stopping = record.stopping || (mayBeStopping && report.job.stopping);
    return report.status < JobStatus::Cancelled && report.job == record &&
           report.awaited.open == job->wait.open &&
           report.awaited.whyHeld.empty() != (job->awaits() && job->wait.isHeld) &&
           (report.status == JobStatus::Leased) == job->is(JobState::Leased) &&
           (report.status == JobStatus::Dead) == job->is(JobState::Dead) &&
           (job->is(JobState::Dead) || hasUncertainAge(*job) || report.due == job->due);
}

bool fitsName(const ModelQueue& queue, UnixTime now, const queues::NameSummary& shown)
{
    decltype(shown.open) open{};
    for (const auto& [job, status] : queue.statuses(now))
        open[static_cast<std::size_t>(status)] += job->name() == shown.name ? 1U : 0U;
    const queues::JobTotals totals = shown.tally ? shown.tally->totals : queues::JobTotals();
    const auto ends = queue.ends.find(shown.name);
    return open == shown.open &&
           std::pair(totals.done, totals.failed) ==
               (ends != queue.ends.end() ? ends->second : std::pair<std::uint64_t, std::uint64_t>());
}

} // namespace

void JobCounts::onQueueReport(const ClusterView&, const NodeView& node, const queues::QueueReport& report)
{
    for (const queues::QueueSummary& summary : report.queues) {
        if (!summary.counted)
            continue;
        const ModelQueue& queue = model().at(summary.queue, report.applied);
        const std::string expected = numbersOf(summaryOf(queue, report.at, summary));
        if (numbersOf(summary) != expected || summary.rule != queue.rule)
            fail(nameOfSlot(node.slot), " says of ", summary.queue, " after entry ", report.applied, ": ",
                 numbersOf(summary), "; the model has ", expected,
                 summary.rule != queue.rule ? " and another rule" : "");
        for (const queues::NameSummary& name : summary.names) {
            if (!fitsName(queue, report.at, name))
                fail(nameOfSlot(node.slot), " has other counts of the name ", name.name, " in ",
                     summary.queue, " after entry ", report.applied);
        }
        for (const queues::BusyKey& key : summary.keys) {
            const auto blocked = std::ranges::count_if(queue.statuses(report.at), [&](const auto& job) {
                return job.second == JobStatus::Blocked && !job.first->awaits() &&
                       job.first->message->key == key.key;
            });
            if (std::cmp_not_equal(blocked, key.waiting))
                fail(nameOfSlot(node.slot), " says that ", key.waiting, " jobs of ", summary.queue,
                     " wait behind '", key.key, "' after entry ", report.applied, "; the model has ",
                     blocked);
        }
    }
}

void JobCounts::onJobReport(const ClusterView&, const queues::JobReport& report)
{
    const std::string& name = report.message->message.recipient;
    const JobModel::History& history = model().all().at(name);
    for (auto state = history.rbegin(); state != history.rend() && state->first >= report.message->index;
         ++state) {
        messaging::JobHistory expected = model().history(report.message->seq, state->first);
        if (report.status != JobStatus::Done)
            expected.result.clear();
        if (fitsReport(state->second, report, model().flows().wasEverStopped(report.message->seq)) &&
            report.history == expected)
            return;
    }
    fail("seq ", report.message->seq, " of ", name, " is shown with the status ",
         static_cast<int>(report.status), " after ", report.job.attempts, " attempts, and it never was so");
}

void JobCounts::onLedger(const ClusterView&, const NodeView& node, const LedgerView& ledger)
{
    const LogIndex index = node.state.applied.index;
    std::size_t existing = 0;
    for (const auto& [name, history] : model().all())
        existing += model().at(name, index).exists ? 1U : 0U;
    if (existing != ledger.queues.size())
        fail(nameOfSlot(node.slot), " has ", ledger.queues.size(), " queues after entry ", index, ", not ",
             existing);
    for (const auto& [name, queue] : ledger.queues) {
        const ModelQueue& expected = model().at(name, index);
        if (queue.rule != expected.rule || queue.totals != expected.totals ||
            queue.schedules != expected.schedules)
            fail(nameOfSlot(node.slot), " has another rule, other schedules or other totals of ", name,
                 " after entry ", index, ": ", numbersOf(queue.totals), "; the model has ",
                 numbersOf(expected.totals));
        compareJobs(node, name, queue);
    }
}

/// Compares the jobs in a node's ledger with the model. Any node may lead next, and then relies on them.
void JobCounts::compareJobs(const NodeView& node, const std::string& name, const LedgerView::Queue& queue)
{
    const LogIndex index = node.state.applied.index;
    const ModelQueue& expected = model().at(name, index);
    for (const auto& [seq, kept] : queue.jobs) {
        const ModelJob* job = expected.find(seq);
        if (kept.open != (job != nullptr))
            fail("after entry ", index, " the ledger of ", nameOfSlot(node.slot), " says that seq ", seq,
                 " of ", name, kept.open ? " is open, and it is settled" : " is settled, and it is open");
        else if (job != nullptr && kept.record != (job->record ? std::optional(*job->record) : std::nullopt))
            fail("after entry ", index, " the ledger of ", nameOfSlot(node.slot),
                 " has another record of seq ", seq, " of ", name);
        else if (kept.history != model().history(seq, index))
            fail("after entry ", index, " the ledger of ", nameOfSlot(node.slot),
                 " has another history, progress or result of seq ", seq, " of ", name);
    }
}

} // namespace dsmsg::sim
