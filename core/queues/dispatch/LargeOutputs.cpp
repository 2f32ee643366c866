// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/LargeOutputs.h"

#include <algorithm>

#include "core/queues/dispatch/Enrolment.h"
#include "core/queues/dispatch/Linker.h"

namespace dsmsg::queues {

namespace {

/// An output that has had no part for so long is given up.
constexpr std::chrono::seconds partGapMax{20};
/// A worker's answer waits so long for the messages of its output.
constexpr std::chrono::seconds storingTime{5};

/// The request that awaits the messages of a committed output.
SettleJobs awaiting(const SettleJobs& request, Instant until)
{
    SettleJobs rest{request.queue, request.results, {}, {}, request.principal, OutputPart{request.part->key}};
    rest.part->awaitedUntil = until;
    return rest;
}

Reply repeatWhole(const char* why)
{
    return {When::Now, Error{Error::Kind::Busy, std::string(why) + "; repeat the request"}};
}

} // namespace

std::optional<Reply> LargeOutputs::preempt(const SettleJobs& request) const
{
    const OutputPart& part = *request.part;
    const StagedOutputs& outputs = batch_.state().outputs();
    const StagedOutput* output = outputs.find(request.queue, request.results.front().lease.seq);
    const bool isKnown = output != nullptr && output->key == part.key;
    const Reply taken{When::Now, SettledJobs{{SettledJob()}, {}}};
    if (part.awaitedUntil)
        return isKnown && batch_.time().now < *part.awaitedUntil ? Reply{When::NextBatch, {}, request}
                                                                 : taken;
    if (isKnown && output->flow && part.isLast)
        return Reply{When::NextBatch, {}, awaiting(request, batch_.time().now + storingTime)};
    return isKnown && part.number < output->parts ? std::optional(taken) : std::nullopt;
}

std::optional<Reply> LargeOutputs::refusal(const SettleJobs& request) const
{
    const OutputPart& part = *request.part;
    const StagedOutputs& outputs = batch_.state().outputs();
    const StagedOutput* output = outputs.find(request.queue, request.results.front().lease.seq);
    const bool isKnown = output != nullptr && output->key == part.key;
    if (output != nullptr && output->flow)
        return repeatWhole("what this job returned in its last run is still being stored");
    if (part.number != (isKnown ? output->parts : 0))
        return repeatWhole("the first of the returned messages were given up meanwhile");
    std::uint64_t bytes = 0;
    for (const StagedOutput& other : outputs.all())
        bytes += other.bytes;
    if (part.number == 0 && bytes >= batch_.state().limits().stagedBytes)
        return repeatWhole("other jobs have returned many messages, which are still being stored");
    return std::nullopt;
}

Reply LargeOutputs::add(const SettleJobs& request, std::vector<Joiners> joiners, SettledJobs settled)
{
    const OutputPart& part = *request.part;
    std::vector<messaging::Draft> drafts = request.send;
    joiners.front().bequeath(drafts);
    if (part.isLast) {
        FlowChange& change = joiners.front().change;
        change.members.clear();
        batch_.addOperation(std::move(change));
    }
    batch_.addOperation(OutputStep{request.queue, request.results.front().lease.seq,
                                   part.isLast ? OutputStep::Kind::Commit : OutputStep::Kind::Add, part.key,
                                   part.number, packDrafts(drafts)});
    settled.sent.clear();
    Reply reply{When::Applied, std::move(settled)};
    if (part.isLast)
        reply.rest = awaiting(request, batch_.time().now + storingTime);
    return reply;
}

Result<void> LargeOutputs::store(const StagedOutput& output, DecidedBatch& decided)
{
    if (!part_) {
        partOf_ = {output.queue, output.job};
        part_ = SettleJobs{.queue = {},
                           .results = {},
                           .send = batch_.state().outputs().nextPart(output),
                           .part = OutputPart(),
                           .linking = std::make_shared<Linking>()};
    }
    batch_.beginRequest(SettleJobs());
    std::vector<SentMessage> sent;
    for (const messaging::Draft& draft : part_->send)
        sent.push_back({draft.msgId, {}});
    const auto unlinked = Linker(batch_, *part_, sent, &output).link();
    if (!unlinked)
        return unlinked.error();
    if (*unlinked)
        return {};
    auto jobs = Enrolment(batch_, *part_).jobsAmong(0, sent.size());
    if (!jobs)
        return jobs.error();
    Joiners joiners{{.job = output.flow, .members = std::move(*jobs)}};
    for (FlowChange::Members& members : joiners.change.members)
        members.first += decided.messages.size();
    decided.joiners.push_back(std::move(joiners));
    for (std::size_t i = 0; messaging::Draft & draft : part_->send) {
        if (std::string& links = part_->linking->links[i++]; draft.job)
            draft.job->links = std::move(links);
        decided.messages.push_back(std::move(draft));
    }
    batch_.addOperation(OutputStep{output.queue, output.job, OutputStep::Kind::Advance});
    part_.reset();
    return {};
}

/// Outputs take turns, so a small one does not wait for a large one.
Result<void> LargeOutputs::advance(DecidedBatch& decided)
{
    const UnixTime now = batch_.time().stamp;
    nextExpiry_ = UnixTime::max();
    std::vector<const StagedOutput*> committed;
    for (const StagedOutput& output : batch_.state().outputs().all()) {
        const auto flow = batch_.state().flows().find(output.flow);
        if (flow && flow->stop == Flow::Stop::Cancellation)
            batch_.addOperation(OutputStep{output.queue, output.job, OutputStep::Kind::Drop});
        else if (flow)
            committed.push_back(&output);
        else if (now - output.changed >= partGapMax || output.changed - now >= partGapMax)
            batch_.addOperation(OutputStep{output.queue, output.job, OutputStep::Kind::Expire});
        else
            nextExpiry_ = std::min(nextExpiry_, output.changed + partGapMax);
    }
    const auto begun = std::ranges::find_if(committed, [&](const StagedOutput* output) {
        return partOf_ == std::pair(output->queue, output->job);
    });
    if (begun == committed.end())
        part_.reset();
    if (committed.empty())
        return {};
    decided.nextTick = now;
    return batch_.time().maySend ? store(part_ ? **begun : *committed[++turn_ % committed.size()], decided)
                                 : Result<void>();
}

} // namespace dsmsg::queues
