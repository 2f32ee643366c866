// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/FlowReports.h"

#include <algorithm>

#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/GroupLimits.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t holdupsPerState = 3;

/// Joins the counts of the queues that the principal may not follow, and hides a first job from there.
void hideFrom(const QueueState& queues, const messaging::TokenPtr& principal, Flow& flow)
{
    FlowCounts hidden;
    const auto hides = [&](const FlowCounts& counts) {
        if (mayFollowJobs(queues, counts.queue, principal))
            return false;
        std::ranges::transform(hidden.jobs, counts.jobs, hidden.jobs.begin(), std::plus());
        return true;
    };
    if (std::erase_if(flow.counts, hides) > 0)
        flow.counts.push_back(hidden);
    if (!mayFollowJobs(queues, flow.queue, principal))
        flow.id = flow.queue = flow.name = flow.ref = flow.group = {};
}

} // namespace

Error noSuchFlow()
{
    return {Error::Kind::NotFound,
            "no job has this id, or the token may not follow its queue. The job may have been removed by its "
            "ttl, keep_done, retention or a full room. To find a flow by its reference, list the flows"};
}

Result<std::optional<Flow>> FlowReports::flowOfJob(Seq seq, const messaging::TokenPtr& principal) const
{
    const FlowTable& flows = queues_.flows();
    if (auto flow = flows.find(flows.flowOf(seq))) {
        const auto member = flows.member(seq);
        return mayFollowJobs(queues_, member ? member->queue : flow->queue, principal) ? flow : std::nullopt;
    }
    const auto read = reader_.bySeqs({&seq, 1});
    if (!read)
        return read.error();
    if (read->empty() || read->front().message.recipient == messaging::everybody)
        return std::optional<Flow>();
    const messaging::Message& message = read->front().message;
    std::string queue;
    queues_.ledger().forEachQueueOf(message.recipient, [&](const QueueHead& head) {
        if (queue.empty() && &head.traits() == &plainTraits && mayFollowJobs(queues_, head.name, principal))
            queue = head.name;
    });
    queue = queue.empty() ? message.recipient : queue;
    if (!mayFollowJobs(queues_, queue, principal) || !queues_.ledger().takes(queue, message.recipient) ||
        &traitsOf(queue) != &plainTraits)
        return std::optional<Flow>();
    const JobOptions options = queues_.options().find(seq).value_or(JobOptions());
    Flow alone{seq,
               message.msgId,
               queue,
               options.name,
               options.ref,
               message.group,
               message.receiveTs,
               message.receiveTs,
               options.failFast};
    alone.counts.push_back({queue, options.name});
    alone.counts.back().of(queues_.flowJobs().memberStateIn(queue, seq)) = 1;
    return std::optional(std::move(alone));
}

Result<std::optional<Flow>> FlowReports::find(const JobName& job, const messaging::TokenPtr& principal) const
{
    const auto named = job.seq
                           ? Result<std::optional<Seq>>(job.seq)
                           : machine_.findId(messaging::hashMessageId(job.msgId, job.idSpace.value_or("")));
    if (!named)
        return named.error();
    // A reference names no flow: many may share it, and a cancellation must not meet another.
    return *named ? flowOfJob(**named, principal) : std::optional<Flow>();
}

std::string FlowReports::whyWaiting(const FlowMember& member, const Job& record) const
{
    constexpr std::chrono::seconds idleMax(5);
    const QueueHead* head = queues_.ledger().find(member.queue);
    if (head == nullptr)
        return "no worker has asked for its queue yet";
    if (head->rule.paused)
        return "its queue is paused";
    TrackedQueue& queue = queues_.track(member.queue);
    const IndexedJob job = queues_.index().job(queue, member.seq).value_or(IndexedJob());
    if (job.status == JobStatus::Delayed && job.due > time_.stamp)
        return record.note.empty() ? "it is not due yet" : "it awaits a retry: " + record.note;
    if (job.status == JobStatus::Blocked)
        return "it waits for an earlier job of its key";
    if (!job.group.empty() && (head->rule.limitsGroups() || queues_.groups().hasAny(queue.name))) {
        const GroupLimit limit = limitOf(queues_.groups().find(queue.name, job.group), head->rule,
                                         queues_.index().gatesOf(queue).leased(job.group), time_.stamp);
        if (!limit.name.empty())
            return "its group is at a limit: " + std::string(limit.name);
    }
    const bool isIdle =
        queue.count(JobStatus::Leased) == 0 && attendance_.idle(queue.name, time_.now) >= idleMax;
    return isIdle ? "no worker asks for its queue" : "it waits for a worker";
}

Holdup FlowReports::holdupOf(FlowMember member) const
{
    const QueueHead* head = queues_.ledger().find(member.queue);
    const Job record =
        (head != nullptr ? queues_.ledger().job(*head, member.seq) : std::nullopt).value_or(Job());
    const Successor counts = queues_.graph().successor(member.seq).value_or(Successor());
    std::string reason = record.note;
    if (member.state == MemberState::Waiting)
        reason = whyWaiting(member, record);
    else if (member.state == MemberState::Awaiting)
        reason = "it waits for " + std::to_string(counts.open) + " of its " + std::to_string(counts.total) +
                 " predecessors";
    else if (member.state == MemberState::Held)
        reason = queues_.graph().whyHeld(counts);
    else if (member.state == MemberState::Leased)
        reason = record.note.empty() ? "a worker has it" : "the worker \"" + record.note + "\" has it";
    else if (member.state == MemberState::Cancelled && reason.empty())
        reason = "it was cancelled or purged";
    return {
        member.seq,   std::move(member.id), std::move(member.queue), queues_.options().jobNameOf(member.seq),
        member.state, std::move(reason)};
}

FlowReport FlowReports::reportOn(Flow flow, const messaging::TokenPtr& principal, bool hasHoldups) const
{
    using enum MemberState;
    FlowReport report{{}, flow.state()};
    if (flow.kept == 0 && flow.count(Cancelled) > 0)
        report.state = FlowState::Cancelled;
    // A successor may be about to learn that it can run.
    if (report.state == FlowState::Failed && flow.count(Awaiting) + flow.count(Held) > 0 &&
        queues_.graph().hasNews())
        report.state = FlowState::Running;
    for (const MemberState state : {Dead, Failed, Cancelled, Held, Leased, Waiting, Awaiting}) {
        if (!hasHoldups || flow.count(state) == 0 ||
            (state == Cancelled && flow.stop == Flow::Stop::Cancellation))
            continue;
        auto member = flow.kept == 0 ? FlowMember{flow.seq, flow.queue, flow.id, state}
                                     : queues_.flows().memberAfter(flow.seq, state, {});
        for (std::size_t left = holdupsPerState; member && left > 0; --left) {
            if (mayFollowJobs(queues_, member->queue, principal))
                report.holdups.push_back(holdupOf(*member));
            member = queues_.flows().memberAfter(flow.seq, state, member->seq);
        }
    }
    hideFrom(queues_, principal, flow);
    report.flow = std::move(flow);
    return report;
}

FlowPage FlowReports::list(const ShowFlows& request, std::size_t budget) const
{
    const FlowTable& flows = queues_.flows();
    const bool isUnfinished = request.isUnfinished || (request.state && *request.state <= FlowState::Failed);
    FlowPage page;
    for (Seq after = request.after; const Seq seq = flows.flowBefore(after, isUnfinished); after = seq) {
        if (page.flows.size() == request.limit || budget == 0) {
            page.next = after;
            break;
        }
        Flow flow = flows.find(seq).value_or(Flow());
        budget -= std::min(budget, flow.counts.size());
        if (!mayFollowJobs(queues_, flow.queue, request.principal) ||
            (!request.ref.empty() && flow.ref != request.ref) ||
            (!request.group.empty() && flow.group != request.group))
            continue;
        FlowReport report = reportOn(std::move(flow), request.principal, false);
        if (report.state == request.state.value_or(report.state))
            page.flows.push_back(std::move(report));
    }
    return page;
}

} // namespace dsmsg::queues
