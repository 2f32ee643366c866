// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobModel.h"

namespace dsmsg::sim {

using messaging::JobState;
using messaging::JobStatus;

namespace {

void addJob(ModelQueue& queue, Seq seq, const messaging::Message& message)
{
    ModelJob& job = queue.open[seq] = {seq, &message};
    job.due = job.firstDue();
    job.mayBeRemoved = message.ttl || !queue.exists;
}

void recordJob(ModelQueue& queue, const messaging::Job& next, messaging::JobTotals& totals)
{
    std::map<Seq, ModelJob>& jobs = queue.open;
    const auto found = jobs.find(next.seq);
    if (found == jobs.end())
        return;
    ModelJob& job = found->second;
    if (next.state == JobState::Cancelled) {
        jobs.erase(found);
        queue.cancelled.insert(next.seq);
        ++totals.dropped;
        return;
    }
    const bool failed = job.is(JobState::Leased) && next.attempts == job.record->attempts;
    totals.retried += failed && next.state == JobState::Waiting ? 1U : 0U;
    totals.dead += next.state == JobState::Dead && !job.is(JobState::Dead) ? 1U : 0U;
    if (next.state == JobState::Waiting && job.message != nullptr)
        job.due =
            next.time > Duration::zero() && isFromWrongClock(job.message->receiveTs, next.at - next.time)
                ? next.at
                : std::max(next.at, job.message->receiveTs);
    job.record = std::make_shared<const messaging::Job>(next);
}

void changeJobs(ModelQueue& queue, const messaging::JobChange& change)
{
    messaging::JobTotals totals = queue.totals;
    if (change.anew) {
        const std::size_t purged =
            std::erase_if(queue.open, [&](const auto& job) { return job.first <= change.through; });
        totals.dropped += change.sent > 0 ? purged : 0; // not if it was decided before an upgrade
        queue.cancelled.clear();
    }
    for (const Seq seq : change.settled)
        totals.done += queue.open.erase(seq);
    for (const Seq seq : change.dropped)
        totals.dropped += queue.open.erase(seq);
    for (const messaging::Job& job : change.jobs)
        recordJob(queue, job, totals);
    queue.totals = totals;
}

} // namespace

const ModelJob* ModelQueue::find(Seq seq) const
{
    const auto found = open.find(seq);
    return found != open.end() ? &found->second : nullptr;
}

std::vector<std::pair<const ModelJob*, JobStatus>> ModelQueue::statuses(UnixTime now) const
{
    std::set<std::string_view> held; // keys
    for (const auto& [seq, job] : open) {
        if (job.is(JobState::Leased))
            held.insert(job.message->key);
    }
    std::vector<std::pair<const ModelJob*, JobStatus>> all;
    for (const auto& [seq, job] : open) {
        const std::string& key = job.message->key;
        JobStatus status = !key.empty() && held.contains(key) ? JobStatus::Blocked : JobStatus::Ready;
        if (job.is(JobState::Leased))
            status = JobStatus::Leased;
        else if (job.is(JobState::Dead))
            status = JobStatus::Dead;
        else if (job.due > now && job.due != job.message->receiveTs)
            status = JobStatus::Delayed;
        all.emplace_back(&job, status);
        if (!key.empty() && (status != JobStatus::Dead || rule.deadHold))
            held.insert(key);
    }
    return all;
}

std::set<Seq> ModelQueue::ready(UnixTime now) const
{
    std::set<Seq> seqs;
    for (const auto& [job, status] : statuses(now)) {
        if (status == JobStatus::Ready)
            seqs.insert(job->seq);
    }
    return seqs;
}

const ModelQueue& JobModel::at(const std::string& queue, LogIndex index) const
{
    static const ModelQueue none;
    const auto history = queues_.find(queue);
    if (history == queues_.end())
        return none;
    const auto after = history->second.upper_bound(index);
    return after == history->second.begin() ? none : std::prev(after)->second;
}

ModelQueue& JobModel::edit(const std::string& queue, LogIndex index)
{
    const ModelQueue& before = at(queue, index);
    return queues_[queue].try_emplace(index, before).first->second;
}

ModelQueue& JobModel::create(const std::string& name, const raft::Entry& command)
{
    ModelQueue& queue = edit(name, command.index);
    queue.exists = true;
    return queue;
}

void JobModel::forget(const std::string& name, LogIndex index)
{
    ModelQueue& queue = edit(name, index) = {};
    for (Seq seq(1); seq <= lastSeq(); ++seq) {
        if (message(seq).recipient == name && !removed_.contains(seq))
            addJob(queue, seq, message(seq));
    }
}

void JobModel::remove(Seq seq, LogIndex index)
{
    removed_.insert(seq);
    ModelQueue& queue = edit(message(seq).recipient, index);
    const bool wasOpen = queue.open.erase(seq) > 0;
    queue.totals.dropped += wasOpen && queue.exists ? 1U : 0U;
    queue.cancelled.erase(seq);
}

void JobModel::apply(const raft::Entry& command, const std::vector<Seq>& seqs)
{
    const auto batch = messaging::readBatch(command.data);
    if (!batch)
        return; // another checker's concern
    for (std::size_t i = 0; i < seqs.size(); ++i) {
        if (seqs[i] <= lastSeq())
            continue;
        messages_.push_back(messaging::decodeMessage(batch->messages[i])->toMessage());
        addJob(edit(messages_.back().recipient, command.index), seqs[i], messages_.back());
    }
    for (const messaging::Order& order : batch->orders) {
        if (const auto* set = std::get_if<messaging::SetQueue>(&order)) {
            if (set->rule)
                create(set->queue, command).rule = *set->rule;
            else
                forget(set->queue, command.index);
        } else if (const auto* change = std::get_if<messaging::JobChange>(&order)) {
            changeJobs(create(change->queue, command), *change);
        } else if (const auto* plan = std::get_if<messaging::SetSchedule>(&order)) {
            if (plan->schedule)
                create(plan->queue, command).schedules[plan->name] = *plan->schedule;
            else
                edit(plan->queue, command.index).schedules.erase(plan->name);
        } else if (const auto* removal = std::get_if<messaging::Removal>(&order)) {
            for (const messaging::SeqRange& range : removal->ranges) {
                for (Seq seq = range.first; seq < range.end() && seq <= lastSeq(); ++seq)
                    remove(seq, command.index);
            }
        }
    }
}

} // namespace dsmsg::sim
