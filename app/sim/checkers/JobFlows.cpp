// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobFlows.h"

#include <algorithm>

namespace dsmsg::sim {

using messaging::JobState;

void JobFlows::onOutputSubmitted(const ClusterView&, const OutputView& output)
{
    const auto shared = std::make_shared<Output>(Output{output, {output.ids.begin(), output.ids.end()}});
    for (const std::string& id : output.ids)
        outputs_[id] = shared;
}

bool JobFlows::isCancelled(Seq job, LogIndex index) const
{
    return model().flows().at(model().flows().flowOf(job), index).stop == queues::Flow::Stop::Cancellation;
}

void JobFlows::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    for (const messaging::Order& order : batch.orders) {
        const auto* change = std::get_if<messaging::JobChange>(&order);
        for (std::size_t i = 0; change != nullptr && i < change->settled.size(); ++i) {
            const Seq seq = change->settled[i];
            const ModelJob* job = model().at(change->queue, entry.index.previous()).find(seq);
            successes_[seq][entry.index] = job != nullptr && job->isStopping();
        }
    }
    for (std::size_t position = 0; const std::string_view encoded : batch.messages) {
        const std::string id(messaging::decodeMessage(encoded)->msgId);
        const Seq seq = committed().seqsAt(entry.index).at(position++);
        const Placed* placed = committed().find(id, seq);
        const bool isNew = placed != nullptr && placed->index == entry.index;
        if (isNew && isCancelled(seq, entry.index.previous()))
            fail("entry ", entry.index, " adds seq ", seq, " to a flow that is cancelled");
        if (const auto output = outputs_.find(id);
            output != outputs_.end() && output->second->missing.erase(id) > 0)
            checkStored(entry, output->second, id, isNew ? seq : Seq());
    }
}

/// `seq`: 0 if the job has yielded to one with its unique name.
void JobFlows::checkStored(const raft::Entry& entry, const std::shared_ptr<Output>& output,
                           const std::string& id, Seq seq)
{
    const Seq job = output->view.job;
    if (begun_.insert(output).second) {
        std::map<LogIndex, bool>& successes = successes_[job];
        if (successes.empty())
            return fail("entry ", entry.index, " stores ", id, ", and seq ", job,
                        " is not done by that attempt");
        if (successes.extract(std::prev(successes.end())).mapped())
            fail("entry ", entry.index, " stores ", id, ", which a cancelled attempt of seq ", job,
                 " has returned");
    }
    const FlowModel& flows = model().flows();
    if (!seq || !flows.flowOf(job) || model().removedAt(job))
        return;
    if (flows.flowOf(seq) != flows.flowOf(job))
        fail("seq ", seq, " is not in the flow of seq ", job, ", which has returned it");
    if (output->view.heirs.contains(id) && model().message(seq).group != model().message(job).group)
        fail("seq ", seq, " has not inherited the group of seq ", job);
}

void JobFlows::checkRevival(const Step& step, Seq seq)
{
    const LogIndex applied = batchOf(step.entry).applied;
    if (isCancelled(seq, applied))
        fail("entry ", step.entry.index, " runs seq ", seq, " again, whose flow is cancelled");
    const messaging::Message& message = model().message(seq);
    for (Seq later = seq.next(); message.job && !message.job->unique.empty() && later <= model().lastSeq();
         ++later) {
        const messaging::Message& other = model().message(later);
        if (other.job && other.job->replace && other.job->unique == message.job->unique &&
            other.recipient == message.recipient && !model().removedAt(later) &&
            committed().find(other.msgId, later)->index <= applied)
            fail("entry ", step.entry.index, " runs seq ", seq, " again, which seq ", later, " has replaced");
    }
}

void JobFlows::onChange(const ClusterView&, const Step& step)
{
    for (const messaging::Job* lease : step.leases) {
        if (isCancelled(lease->seq, step.entry.index.previous()))
            fail("entry ", step.entry.index, " hands out seq ", lease->seq, ", whose flow is cancelled");
    }
    for (const messaging::Job& job : step.change.jobs) {
        const ModelJob* before = step.before.find(job.seq);
        const bool revives = before != nullptr ? before->is(JobState::Dead)
                                               : std::ranges::count(step.change.reopened, job.seq,
                                                                    &messaging::Reopening::seq) > 0;
        if (revives && job.state == JobState::Waiting)
            checkRevival(step, job.seq);
    }
}

void JobFlows::onLedger(const ClusterView&, const NodeView& node, const LedgerView& ledger)
{
    const LogIndex index = node.state.applied.index;
    for (const auto& [first, history] : model().flows().all()) {
        const ModelFlow& expected = model().flows().at(first, index);
        const auto found = ledger.flows.find(first);
        if (expected.exists() != (found != ledger.flows.end()))
            fail(nameOfSlot(node.slot), expected.exists() ? " lacks" : " keeps", " the flow of seq ", first,
                 " after entry ", index);
        if (found == ledger.flows.end())
            continue;
        const queues::Flow& flow = found->second;
        for (std::size_t number = 0; number < queues::memberStateNames.size(); ++number) {
            const auto state = static_cast<queues::MemberState>(number);
            if (flow.count(state) != expected.count(state))
                fail(nameOfSlot(node.slot), " counts ", flow.count(state), " jobs as ",
                     queues::memberStateNames.at(number), " in the flow of seq ", first, " after entry ",
                     index, "; the model has ", expected.count(state));
        }
        if (flow.stop != expected.stop || flow.hasEnded() != expected.hasEnded())
            fail(nameOfSlot(node.slot), " has another state of the flow of seq ", first, " after entry ",
                 index);
    }
}

std::string JobFlows::unfinished() const
{
    for (const auto& [id, output] : outputs_) {
        if (output->missing.contains(id) && begun_.contains(output) &&
            !isCancelled(output->view.job, committed().last()))
            return text("seq ", output->view.job, " is done without ", id, ", which it has returned; ");
    }
    return {};
}

} // namespace dsmsg::sim
