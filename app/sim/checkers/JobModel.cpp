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

std::array<std::string, 3> uniqueNameOf(const messaging::Message& message)
{
    return {message.recipient, message.idSpace, message.job ? message.job->unique : ""};
}

bool holdsName(const ModelJob* job)
{
    return job != nullptr && !job->is(JobState::Dead) && !job->isStopping();
}

/// The value of a history after that entry.
template <class Key, class Value>
const Value& valueAt(const std::map<Key, std::map<LogIndex, Value>>& all, const Key& key, LogIndex index)
{
    static const Value none;
    const auto history = all.find(key);
    if (history == all.end())
        return none;
    const auto after = history->second.upper_bound(index);
    return after == history->second.begin() ? none : std::prev(after)->second;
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
        totals.expired += next.expired ? 1U : 0U;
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
        std::erase_if(queue.cancelled, [&](Seq seq) { return seq <= change.through; });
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
    return valueAt(queues_, queue, index);
}

const messaging::JobStory& JobModel::story(Seq seq, LogIndex index) const
{
    return valueAt(stories_, seq, index);
}

messaging::JobStory& JobModel::editStory(Seq seq, LogIndex index)
{
    const messaging::JobStory& before = story(seq, index);
    return stories_[seq].try_emplace(index, before).first->second;
}

LogIndex JobModel::replacedAt(Seq seq) const
{
    const auto found = replacedAt_.find(seq);
    return found != replacedAt_.end() ? found->second : LogIndex();
}

ModelQueue& JobModel::edit(const std::string& queue, LogIndex index)
{
    const ModelQueue& before = at(queue, index);
    return queues_[queue].try_emplace(index, before).first->second;
}

ModelQueue& JobModel::create(const std::string& name, LogIndex index)
{
    ModelQueue& queue = edit(name, index);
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

void JobModel::remove(Seq seq, LogIndex index, bool countsExpiry)
{
    removed_.insert(seq);
    ModelQueue& queue = edit(message(seq).recipient, index);
    const bool wasOpen = queue.open.erase(seq) > 0;
    queue.totals.dropped += wasOpen && queue.exists ? 1U : 0U;
    queue.totals.expired += wasOpen && queue.exists && countsExpiry ? 1U : 0U;
    queue.cancelled.erase(seq);
    if (stories_.contains(seq))
        editStory(seq, index) = {};
}

const ModelJob* JobModel::namesake(const messaging::Message& message, LogIndex index) const
{
    const auto last = names_.find(uniqueNameOf(message));
    return last != names_.end() ? at(message.recipient, index).find(last->second) : nullptr;
}

Seq JobModel::holderOfName(const messaging::Message& message, LogIndex index) const
{
    const ModelJob* job = namesake(message, index);
    return holdsName(job) && !message.job->replace ? job->seq : Seq();
}

void JobModel::add(messaging::Message message, LogIndex index)
{
    const messaging::Message& added = messages_.emplace_back(std::move(message));
    if (const ModelJob* job = namesake(added, index);
        job != nullptr && added.job->replace && job->is(JobState::Waiting)) {
        const messaging::Job cancelled{.seq = job->seq, .state = JobState::Cancelled, .note = {}};
        replacedAt_[cancelled.seq] = index;
        ModelQueue& queue = create(added.recipient, index);
        recordJob(queue, cancelled, queue.totals);
    }
    if (added.job && !added.job->unique.empty())
        names_[uniqueNameOf(added)] = lastSeq();
    addJob(edit(added.recipient, index), lastSeq(), added);
}

void JobModel::tell(const messaging::JobNote& note, LogIndex index)
{
    messaging::JobStory& story = editStory(note.seq, index);
    if (!note.progress.empty())
        story.progress = note.progress;
    if (!note.attempt)
        return;
    story.result = note.result;
    story.history.push_back(*note.attempt);
    if (story.history.size() > messaging::historyMax)
        story.history.erase(story.history.begin() + 1);
}

void JobModel::change(const messaging::JobChange& change, LogIndex index)
{
    ModelQueue& queue = create(change.queue, index);
    for (const messaging::Reopening& reopening : change.reopened) {
        const Seq seq = reopening.seq;
        if (removed_.contains(seq) || queue.open.contains(seq))
            continue;
        if (message(seq).job && !message(seq).job->unique.empty() &&
            !holdsName(namesake(message(seq), index)))
            names_[uniqueNameOf(message(seq))] = seq;
        addJob(queue, seq, message(seq));
        queue.open[seq].isRerun = true;
        queue.cancelled.erase(seq);
        editStory(seq, index).progress.clear();
    }
    for (const messaging::JobNote& note : change.notes) {
        if (queue.open.contains(note.seq))
            tell(note, index);
    }
    changeJobs(queue, change);
}

void JobModel::applyOrders(const messaging::Batch& batch, LogIndex index)
{
    for (const messaging::Order& order : batch.orders) {
        if (const auto* set = std::get_if<messaging::SetQueue>(&order)) {
            if (set->rule)
                create(set->queue, index).rule = *set->rule;
            else
                forget(set->queue, index);
        } else if (const auto* jobs = std::get_if<messaging::JobChange>(&order)) {
            change(*jobs, index);
        } else if (const auto* plan = std::get_if<messaging::SetSchedule>(&order)) {
            if (plan->schedule)
                create(plan->queue, index).schedules[plan->name] = *plan->schedule;
            else
                edit(plan->queue, index).schedules.erase(plan->name);
        } else if (const auto* removal = std::get_if<messaging::Removal>(&order)) {
            for (const messaging::SeqRange& range : removal->ranges) {
                for (Seq seq = range.first; seq < range.end() && seq <= lastSeq(); ++seq)
                    remove(seq, index, batch.rules.tellsStories);
            }
        }
    }
}

} // namespace dsmsg::sim
