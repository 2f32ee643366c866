// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/FollowUps.h"

#include <algorithm>

#include "core/queues/dispatch/Enrolment.h"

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

Result<std::optional<Error>> FollowUps::idConflict(const SettleJobs& request,
                                                   const std::vector<SentMessage>& sent)
{
    using messaging::Difference;
    std::map<messaging::IdHash, messaging::Fingerprint> fresh;
    for (std::size_t i = 0; i < sent.size(); ++i) {
        const messaging::Draft& draft = request.send[i];
        const messaging::Fingerprint own = fingerprintOf(draft);
        const messaging::IdHash id = messaging::hashMessageId(sent[i].msgId, draft.idSpace);
        const auto known = batch_.machine().findId(id);
        if (!known)
            return known.error();
        auto stored = *known ? batch_.reader().bySeq(**known) : std::optional<messaging::StoredMessage>();
        if (!stored)
            return stored.error();
        const auto inBatch = batch_.used().sent.find(id);
        if (*stored && draft.group.empty()) // it may have inherited one
            (*stored)->message.group.clear();
        const messaging::Fingerprint first = *stored ? fingerprintOf(**stored, own)
                                             : inBatch != batch_.used().sent.end()
                                                 ? inBatch->second
                                                 : fresh.try_emplace(id, own).first->second;
        const Difference difference = differenceOf(first, own);
        if (difference == Difference::Recipient ||
            (difference == Difference::Content && !draft.keepFirst && !isOutputId(draft.msgId)))
            return std::optional(
                Error{Error::Kind::Refused, idBelongsToAnother(draft.msgId, difference) +
                                                ". Nothing was settled and nothing was sent"});
    }
    batch_.used().sent.merge(fresh);
    return std::optional<Error>();
}

Result<std::optional<Error>> FollowUps::staleOutput(const SettleJobs& request, std::vector<SentMessage>& sent)
{
    const auto isRerun = [&](const JobResult& result) {
        return batch_.ledger().histories().wasReopened(request.queue, result.lease.seq) &&
               batch_.jobOf(batch_.decision(request.queue), result.lease.seq);
    };
    const auto rerun = sent.empty() ? request.results.end() : std::ranges::find_if(request.results, isRerun);
    if (request.results.empty() ||
        (batch_.machine().applied().forgetting.forgotten == 0 && rerun == request.results.end()))
        return std::optional<Error>();
    const auto seqOf = [](const JobResult& result) { return result.lease.seq; };
    const Seq newestJob = seqOf(std::ranges::max(request.results, {}, seqOf));
    const Seq oldestJob = seqOf(std::ranges::min(request.results, {}, seqOf));
    for (std::size_t i = 0; i < sent.size(); ++i) {
        const messaging::Draft& draft = request.send[i];
        if (!isOutputId(draft.msgId))
            continue;
        const auto known = batch_.machine().findId(messaging::hashMessageId(draft.msgId, draft.idSpace));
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
        const auto first = batch_.reader().bySeq(**known);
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

Result<std::optional<Reply>> FollowUps::yieldToFlow(const SettleJobs& request, SettledJobs& settled)
{
    const JobOptionTable& options = batch_.state().options();
    std::set<JobOptionTable::Name> names;
    for (const messaging::Draft& draft : request.send) {
        if (!draft.job || !draft.job->isUniqueForFlow())
            continue;
        const auto known = batch_.machine().findId(messaging::hashMessageId(draft.msgId, draft.idSpace));
        if (!known)
            return known.error();
        const JobOptionTable::Name name = options.nameOf(draft.job->unique, draft.recipient, draft.idSpace);
        if (batch_.used().flowNames.contains(name))
            return std::optional(Reply{When::NextBatch});
        names.insert(name);
        std::string queue;
        batch_.ledger().forEachQueueOf(
            draft.recipient, [&](const QueueHead& head) { queue = queue.empty() ? head.name : queue; });
        const Seq holder = *known ? Seq()
                                  : batch_.state().holderOf(name, queue.empty() ? draft.recipient : queue,
                                                            batch_.time().stamp);
        if (!holder)
            continue;
        for (SentMessage& message : settled.sent)
            message = {std::move(message.msgId), holder, true, true};
        return std::optional(Reply{When::Now, std::move(settled)});
    }
    batch_.used().flowNames.merge(names);
    return std::optional<Reply>();
}

Result<std::vector<SentMessage>> FollowUps::sentBefore(const SettleJobs& request)
{
    const bool isDone = std::ranges::none_of(request.results, [&](const JobResult& result) {
        return mayHaveOutput(request, result) &&
               batch_.jobOf(batch_.decision(request.queue), result.lease.seq);
    });
    std::vector<SentMessage> sent;
    for (const messaging::Draft& draft : request.send) {
        const auto known = batch_.machine().findId(messaging::hashMessageId(draft.msgId, draft.idSpace));
        if (!known)
            return known.error();
        if (const std::optional<Seq> seq = *known)
            sent.push_back({draft.msgId, *seq, true});
        else if (draft.job && draft.job->yields() && isDone) { // a yielded message stores no id
            const JobOptionTable& options = batch_.state().options();
            const auto holder =
                options.next(options.nameOf(draft.job->unique, draft.recipient, draft.idSpace));
            sent.push_back({draft.msgId, holder ? holder->seq : Seq(), true, true});
        }
    }
    return sent;
}

} // namespace dsmsg::queues
