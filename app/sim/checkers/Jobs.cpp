// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/Jobs.h"

#include <algorithm>

namespace dsmsg::sim {

using messaging::Job;
using messaging::JobState;

namespace {

constexpr std::string_view effect = "job/";

/// The queue and the seq in the id of a follow-up message, which is "job/QUEUE/SEQ/...".
std::pair<std::string, std::string> jobOf(std::string_view msgId)
{
    msgId.remove_prefix(effect.size());
    const std::size_t queueEnd = msgId.find('/');
    const std::string_view rest = msgId.substr(queueEnd + 1);
    return {std::string(msgId.substr(0, queueEnd)), std::string(rest.substr(0, rest.find('/')))};
}

} // namespace

void Jobs::onWrite(const ClusterView& cluster, const NodeView&, const raft::Write& write)
{
    for (const raft::EntryPtr& entry : write.entries)
        written_.try_emplace({entry->index, entry->term}, cluster.now());
}

void Jobs::onTakeAnswered(const ClusterView&, const std::string& queue)
{
    if (!model().at(queue, committed().last()).exists && !forgotten_.contains(queue))
        fail("a take from ", queue, " is answered, and the committed log has no such queue");
}

void Jobs::onLeaseTold(const ClusterView& cluster, const LeaseTold& lease)
{
    const LeaseName name{lease.queue, lease.seq, lease.number};
    if (!given_.contains(name) && !forgotten_.contains(lease.queue))
        fail("a worker is given seq ", lease.seq, " of ", lease.queue, ", and the log has no such lease");
    SimTime& promised = promised_[name];
    promised = std::max(promised, lease.until);
    checkEnd(cluster, name);
}

void Jobs::checkEnd(const ClusterView& cluster, const LeaseName& name)
{
    if (!cluster.clocksKeepRate)
        return;
    const auto ended = ended_.find(name);
    const auto promised = promised_.find(name);
    if (ended != ended_.end() && promised != promised_.end() && ended->second < promised->second)
        fail("the lease ", std::get<2>(name), " of seq ", std::get<1>(name), " in ", std::get<0>(name),
             " is over ", (promised->second - ended->second).count() / 1000,
             " ms before the time that its worker was told");
}

void Jobs::checkOffer(const std::string& queue, LogIndex index)
{
    const ModelQueue& before = model().at(queue, index.previous());
    const messaging::QueueRule& rule = before.rule;
    if (!before.exists || rule.paused || rule.rate != 0 || rule.concurrency != 0 ||
        rule.maxTime != Duration::zero())
        fail("entry ", index, " offers a job of ", queue, ", which has limits or is forgotten");
    Seq waiting;
    for (const auto& [seq, job] : model().at(queue, index).open) {
        const bool isFree = job.message->key.empty() && !job.message->at && !job.message->hasPredecessors();
        waiting = !job.record && isFree ? seq : waiting;
        if (before.find(seq) != nullptr || !job.is(JobState::Leased))
            continue;
        given_.insert({queue, seq, job.record->lease});
        if (waiting || !isFree)
            fail("entry ", index, " offers seq ", seq, " of ", queue, " before its turn; seq ", waiting,
                 " waits");
    }
}

void Jobs::checkRemoval(const std::string& queue, LogIndex index)
{
    for (const auto& [seq, job] : model().at(queue, index).open) {
        if (settled_.contains({queue, seq}))
            fail("entry ", index, " removes ", queue, ", so that its settled seq ", seq, " waits again");
    }
}

void Jobs::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    for (const messaging::Order& order : batch.orders) {
        if (const auto* offer = std::get_if<messaging::JobOffer>(&order))
            checkOffer(offer->queue, entry.index);
        if (const auto* set = std::get_if<messaging::SetQueue>(&order);
            set != nullptr && !set->rule && batch.rules.keepsPurges)
            checkRemoval(set->queue, entry.index);
    }
    for (const std::string_view encoded : batch.messages) {
        const std::string msgId(messaging::decodeMessage(encoded)->msgId);
        if (!msgId.starts_with(effect) || !sent_.insert(msgId).second)
            continue;
        if (refused_.contains(msgId))
            fail("a worker was told that ", msgId, " was not sent, and entry ", entry.index, " has it");
        const auto job = jobOf(msgId);
        if (!effects_.insert(job).second)
            fail("seq ", job.second, " of ", job.first, " has its effect twice, in entry ", entry.index);
    }
}

void Jobs::onJobMessage(const ClusterView&, const std::string& msgId, bool sent)
{
    if (!sent)
        refused_.insert(msgId);
    if (sent != sent_.contains(msgId))
        fail("a worker was told that ", msgId, sent ? " was" : " was not", " sent, which is wrong");
}

void Jobs::onForget(const std::string& queue)
{
    const auto isOfQueue = [&](const auto& one) { return one.first == queue; };
    const auto isLeaseOfQueue = [&](const auto& lease) { return std::get<0>(lease.first) == queue; };
    std::erase_if(effects_, isOfQueue);
    std::erase_if(settled_, isOfQueue);
    std::erase_if(promised_, isLeaseOfQueue); // the numbers of leases begin again
    std::erase_if(ended_, isLeaseOfQueue);
    forgotten_.insert(queue);
}

void Jobs::onChange(const ClusterView& cluster, const Step& step)
{
    const std::string& queue = step.change.queue;
    checkSettled(step);
    checkLeases(step);
    for (const Job& job : step.change.jobs) {
        if (std::ranges::count(step.change.reopened, job.seq, &messaging::Reopening::seq) > 0) {
            settled_.erase({queue, job.seq});
            effects_.erase({queue, text(job.seq)});
            continue;
        }
        if (settled_.contains({queue, job.seq}) || step.before.cancelled.contains(job.seq))
            fail("seq ", job.seq, " of ", queue, " was settled or cancelled, and is at work again in entry ",
                 step.entry.index);
        const ModelJob* before = step.before.find(job.seq);
        if (before == nullptr || !before->is(JobState::Leased) || job.state == JobState::Leased)
            continue;
        if (job.lease != before->record->lease ||
            (job.state == JobState::Cancelled && !before->isStopping() &&
             !model().flows().wasEverStopped(job.seq) && !job.note.starts_with("no luck")))
            fail("entry ", step.entry.index, " takes seq ", job.seq, " of ", queue, " from its worker");
        if (!job.note.starts_with("its lease ended"))
            continue;
        const LeaseName name{queue, job.seq, job.lease};
        ended_[name] = written_.at({step.entry.index, step.entry.term});
        checkEnd(cluster, name);
    }
}

void Jobs::checkSettled(const Step& step)
{
    const std::string& queue = step.change.queue;
    for (const std::vector<Seq>* seqs : {&step.change.settled, &step.change.dropped}) {
        for (const Seq seq : *seqs) {
            if (!settled_.emplace(queue, seq).second || step.before.cancelled.contains(seq))
                fail("seq ", seq, " of ", queue, " is settled twice, in entry ", step.entry.index);
            const ModelJob* job = step.before.find(seq);
            if (job != nullptr && job->is(JobState::Leased) &&
                !done_.contains({queue, seq, job->record->lease}))
                fail("seq ", seq, " of ", queue, " is settled in entry ", step.entry.index,
                     " while somebody has it who has not done it");
        }
    }
    for (const Seq seq : step.change.dropped) {
        if (const ModelJob* job = step.before.find(seq); job != nullptr && !job->is(JobState::Dead))
            fail("seq ", seq, " of ", queue, " is purged with the dead in entry ", step.entry.index,
                 ", and is alive");
    }
}

void Jobs::checkLeases(const Step& step)
{
    if (step.leases.empty())
        return;
    // JobGraphs judges the wait for predecessors, by the state in which the leader has decided.
    std::optional<ModelQueue> freed;
    for (const Job* lease : step.leases) {
        if (const ModelJob* job = step.before.find(lease->seq); job != nullptr && job->awaits())
            (freed ? *freed : freed.emplace(step.before)).open[job->seq].wait = {};
    }
    std::set<Seq> ready = (freed ? *freed : step.before).ready(step.leases.front()->at);
    for (const Job* lease : step.leases) {
        given_.insert({step.change.queue, lease->seq, lease->lease});
        if (ready.erase(lease->seq) > 0)
            continue;
        const ModelJob* job = step.before.find(lease->seq);
        const char* why = job == nullptr              ? "it is not open"
                          : job->is(JobState::Leased) ? "somebody has it"
                          : job->is(JobState::Dead)   ? "it is dead"
                          : job->due > lease->at      ? "it is not due"
                                                      : "it is behind another job of its key";
        fail("seq ", lease->seq, " of ", step.change.queue, " is handed out in entry ", step.entry.index,
             " although ", why);
    }
}

bool Jobs::hasSchedules() const
{
    return std::ranges::any_of(
        model().all(), [](const auto& queue) { return !queue.second.rbegin()->second.schedules.empty(); });
}

std::string Jobs::unfinished(UnixTime now) const
{
    std::string blocked;
    bool hasDelayed = false;
    for (const auto& [name, history] : model().all()) {
        const ModelQueue& queue = history.rbegin()->second;
        if (!queue.schedules.empty())
            return text(name, " has a schedule that does not catch up; ");
        if (!queue.exists || queue.open.empty())
            continue;
        // Only jobs with the default backoff of a minute, or with extreme times, are due after `soon`.
        const UnixTime last = model().message(model().lastSeq()).receiveTs;
        const UnixTime soon = (isFromWrongClock(last, now) ? now : last) + std::chrono::seconds(10);
        for (const auto& [job, status] : queue.statuses(soon)) {
            if (status == messaging::JobStatus::Delayed && job->record &&
                job->record->time > Duration::zero() &&
                isFromWrongClock(job->record->at - job->record->time, soon + std::chrono::hours(1)))
                return text("seq ", job->seq, " of ", name, " waits by a wrong clock; ");
            if (status != messaging::JobStatus::Delayed && status != messaging::JobStatus::Blocked)
                return text("seq ", job->seq, " of ", name, " is still open, with the status ",
                            static_cast<int>(status), "; ");
            if (job->wait.isHeld)
                return text("seq ", job->seq, " of ", name, " is still held; ");
            hasDelayed = hasDelayed || status == messaging::JobStatus::Delayed;
            if (blocked.empty())
                blocked = text("seq ", job->seq, " of ", name, " is blocked, and no job can run; ");
        }
    }
    return hasDelayed ? std::string() : blocked;
}

} // namespace dsmsg::sim
