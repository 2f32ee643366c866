// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobModel.h"

namespace dsmsg::sim {

using messaging::JobState;
using messaging::JobStatus;

namespace {

std::array<std::string, 3> uniqueNameOf(const messaging::Message& message)
{
    return {message.recipient, message.idSpace, message.job ? message.job->unique : ""};
}

bool isNamed(const messaging::Message& message)
{
    return message.job && !message.job->unique.empty();
}

/// The value that `key` had after the entry `index`; the default value if it had none yet.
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

void recordJob(ModelQueue& queue, const messaging::Job& next, queues::JobTotals& totals)
{
    std::map<Seq, ModelJob>& jobs = queue.open;
    const auto found = jobs.find(next.seq);
    if (found == jobs.end())
        return;
    ModelJob& job = found->second;
    if (next.state == JobState::Cancelled) {
        queue.failed.erase(next.seq);
        queue.replaced.erase(next.seq);
        if (next.resent || next.successor())
            queue.replaced.insert(next.seq);
        if (next.failed) {
            queue.failed.insert(next.seq);
            ++queue.ends[job.name()].second;
        }
        jobs.erase(found);
        queue.cancelled.insert(next.seq);
        ++(next.failed ? totals.failed : totals.dropped);
        totals.retried += next.resent ? 1U : 0U;
        totals.expired += next.expired ? 1U : 0U;
        return;
    }
    const bool failed = job.is(JobState::Leased) && next.attempts == job.record->attempts;
    totals.retried += failed && next.state == JobState::Waiting ? 1U : 0U;
    totals.dead += next.state == JobState::Dead && !job.is(JobState::Dead) ? 1U : 0U;
    if (next.state == JobState::Waiting && job.message != nullptr)
        job.due = next.time > Duration::zero() && isFromWrongClock(job.received, next.at - next.time)
                      ? next.at
                      : std::max(next.at, job.received);
    job.record = std::make_shared<const messaging::Job>(next);
}

void notePurges(ModelQueue& queue, const messaging::JobChange& change)
{
    for (const auto& [seq, job] : queue.open) {
        if ((change.anew && seq <= change.through) || std::ranges::count(change.dropped, seq) > 0)
            queue.purged.insert(seq);
    }
    if (change.anew)
        queue.position = change.through;
}

void changeJobs(ModelQueue& queue, const messaging::JobChange& change)
{
    queues::JobTotals totals = queue.totals;
    if (change.anew) {
        const std::size_t purged =
            std::erase_if(queue.open, [&](const auto& job) { return job.first <= change.through; });
        totals.dropped += change.sent > 0 ? purged : 0; // a purge from before an upgrade counts none
    }
    if (change.anew && change.through > queue.position) {
        std::erase_if(queue.cancelled, [&](Seq seq) { return seq <= change.through; });
        queue.purgedThrough = change.through;
    }
    for (const messaging::Group& group : change.groups)
        queue.groups.set(group);
    for (const Seq seq : change.settled) {
        if (const ModelJob* job = queue.find(seq))
            ++queue.ends[job->name()].first;
        totals.done += queue.open.erase(seq);
    }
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

std::size_t ModelQueue::leasedIn(const std::string& group) const
{
    return static_cast<std::size_t>(std::ranges::count_if(open, [&](const auto& job) {
        return job.second.is(JobState::Leased) && job.second.message->group == group;
    }));
}

std::vector<std::pair<const ModelJob*, JobStatus>> ModelQueue::statuses(UnixTime now) const
{
    std::set<std::string_view> held; // the keys whose waiting jobs are blocked
    for (const auto& [seq, job] : open) {
        if (job.is(JobState::Leased))
            held.insert(job.message->key);
    }
    std::vector<std::pair<const ModelJob*, JobStatus>> all;
    for (const auto& [seq, job] : open) {
        const std::string& key = job.message->key;
        JobStatus status =
            job.awaits() || (!key.empty() && held.contains(key)) ? JobStatus::Blocked : JobStatus::Ready;
        if (job.is(JobState::Leased))
            status = JobStatus::Leased;
        else if (job.is(JobState::Dead))
            status = JobStatus::Dead;
        else if (job.due > now && job.due != job.received && !job.awaits())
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

const messaging::JobHistory& JobModel::history(Seq seq, LogIndex index) const
{
    return valueAt(histories_, seq, index);
}

messaging::JobHistory& JobModel::editHistory(Seq seq, LogIndex index)
{
    const messaging::JobHistory& before = history(seq, index);
    return histories_[seq].try_emplace(index, before).first->second;
}

LogIndex JobModel::cancelledAt(Seq seq) const
{
    const auto found = cancelledAt_.find(seq);
    return found != cancelledAt_.end() ? found->second : LogIndex();
}

LogIndex JobModel::removedAt(Seq seq) const
{
    const auto found = removed_.find(seq);
    return found != removed_.end() ? found->second : LogIndex();
}

void JobModel::addJob(ModelQueue& queue, Seq seq) const
{
    ModelJob& job = queue.open[seq] = {seq, &message(seq)};
    job.wait = graph_.waitOf(seq);
    job.received = std::max(job.message->receiveTs, job.wait.freed);
    job.due = std::max(job.firstDue(), job.received);
    job.mayBeRemoved = job.message->ttl || !queue.exists;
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
    ModelQueue& queue = edit(name, index);
    const ModelQueue former = std::exchange(queue, {});
    queue.groups = former.groups;
    if (former.position) {
        queue.position = former.position;
        queue.purgedThrough = former.purgedThrough;
        queue.purged = former.purged;
        queue.failed = former.failed;
        queue.replaced = former.replaced;
        queue.cancelled = {former.cancelled.begin(), former.cancelled.upper_bound(former.position)};
    }
    queue.groups.dropExceptions();
    purgePredecessors(name, lastSeq(), index);
    purgeMembers(name, lastSeq(), index);
    for (Seq seq = queue.position.next(); seq <= lastSeq(); ++seq) {
        if (message(seq).recipient == name && !removed_.contains(seq))
            addJob(queue, seq);
    }
}

void JobModel::dropPosition(const std::string& name, LogIndex index)
{
    ModelQueue& queue = edit(name, index);
    if (queue.exists)
        return;
    for (Seq seq(1); seq <= queue.position; ++seq) {
        if (message(seq).recipient == name && !removed_.contains(seq))
            addJob(queue, seq);
    }
    queue.position = queue.purgedThrough = {};
    queue.purged.clear();
    queue.cancelled.clear();
}

void JobModel::remove(Seq seq, LogIndex index)
{
    if (removed_.try_emplace(seq, index).second)
        flows_.remove(seq, index);
    graph_.remove(seq, index);
    ModelQueue& queue = edit(message(seq).recipient, index);
    const bool wasOpen = queue.open.erase(seq) > 0;
    queue.totals.dropped += wasOpen && queue.exists ? 1U : 0U;
    queue.totals.expired += wasOpen && queue.exists ? 1U : 0U;
    queue.cancelled.erase(seq);
    if (histories_.contains(seq))
        editHistory(seq, index) = {};
}

std::vector<ModelJob> JobModel::namesakes(const messaging::Message& message, LogIndex index)
{
    std::vector<ModelJob> jobs;
    std::erase_if(names_[uniqueNameOf(message)], [&](Seq seq) {
        const ModelJob* job = at(message.recipient, index).find(seq);
        if (job == nullptr || job->is(JobState::Dead))
            return !flowThatKeepsName(seq, index);
        jobs.push_back(*job);
        return false;
    });
    return jobs;
}

Seq JobModel::holderOfName(const messaging::Message& message, std::size_t position,
                           const messaging::Batch& batch, LogIndex index)
{
    std::set<Seq> settled;
    Seq joined;
    for (const messaging::Order& order : batch.orders) {
        if (const auto* jobs = std::get_if<messaging::JobChange>(&order))
            settled.insert(jobs->settled.begin(), jobs->settled.end());
        if (const auto* flow = std::get_if<messaging::FlowChange>(&order);
            flow != nullptr && flow->has(position))
            joined = flowNamedBy(flow->job, index);
    }
    std::set<Seq> holders;
    for (const ModelJob& job : namesakes(message, index)) {
        const UnixTime next = std::max(batch.stamp, job.record ? job.record->at : batch.stamp);
        const bool willRun = job.is(JobState::Leased)
                                 ? !job.isStopping() && !settled.contains(job.seq)
                                 : !job.message->ttl || next - job.message->receiveTs < *job.message->ttl;
        if (willRun)
            holders.insert(job.seq);
    }
    for (const Seq seq : names_[uniqueNameOf(message)]) {
        if (const Seq flow = flowThatKeepsName(seq, index); flow && flow != joined)
            holders.insert(seq);
    }
    return holders.empty() || message.job->replace ? Seq() : *holders.begin();
}

void JobModel::listName(Seq seq)
{
    if (isNamed(message(seq)))
        names_[uniqueNameOf(message(seq))].insert(seq);
}

void JobModel::cancel(Seq seq, LogIndex index, LogIndex from, bool isReplaced)
{
    cancelledAt_[seq] = from;
    ModelQueue& queue = create(message(seq).recipient, index);
    recordJob(queue, {.seq = seq, .state = JobState::Cancelled, .take = isReplaced ? 1U : 0U, .note = {}},
              queue.totals);
    graph_.follow(seq, stateOf(seq, index), index);
    followInFlow(seq, index);
}

void JobModel::add(messaging::Message message, LogIndex index)
{
    const messaging::Message& added = messages_.emplace_back(std::move(message));
    for (const ModelJob& job : namesakes(added, index)) {
        if (added.job->replace && job.is(JobState::Waiting))
            cancel(job.seq, index, index, true);
    }
    listName(lastSeq());
    addJob(edit(added.recipient, index), lastSeq());
}

void JobModel::tell(const messaging::JobNote& note, LogIndex index)
{
    messaging::JobHistory& history = editHistory(note.seq, index);
    if (!note.progress.empty())
        history.progress = note.progress;
    if (!note.attempt)
        return;
    history.result = note.result;
    history.attempts.push_back(*note.attempt);
    if (history.attempts.size() > messaging::historyMax)
        history.attempts.erase(history.attempts.begin() + 1);
}

void JobModel::change(const messaging::JobChange& change, const messaging::Batch& batch, LogIndex index)
{
    // A job that is open again because its queue was removed does not get its unique name back by the change
    // that creates the queue.
    const bool existed = at(change.queue, index).exists;
    ModelQueue& queue = create(change.queue, index);
    for (const messaging::Reopening& reopening : change.reopened) {
        const Seq seq = reopening.seq;
        if (removed_.contains(seq) || queue.open.contains(seq))
            continue;
        addJob(queue, seq);
        queue.open[seq].isRerun = true;
        if (batch.rules.followsReruns)
            graph_.reopen(seq, index);
        queue.cancelled.erase(seq);
        queue.purged.erase(seq);
        editHistory(seq, index).progress.clear();
    }
    for (const messaging::JobNote& note : change.notes) {
        if (queue.open.contains(note.seq))
            tell(note, index);
    }
    std::vector<Seq> replaced;
    for (const messaging::Job& next : change.jobs) {
        const ModelJob* job = queue.find(next.seq);
        if (!existed || job == nullptr || next.state != JobState::Waiting || !isNamed(*job->message))
            continue;
        std::set<Seq>& named = names_[uniqueNameOf(*job->message)];
        named.insert(next.seq);
        const auto replaces = [&](Seq seq) {
            return seq > next.seq && queue.open.contains(seq) && !queue.find(seq)->is(JobState::Dead) &&
                   message(seq).job->replace;
        };
        if (job->is(JobState::Leased) && std::ranges::any_of(named, replaces))
            replaced.push_back(next.seq);
    }
    if (batch.rules.keepsPurges)
        notePurges(queue, change);
    changeJobs(queue, change);
    followInGraph(change, batch, index);
    if (change.anew)
        purgeMembers(change.queue, change.through, index);
    for (const std::vector<Seq>* seqs : {&change.settled, &change.dropped})
        std::ranges::for_each(*seqs, [&](Seq seq) { followInFlow(seq, index); });
    for (const messaging::Job& job : change.jobs)
        followInFlow(job.seq, index);
    for (const Seq seq : replaced)
        cancel(seq, index, index.next(), true);
}

void JobModel::applyOrders(const messaging::Batch& batch, LogIndex index)
{
    for (const messaging::Order& order : batch.orders) {
        if (const auto* set = std::get_if<messaging::SetQueue>(&order)) {
            if (set->rule)
                create(set->queue, index).rule = *set->rule;
            else if (set->dropsPosition)
                dropPosition(set->queue, index);
            else
                forget(set->queue, index);
        } else if (const auto* jobs = std::get_if<messaging::JobChange>(&order)) {
            change(*jobs, batch, index);
        } else if (const auto* plan = std::get_if<messaging::SetSchedule>(&order)) {
            if (plan->schedule)
                create(plan->queue, index).schedules[plan->name] = *plan->schedule;
            else
                edit(plan->queue, index).schedules.erase(plan->name);
        } else if (const auto* removal = std::get_if<messaging::Removal>(&order)) {
            for (const messaging::SeqRange& range : removal->ranges) {
                for (Seq seq = range.first; seq < range.end() && seq <= lastSeq(); ++seq)
                    remove(seq, index);
            }
        } else {
            changeFlow(order, index);
        }
    }
    stopFlows(index);
    tellSuccessors(batch.stamp, index);
    retakeNames(index);
}

} // namespace dsmsg::sim
