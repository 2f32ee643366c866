// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/FlowJobs.h"

#include <algorithm>

namespace dsmsg::queues {

namespace {

MemberState memberStateOf(const Job& record)
{
    if (record.state != JobState::Cancelled)
        return record.state == JobState::Leased ? MemberState::Leased : MemberState::Dead;
    if (record.failed)
        return MemberState::Failed;
    return record.resent || record.successor() ? MemberState::Replaced : MemberState::Cancelled;
}

MemberState memberStateOf(const std::optional<Successor>& job)
{
    if (!job || !job->awaits())
        return MemberState::Waiting;
    return job->isHeld() ? MemberState::Held : MemberState::Awaiting;
}

} // namespace

std::string reasonOf(Flow::Stop stop)
{
    return stop == Flow::Stop::Cancellation ? "its flow was cancelled" : "its flow has failed fast";
}

MemberState FlowJobs::memberStateIn(const std::string& queue, Seq seq) const
{
    const QueueHead* head = ledger_.find(queue);
    if (const auto record = head != nullptr ? ledger_.job(*head, seq) : std::nullopt)
        return record->state != JobState::Waiting ? memberStateOf(*record)
                                                  : memberStateOf(graph_.successor(seq));
    const LinkState state = graph_.stateIn(queue, seq);
    if (state == LinkState::Open)
        return memberStateOf(graph_.successor(seq));
    return state == LinkState::Done ? MemberState::Done : MemberState::Cancelled;
}

void FlowJobs::addMember(FlowMember member, std::string_view group)
{
    const JobOptions options = options_.find(member.seq).value_or(JobOptions());
    if (member.flow == member.seq)
        flows_.begin({member.seq, member.id, member.queue, options.name, options.ref, std::string(group)});
    member.state = memberStateIn(member.queue, member.seq);
    flows_.add(std::move(member), options);
}

/// A message counts in one queue. So the jobs that it returns in another queue are a flow of their own.
Seq FlowJobs::flowOf(const FlowChange& change) const
{
    const auto member = flows_.member(change.job);
    return member && !change.queue.empty() && member->queue != change.queue ? Seq()
                                                                            : flows_.flowOf(change.job);
}

void FlowJobs::beginFlows(std::span<const messaging::Order> operations)
{
    for (const messaging::Order& operation : operations) {
        const auto* change = std::get_if<FlowChange>(&operation);
        if (change != nullptr && !change->queue.empty() && !flows_.flowOf(change->job))
            addMember({.seq = change->job, .queue = change->queue, .id = change->id, .flow = change->job},
                      change->group);
    }
}

void FlowJobs::joinFlows(std::span<const messaging::MessageView> messages,
                         std::span<const messaging::AppliedMessage> outcomes,
                         std::span<const messaging::Order> operations)
{
    for (const messaging::Order& operation : operations) {
        if (const auto* step = std::get_if<OutputStep>(&operation);
            step && step->kind == OutputStep::Kind::Advance)
            noteHolders(*step, messages, outcomes);
        const auto* change = std::get_if<FlowChange>(&operation);
        if (change == nullptr)
            continue;
        Seq flow = flowOf(*change);
        for (const auto& [first, count, queue] : change->members) {
            for (std::size_t position = first; position < std::min(first + count, messages.size());
                 ++position) {
                const messaging::MessageView& message = messages[position];
                if (outcomes[position].duplicate)
                    continue;
                flow = flow ? flow : outcomes[position].seq;
                addMember({.seq = outcomes[position].seq,
                           .queue = queue.empty() ? std::string(message.recipient) : queue,
                           .id = std::string(message.msgId),
                           .flow = flow},
                          message.group);
            }
        }
    }
}

/// A job that yields leaves no id, and a later part of its output may wait for it.
void FlowJobs::noteHolders(const OutputStep& step, std::span<const messaging::MessageView> messages,
                           std::span<const messaging::AppliedMessage> outcomes)
{
    const StagedOutput* output = outputs_.find(step.queue, step.job);
    for (std::size_t i = 0; output != nullptr && i < messages.size(); ++i) {
        if (outcomes[i].yielded)
            outputs_.noteHolder(*output, messaging::hashMessageId(messages[i].msgId, messages[i].idSpace),
                                outcomes[i].seq);
    }
}

Seq FlowJobs::flowJoinedBy(std::size_t position, std::span<const messaging::Order> operations) const
{
    for (const messaging::Order& operation : operations) {
        if (const auto* change = std::get_if<FlowChange>(&operation);
            change != nullptr && change->has(position))
            return flowOf(*change);
    }
    return {};
}

Seq FlowJobs::flowThatKeepsName(Seq seq) const
{
    const auto member = flows_.member(seq);
    if (!member || !options_.find(seq).value_or(JobOptions()).isUniqueForFlow())
        return {};
    return flows_.find(member->flow).value_or(Flow()).hasEnded() ? Seq() : member->flow;
}

std::vector<Seq> FlowJobs::nameKeepersOf(Seq flow) const
{
    std::vector<Seq> jobs;
    if (options_.find(flow).value_or(JobOptions()).isUniqueForFlow())
        jobs.push_back(flow);
    for (auto job = flows_.nameKeeperAfter(flow, {}); job; job = flows_.nameKeeperAfter(flow, *job))
        jobs.push_back(*job);
    return jobs;
}

void FlowJobs::retakeNames()
{
    for (const Seq flow : flows_.started()) {
        for (const Seq job : nameKeepersOf(flow))
            options_.list(job);
    }
}

void FlowJobs::carryOut(const FlowChange& operation)
{
    if (const Seq flow = operation.cancels ? flowOf(operation) : Seq())
        flows_.cancel(flow);
}

void FlowJobs::carryOut(const OutputStep& operation, UnixTime stamp)
{
    using enum OutputStep::Kind;
    if (operation.kind == Add || operation.kind == Commit) {
        const Seq flow = operation.kind == Commit ? flows_.flowOf(operation.job) : Seq();
        if (flow)
            flows_.countOutput(flow, true);
        return outputs_.add(operation, flow, stamp);
    }
    const StagedOutput* found = outputs_.find(operation.queue, operation.job);
    if (found == nullptr || (operation.kind == Expire) == bool(found->flow))
        return;
    const StagedOutput output = *found;
    if (operation.kind != Advance)
        outputs_.drop(output);
    if (output.flow && (operation.kind == Drop || outputs_.advance(output)))
        flows_.countOutput(output.flow, false);
}

void FlowJobs::follow(const JobChange& operation)
{
    if (operation.anew)
        flows_.purged(operation.queue, operation.through);
    // The ledger skips a job that has ended since the leader decided, so its record counts, not the change.
    const QueueHead& head = *ledger_.find(operation.queue);
    const auto followOne = [&](Seq seq, std::optional<MemberState> withoutRecord) {
        auto member = flows_.member(operation.queue, seq);
        if (!member)
            return;
        const MemberState state =
            withoutRecord && !ledger_.job(head, seq) ? *withoutRecord : memberStateIn(operation.queue, seq);
        flows_.set(std::move(*member), state);
    };
    for (const Seq seq : operation.settled)
        followOne(seq, MemberState::Done);
    for (const Seq seq : operation.dropped)
        followOne(seq, MemberState::Cancelled);
    for (const Job& job : operation.jobs)
        followOne(job.seq, std::nullopt);
}

void FlowJobs::follow(const Successor& job)
{
    if (auto member = flows_.member(job.seq); member && member->state < MemberState::Leased)
        flows_.set(std::move(*member), memberStateOf(job));
}

std::vector<JobChange> FlowJobs::step(std::size_t most, std::size_t queueRoom, UnixTime stamp)
{
    std::size_t left = most;
    for (; left > 0; --left) {
        auto member = flows_.takePurged();
        if (!member)
            break;
        // A job may have been rerun since the purge.
        const QueueHead* head = ledger_.find(member->queue);
        if (head == nullptr || !ledger_.job(*head, member->seq))
            flows_.set(std::move(*member), MemberState::Cancelled);
    }

    std::map<std::string, std::vector<Job>> byQueue;
    std::string reason;
    for (Seq flow; FlowMember & member : flows_.toCancel(left)) {
        if (std::exchange(flow, member.flow) != member.flow)
            reason = reasonOf(flows_.find(flow).value_or(Flow()).stop);
        const QueueHead* head = ledger_.find(member.queue);
        // A record creates the queue. Without room for one, the first take cancels the job.
        if (head == nullptr && ledger_.all().size() + byQueue.size() >= queueRoom &&
            !byQueue.contains(member.queue)) {
            flows_.set(std::move(member), MemberState::Cancelled);
            continue;
        }
        const Job before = (head != nullptr ? ledger_.job(*head, member.seq) : std::nullopt).value_or(Job());
        byQueue[member.queue].push_back({.seq = member.seq,
                                         .state = JobState::Cancelled,
                                         .attempts = before.attempts,
                                         .at = stamp,
                                         .note = reason});
    }
    std::vector<JobChange> changes;
    changes.reserve(byQueue.size());
    for (auto& [queue, jobs] : byQueue)
        changes.push_back({queue, {}, false, {}, std::move(jobs), {}});
    return changes;
}

std::string FlowJobs::neededBy(Seq seq) const
{
    if (flowThatKeepsName(seq))
        return flows_.member(seq).value_or(FlowMember()).queue;
    const Seq flow = outputs_.all().empty() ? Seq() : flows_.flowOf(seq);
    const auto output =
        flow ? std::ranges::find(outputs_.all(), flow, &StagedOutput::flow) : outputs_.all().end();
    return output != outputs_.all().end() ? output->queue : graph_.neededBy(seq);
}

} // namespace dsmsg::queues
