// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobGraphs.h"

namespace dsmsg::sim {

using messaging::LinkState;

void JobGraphs::onGraphSubmitted(const ClusterView&, const GraphView& graph)
{
    const auto shared = std::make_shared<const GraphView>(graph);
    for (const std::string& id : graph.ids)
        unstored_[id] = shared;
}

void JobGraphs::onGraphAnswered(const ClusterView&, const std::vector<replica::Accepted>& messages)
{
    for (const replica::Accepted& told : messages) {
        const Placed* placed = committed().find(told.message.msgId, told.seq);
        if (told.seq > committed().lastSeq() ||
            (!told.yielded && (placed == nullptr || placed->seq != told.seq)))
            fail("a client is told that ", told.message.msgId, " of its graph has seq ", told.seq,
                 ", and the committed log does not say so");
    }
}

void JobGraphs::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    for (const messaging::Order& order : batch.orders) {
        if (const auto* set = std::get_if<messaging::SetQueue>(&order);
            set != nullptr && !set->rule && !set->dropsPosition)
            forgottenAt_[set->queue] = entry.index;
    }
    std::set<std::string> ids;
    for (const std::string_view encoded : batch.messages)
        ids.emplace(messaging::decodeMessage(encoded)->msgId);
    for (const std::string& id : ids) {
        const auto found = unstored_.find(id);
        if (found == unstored_.end())
            continue;
        const std::shared_ptr<const GraphView> graph = found->second;
        if (!graph->isSound)
            fail("entry ", entry.index, " has ", id, ", whose graph can never run");
        for (const std::string& other : graph->ids) {
            if (!ids.contains(other))
                fail("entry ", entry.index, " has ", id, " without ", other, " of the same graph");
            unstored_.erase(other);
        }
    }
    for (const Seq seq : committed().seqsAt(entry.index)) {
        if (seq <= lastSeq_)
            continue;
        lastSeq_ = seq;
        if (model().message(seq).hasPredecessors())
            checkLinks(entry, seq);
    }
}

void JobGraphs::checkLinks(const raft::Entry& entry, Seq seq)
{
    std::vector<Seq> jobs = model().graph().predecessorsOf(seq);
    for (const Seq predecessor : jobs) {
        if (const LogIndex removed = model().removedAt(predecessor);
            !predecessor || (removed && removed < entry.index))
            return fail("entry ", entry.index, " stores seq ", seq, ", and its predecessor seq ", predecessor,
                        " is unknown or removed");
    }
    jobs.push_back(seq);
    for (const Seq job : jobs) {
        const std::string& queue = model().message(job).recipient;
        if (!model().at(queue, entry.index).exists && forgottenAt_[queue] != entry.index)
            fail("entry ", entry.index, " links seq ", job, ", and does not create its queue ", queue);
    }
}

/// A revival may make a job wait again, after the leader has decided on its lease.
void JobGraphs::onChange(const ClusterView&, const Step& step)
{
    const LogIndex applied = batchOf(step.entry).applied;
    for (const messaging::Job* lease : step.leases) {
        if (!model().message(lease->seq).hasPredecessors())
            continue;
        decidedAt_.try_emplace({lease->seq, lease->lease}, applied);
        const ModelJob* job = model().at(step.change.queue, applied).find(lease->seq);
        if (job == nullptr || job->wait.awaits())
            fail("entry ", step.entry.index, " hands out seq ", lease->seq, " of ", step.change.queue,
                 job != nullptr && job->wait.isHeld ? ", which is held"
                                                    : " before its predecessors have ended");
    }
}

void JobGraphs::onJobTaken(const ClusterView&, const queues::LeasedMessage& job)
{
    const Seq seq = job.lease.seq;
    const std::vector<Seq> expected = model().graph().predecessorsOf(seq);
    const std::vector<queues::Relative>& given = job.predecessors.jobs;
    if (job.predecessors.next ? given.size() >= expected.size() : given.size() != expected.size())
        return fail("seq ", seq, " comes with ", given.size(), " of its ", expected.size(), " predecessors");
    for (std::size_t place = 0; place < given.size(); ++place) {
        const queues::Relative& shown = given[place];
        const messaging::Message& message = model().message(expected[place]);
        // A predecessor that has yielded to another job is shown by either id.
        const bool hasId = shown.id == message.msgId || committed().yieldedTo(shown.id).contains(shown.seq);
        if (shown.seq != expected[place] || shown.queue != message.recipient || !hasId)
            return fail("seq ", seq, " comes with ", shown.id, " in ", shown.queue, ", seq ", shown.seq,
                        ", instead of its predecessor seq ", expected[place]);
        if (!wasEver(shown, decidedAt_[{seq, job.lease.number}]))
            fail("seq ", seq, " is told that its predecessor seq ", shown.seq, " is ", nameOf(shown.state),
                 " with '", shown.outcome, "', and since the take it never was so");
    }
}

bool JobGraphs::wasEver(const queues::Relative& shown, LogIndex since) const
{
    for (LogIndex index = since; index <= committed().last(); ++index) {
        if (model().graph().stateAt(shown.seq, index) != shown.state)
            continue;
        const ModelJob* job = model().at(shown.queue, index).find(shown.seq);
        if (shown.state == LinkState::Done
                ? shown.outcome == model().history(shown.seq, index).result
                : shown.state != LinkState::Dead || shown.outcome == job->record->note)
            return true;
    }
    return false;
}

} // namespace dsmsg::sim
