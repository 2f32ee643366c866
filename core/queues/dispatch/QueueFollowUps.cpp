// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ids of the messages that a worker sends together with its results.
#include <algorithm>

#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

namespace {

/// Whether a client has derived the id from that of a job: "out:", "out2:", and so on.
bool isOutputId(std::string_view id)
{
    constexpr std::string_view prefix = "out";
    const std::size_t end = id.find_first_not_of("0123456789", prefix.size());
    return id.starts_with(prefix) && end != std::string_view::npos && id[end] == ':';
}

} // namespace

Result<std::optional<Error>> QueueDispatcher::idConflict(const SettleJobs& request)
{
    if (request.send.empty() || machine_.access()->open())
        return std::optional<Error>();
    std::map<messaging::IdHash, std::string> sentTo;
    for (const messaging::Draft& draft : request.send) {
        const messaging::IdHash id = messaging::hashMessageId(draft.msgId, draft.idSpace);
        const auto known = machine_.findId(id);
        if (!known)
            return known.error();
        const auto first = *known ? reader_.bySeq(**known) : std::optional<messaging::StoredMessage>();
        if (!first)
            return first.error();
        const auto marks = *first ? (*first)->marks() : std::nullopt;
        const auto inBatch = used_.sentTo.find(id);
        if ((marks && marks->recipient != messaging::recipientMark(draft.recipient)) ||
            (inBatch != used_.sentTo.end() && inBatch->second != draft.recipient) ||
            sentTo.try_emplace(id, draft.recipient).first->second != draft.recipient)
            return std::optional(
                Error{Error::Kind::Refused, messaging::idBelongsToAnother(draft.msgId) +
                                                ". Nothing was settled and nothing was sent"});
    }
    used_.sentTo.merge(sentTo);
    return std::optional<Error>();
}

Result<std::optional<Error>> QueueDispatcher::staleOutput(const SettleJobs& request,
                                                          std::vector<SentMessage>& sent)
{
    const auto isRerun = [&](const JobResult& result) {
        return queues_.ledger().histories().wasReopened(request.queue, result.lease.seq) &&
               jobOf(decision(request.queue), result.lease.seq);
    };
    const auto rerun = sent.empty() ? request.results.end() : std::ranges::find_if(request.results, isRerun);
    if (request.results.empty() ||
        (machine_.applied().forgetting.forgotten == 0 && rerun == request.results.end()))
        return std::optional<Error>();
    const auto seqOf = [](const JobResult& result) { return result.lease.seq; };
    const Seq newestJob = seqOf(std::ranges::max(request.results, {}, seqOf));
    const Seq oldestJob = seqOf(std::ranges::min(request.results, {}, seqOf));
    for (std::size_t i = 0; i < sent.size(); ++i) {
        const messaging::Draft& draft = request.send[i];
        if (!isOutputId(draft.msgId))
            continue;
        const auto known = machine_.findId(messaging::hashMessageId(draft.msgId, draft.idSpace));
        if (!known)
            return known.error();
        if (*known && rerun != request.results.end()) {
            const std::string run =
                std::to_string(rerun->lease.seq.value) + '.' + std::to_string(rerun->lease.number);
            sent[i].msgId = "out:" + toHex(messaging::hashMessageId(draft.msgId, run));
            continue;
        }
        if (known->value_or(newestJob) >= newestJob)
            continue;
        if (**known < oldestJob) {
            sent[i].msgId =
                "out:" + toHex(messaging::hashMessageId(draft.msgId, std::to_string(oldestJob.value)));
            continue;
        }
        const auto first = reader_.bySeq(**known);
        if (!first)
            return first.error();
        if (const auto marks = *first ? (*first)->marks() : std::nullopt;
            marks && *marks != messaging::marksOf(draft))
            return std::optional(
                Error{Error::Kind::Refused,
                      "an earlier job with the same id has sent another message as " + draft.msgId +
                          ". Settle this job by itself. Nothing was settled and nothing was sent"});
    }
    return std::optional<Error>();
}

Result<Reply> QueueDispatcher::refuseOrRepeat(const SettleJobs& request,
                                              const std::vector<std::string>& objections)
{
    const bool isDone = std::ranges::none_of(request.results, [&](const JobResult& result) {
        return jobOf(decision(request.queue), result.lease.seq).has_value();
    });
    SettledJobs settled;
    for (const messaging::Draft& draft : request.send) {
        const auto known = machine_.findId(messaging::hashMessageId(draft.msgId, draft.idSpace));
        if (!known)
            return known.error();
        if (const std::optional<Seq> seq = *known)
            settled.sent.push_back({draft.msgId, *seq, true});
        else if (draft.job && draft.job->yields() && isDone) { // it has left no id if it has yielded
            const JobOptionTable& options = queues_.options();
            const auto holder =
                options.next(options.nameOf(draft.job->unique, draft.recipient, draft.idSpace));
            settled.sent.push_back({draft.msgId, holder ? holder->seq : Seq(), true, true});
        }
    }
    if (settled.sent.size() == request.send.size()) {
        settled.results.resize(request.results.size());
        return takeAlong(request, When::Now, std::move(settled));
    }
    settled.sent.clear();
    for (const std::string& lost : objections)
        settled.results.push_back({std::nullopt, lost, {}, {}});
    return Reply{When::Now, std::move(settled)};
}

} // namespace dsmsg::queues
