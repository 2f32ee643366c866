// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Enrolment.h"

#include <algorithm>

#include "core/base/Sort.h"
#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/Revivals.h"

namespace dsmsg::queues {

namespace {

bool saysWhoSends(const SettleJobs& request)
{
    return std::ranges::any_of(request.results, [](const JobResult& result) { return result.sends > 0; });
}

std::string refOf(const messaging::Properties& message)
{
    return message.job ? message.job->ref : std::string();
}

bool failsFast(const messaging::Draft& draft)
{
    return draft.job && draft.job->failFast;
}

} // namespace

bool mayHaveOutput(const SettleJobs& request, const JobResult& result)
{
    return result.sends > 0 || (!request.send.empty() && !saysWhoSends(request));
}

std::string Enrolment::queueOf(const std::string& recipient) const
{
    std::vector<const QueueHead*> queues;
    batch_.ledger().forEachQueueOf(recipient, [&](const QueueHead& queue) { queues.push_back(&queue); });
    const std::string& name = queues.empty() ? recipient : queues.front()->name;
    const bool isClear =
        queues.empty() ? batch_.ledger().find(recipient) == nullptr : queues.size() == 1 || name == recipient;
    return isClear && recipient != messaging::everybody && &traitsOf(name) == &plainTraits ? name
                                                                                           : std::string();
}

/// A lone message to a name without a queue is more likely an answer or an event, which no worker would ever
/// end. So are messages to an inbox.
Result<std::vector<FlowChange::Members>> Enrolment::jobsAmong(std::size_t first, std::size_t count) const
{
    struct Recipient
    {
        std::string queue;
        bool getsJobs = false;
        bool areSeveral = false;
    };
    const auto drafts = std::span(request_.send).subspan(first, count);
    const bool isOfSeveral =
        request_.results.size() > 1 && count == request_.send.size() && !saysWhoSends(request_);
    std::map<std::string_view, Recipient> recipients;
    for (const messaging::Draft& draft : drafts) {
        const auto [place, isNew] = recipients.try_emplace(draft.recipient);
        Recipient& recipient = place->second;
        if (isNew)
            recipient.queue = queueOf(draft.recipient);
        recipient.areSeveral = (!isNew && !isOfSeveral) || request_.part;
    }
    for (auto& [name, recipient] : recipients) {
        recipient.getsJobs = request_.linking->queues.contains(recipient.queue) ||
                             (recipient.queue == name && batch_.ledger().find(name) != nullptr);
        if (recipient.getsJobs || !recipient.areSeveral)
            continue;
        const auto inbox = batch_.reader().cursor(std::string(name));
        if (!inbox)
            return inbox.error();
        recipient.getsJobs = !*inbox;
    }
    std::vector<FlowChange::Members> runs;
    for (std::size_t position = first; position < first + count; ++position) {
        const messaging::Draft& draft = request_.send[position];
        const Recipient& recipient = recipients.at(draft.recipient);
        if (recipient.queue.empty() || (!recipient.getsJobs && !draft.job))
            continue;
        const std::string_view queue =
            recipient.queue != draft.recipient ? recipient.queue : std::string_view();
        if (runs.empty() || runs.back().first + runs.back().count != position || runs.back().queue != queue)
            runs.push_back({position, 0, std::string(queue)});
        ++runs.back().count;
    }
    return runs;
}

void Enrolment::follow(const messaging::StoredMessage& job, const std::string& queue, Joiners& joiners)
{
    joiners.group = job.message.group;
    joiners.ref = refOf(job.message);
    if (batch_.state().flows().member(queue, job.seq)) {
        joiners.change.job = job.seq;
    } else if (!batch_.guard().isBeingRemoved(job.seq)) {
        joiners.change = {job.seq, queue, job.message.msgId, job.message.group,
                          std::move(joiners.change.members)};
        request_.linking->stored.insert(job.seq);
    }
}

Result<void> Enrolment::addOutputs()
{
    const FlowTable& flows = batch_.state().flows();
    if (request_.results.size() > 1 && !saysWhoSends(request_)) {
        const Seq flow = flows.flowOf(request_.results.front().lease.seq);
        const auto isInFlow = [&](const JobResult& result) { return flows.flowOf(result.lease.seq) == flow; };
        if (!flow || !std::ranges::all_of(request_.results, isInFlow))
            return request_.linking->queues.empty() ? Result<void>() : addGraph();
        auto members = jobsAmong(0, request_.send.size());
        if (!members)
            return members.error();
        joiners_.push_back({{.job = flow, .members = std::move(*members)}});
        return {};
    }
    std::vector<Seq> seqs;
    for (std::size_t first = 0; const JobResult& result : request_.results) {
        const std::size_t count =
            std::min(request_.results.size() == 1 ? SIZE_MAX : result.sends, request_.send.size() - first);
        auto members = jobsAmong(std::exchange(first, first + count), count);
        if (!members)
            return members.error();
        if (members->empty() && !request_.part)
            continue;
        joiners_.push_back({{.job = result.lease.seq, .members = std::move(*members)}});
        seqs.push_back(result.lease.seq);
    }
    sortAscending(seqs);
    const auto jobs = seqs.empty() ? std::vector<messaging::StoredMessage>() : batch_.reader().bySeqs(seqs);
    if (!jobs)
        return jobs.error();
    for (Joiners& joiners : joiners_) {
        const Seq seq = std::exchange(joiners.change.job, {});
        if (const auto job = std::ranges::lower_bound(*jobs, seq, {}, &messaging::StoredMessage::seq);
            job != jobs->end() && job->seq == seq)
            follow(*job, request_.queue, joiners);
    }
    return {};
}

Result<void> Enrolment::join(const messaging::Draft& draft, Joiners joiners)
{
    const auto refuse = [&](Error::Kind kind, const std::string& why) {
        refusal_ = Error{kind, "the job \"" + draft.msgId + "\" cannot join the flow of \"" +
                                   draft.job->flow + "\": " + why + ". Nothing was stored"};
        return Result<void>();
    };
    const auto known = batch_.machine().findId(messaging::hashMessageId(draft.job->flow, draft.idSpace));
    if (!known)
        return known.error();
    const Seq seq = known->value_or(Seq());
    const auto read = batch_.reader().bySeqs({&seq, 1});
    if (!read)
        return read.error();
    const FlowTable& flows = batch_.state().flows();
    const auto flow = flows.find(flows.flowOf(seq));
    const auto member = flows.member(seq);
    const std::string queue = member          ? member->queue
                              : flow          ? flow->queue
                              : read->empty() ? std::string()
                                              : queueOf(read->front().message.recipient);
    const Flow joined = flow.value_or(Flow{.seq = seq, .queue = queue, .counts = {{queue, {}}}});
    // A member can hold its flow up, or make it fail.
    const bool mayChange = !flowDenial(batch_.state(), joined, batch_.principal());
    if (queue.empty() || (!mayChange && read->empty()))
        return refuse(Error::Kind::Invalid, "no kept job has that id. Send that job first");
    if (!mayChange) {
        const messaging::Message& job = read->front().message;
        if (!batch_.principal()->whyNotSend(job.sender, job.recipient, job.idSpace).empty())
            return refuse(Error::Kind::Forbidden, "the token needs the rights to send that job, or the right "
                                                  "consume for each queue of the flow");
        if (!joined.failsFast && std::ranges::any_of(request_.send, failsFast))
            return refuse(Error::Kind::Forbidden,
                          "to make it fail fast, the token needs the right consume for each of its queues");
    }
    if (joined.stop != Flow::Stop::None)
        return refuse(Error::Kind::Refused, reasonOf(joined.stop));
    if (const auto why = whyNotRevive(batch_, joined))
        return refuse(why->kind, why->text);
    if (read->empty())
        joiners = {{.job = seq, .members = std::move(joiners.change.members)}, joined.group, joined.ref};
    else
        follow(read->front(), queue, joiners);
    joiners_.push_back(std::move(joiners));
    return {};
}

/// The jobs of a graph inherit from its first, unless they differ among themselves, as those of several
/// tenants do.
Result<void> Enrolment::addGraph()
{
    auto jobs = jobsAmong(0, request_.send.size());
    if (!jobs)
        return jobs.error();
    Joiners joiners{{.members = std::move(*jobs)}};
    const std::vector<FlowChange::Members>& members = joiners.change.members;
    const auto joiner = std::ranges::find_if(
        request_.send, [](const messaging::Draft& draft) { return draft.job && !draft.job->flow.empty(); });
    if (joiner != request_.send.end())
        return join(*joiner, std::move(joiners));
    if (members.empty() || (members.size() == 1 && members.front().count == 1))
        return {};
    joiners.group = request_.send[members.front().first].group;
    joiners.ref = refOf(request_.send[members.front().first]);
    for (const messaging::Draft& draft : request_.send) {
        if (!draft.group.empty() && draft.group != joiners.group)
            joiners.group.clear();
        if (draft.job && !draft.job->ref.empty() && draft.job->ref != joiners.ref)
            joiners.ref.clear();
    }
    joiners_.push_back(std::move(joiners));
    return {};
}

Result<std::vector<Joiners>> Enrolment::joiners()
{
    std::string_view flow;
    for (const messaging::Draft& draft : request_.send) {
        if (!draft.job || draft.job->flow.empty())
            continue;
        if (!request_.results.empty() || (!flow.empty() && flow != draft.job->flow))
            refusal_ =
                Error{Error::Kind::Invalid,
                      "the jobs of a graph are in one flow, and returned jobs in that of their job; leave "
                      "the option flow out of \"" +
                          draft.msgId + "\". Nothing was stored"};
        flow = draft.job->flow;
    }
    if (refusal_ || !batch_.time().keepsFlows || &traitsOf(request_.queue) != &plainTraits)
        return std::vector<Joiners>();
    if (auto added = request_.results.empty() ? addGraph() : addOutputs(); !added)
        return added.error();
    if (!request_.linking->stored.empty())
        batch_.spare(request_.linking);
    return std::move(joiners_);
}

} // namespace dsmsg::queues
