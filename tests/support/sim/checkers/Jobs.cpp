// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/sim/checkers/Jobs.h"

#include <algorithm>
#include <iterator>

#include "core/messaging/Command.h"

namespace dsmsg::sim {

using messaging::Job;
using messaging::JobState;

namespace {

constexpr std::string_view effect = "job/";

/// "job/QUEUE/SEQ/..."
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
    if (book_.find(queue) == nullptr)
        fail("a take from ", queue, " is answered, and the committed log has no such queue");
}

void Jobs::onLeaseTold(const ClusterView& cluster, const LeaseTold& lease)
{
    const LeaseName name{lease.queue, lease.seq, lease.number};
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

void Jobs::onStep(const ClusterView& cluster, const NodeView&)
{
    while (seen_ < committed_.last()) {
        ++seen_;
        const raft::EntryPtr& entry = committed_.at(seen_).entry;
        if (entry->kind == raft::EntryKind::Command)
            applyCommand(cluster, *entry);
    }
}

void Jobs::applyCommand(const ClusterView& cluster, const raft::Entry& entry)
{
    const auto batch = messaging::readBatch(entry.data);
    for (std::size_t i = 0; batch && i < batch->messages.size(); ++i) {
        const auto message = messaging::decodeMessage(batch->messages[i]);
        if (!message->key.empty() || message->at)
            book_.sawKey();
        if (const Seq seq = committed_.seqsAt(entry.index)[i]; seq > lastSeq_) {
            queues_[std::string(message->recipient)].try_emplace(seq);
            lastSeq_ = seq;
        }
    }
    noteEffects(entry);
    for (const messaging::Order& order : batch->orders) {
        if (const auto* set = std::get_if<messaging::SetQueue>(&order))
            book_.set(*set);
        if (const auto* change = std::get_if<messaging::JobChange>(&order)) {
            noteEnds(cluster, *change, written_.at({entry.index, entry.term}));
            count(*change);
            follow(*change, entry);
        }
        if (const auto* removal = std::get_if<messaging::Removal>(&order)) {
            for (const messaging::SeqRange& range : removal->ranges) {
                for (Seq seq = range.first; seq < range.end(); ++seq) {
                    const std::string& recipient = removals_.messages()[seq.value - 1].recipient;
                    book_.removed(recipient, seq);
                    queues_[recipient].erase(seq);
                }
            }
        }
    }
    const std::vector<messaging::StatePart> changes = book_.takeChanges();
    for (const messaging::StatePart& part : changes) {
        if (part.value.empty())
            parts_.erase(part.key);
        else
            parts_[part.key] = part.value;
    }
    if (!changes.empty())
        history_[entry.index] = parts_;
}

void Jobs::noteEnds(const ClusterView& cluster, const messaging::JobChange& change, SimTime written)
{
    for (const Job& job : change.jobs) {
        const Truth& before = queues_[change.queue][job.seq];
        if (!before.leased || before.lease != job.lease || !job.note.starts_with("its lease ended"))
            continue;
        const LeaseName name{change.queue, job.seq, job.lease};
        ended_[name] = written;
        checkEnd(cluster, name);
    }
}

void Jobs::count(const messaging::JobChange& change)
{
    const messaging::Queue* queue = book_.find(change.queue);
    const bool advances = !change.anew && queue != nullptr && change.through > queue->through;
    const bool handsOut = std::ranges::find(change.jobs, JobState::Leased, &Job::state) != change.jobs.end();
    slices_ += advances && !handsOut ? 1u : 0u;
    cutNotes_ += static_cast<std::uint64_t>(std::ranges::count(change.jobs, "...", &Job::note));
}

void Jobs::noteEffects(const raft::Entry& entry)
{
    const auto batch = messaging::readBatch(entry.data);
    for (std::size_t i = 0; batch && i < batch->messages.size(); ++i) {
        const auto message = messaging::decodeMessage(batch->messages[i]);
        const std::string msgId(message->msgId);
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

void Jobs::lease(const Job& job, const std::string& queue)
{
    std::map<Seq, Truth>& messages = queues_[queue];
    const auto& all = removals_.messages();
    const std::string& key = all[job.seq.value - 1].key;
    Truth& truth = messages[job.seq];
    if (truth.leased && truth.lease == job.lease)
        return; // it is extended
    if (truth.leased)
        fail("seq ", job.seq, " of ", queue, " is handed out while somebody has it");
    if (all[job.seq.value - 1].at > job.at)
        fail("seq ", job.seq, " of ", queue, " is handed out before its time");
    if (truth.dead)
        fail("seq ", job.seq, " of ", queue, " is handed out although it is dead");
    for (const auto& [seq, other] : messages) {
        if (key.empty() || seq == job.seq || all[seq.value - 1].key != key || other.settled || other.dead)
            continue;
        if (seq < job.seq || other.leased)
            fail("seq ", job.seq, " of ", queue, " is handed out while seq ", seq, " of the same key ",
                 other.leased ? "is at work" : "waits");
    }
}

void Jobs::follow(const messaging::JobChange& change, const raft::Entry& entry)
{
    std::map<Seq, Truth>& messages = queues_[change.queue];
    for (const Seq seq : change.settled) {
        if (std::exchange(messages[seq].settled, true))
            fail("seq ", seq, " of ", change.queue, " is settled twice, in entry ", entry.index);
        if (messages[seq].leased && !done_.contains({change.queue, seq, messages[seq].lease}))
            fail("seq ", seq, " of ", change.queue, " is settled in entry ", entry.index,
                 " while somebody has it who has not done it");
        messages[seq].leased = messages[seq].dead = false;
    }
    for (const Job& job : change.jobs) {
        Truth& truth = messages[job.seq];
        if (truth.settled)
            fail("seq ", job.seq, " of ", change.queue, " was settled, and is at work again in entry ",
                 entry.index);
        if (job.state == JobState::Leased)
            lease(job, change.queue);
        truth.leased = job.state == JobState::Leased;
        truth.dead = job.state == JobState::Dead;
        truth.lease = job.lease;
    }
    if (change.anew) {
        for (auto& [seq, truth] : messages) {
            if (seq <= change.through)
                truth = {true, false, false, 0};
        }
    }
    book_.change(change);
    compareBook(change.queue, entry.index);
}

/// The next leader relies on the queue state, so that state must match the model.
void Jobs::compareBook(const std::string& queue, LogIndex index)
{
    for (const auto& [seq, truth] : queues_[queue]) {
        const bool open = book_.isOpen(queue, seq, removals_.messages()[seq.value - 1].key);
        if (open == truth.settled)
            fail("after entry ", index, " the book says that seq ", seq, " of ", queue,
                 open ? " waits, and it is done" : " is done, and nobody has done it");
    }
}

void Jobs::compare(const NodeView& node)
{
    const LogIndex index = node.state.applied.index;
    if (index > seen_)
        return; // not committed: another checker's concern
    const auto after = history_.upper_bound(index);
    static const std::map<std::string, std::string> none;
    const auto& expected = after == history_.begin() ? none : std::prev(after)->second;
    if (node.state.parts != expected)
        fail(nameOfSlot(node.slot), " keeps another book of queues after entry ", index, ": ",
             node.state.parts.size(), " parts, it should be ", expected.size());
}

std::size_t Jobs::waiting() const
{
    std::size_t count = 0;
    for (const auto& [name, queue] : book_.all()) {
        const auto messages = queues_.find(name);
        if (messages == queues_.end())
            continue;
        for (const auto& [seq, truth] : messages->second) {
            const Removals::Known& message = removals_.messages()[seq.value - 1];
            const bool farAhead = message.at > message.received + std::chrono::hours(24 * 365 * 1000);
            count += truth.settled || truth.dead || farAhead ? 0u : 1u;
        }
    }
    return count;
}

} // namespace dsmsg::sim
