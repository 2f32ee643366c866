// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/Graphs.h"

namespace dsmsg::replica {

namespace {

/// Fills in what the stored copies say. Each of `accepted` has its seq, its id and its flags.
Result<void> readCopies(State& state, std::span<const messaging::Marks> marks, std::span<Accepted> accepted)
{
    std::vector<Seq> seqs;
    for (const Accepted& one : accepted) {
        if (!one.duplicate)
            seqs.push_back(one.seq);
    }
    const auto fresh = state.findAll(seqs);
    if (!fresh)
        return fresh.error();
    auto next = fresh->begin();
    for (std::size_t i = 0; i < accepted.size(); ++i) {
        Accepted& one = accepted[i];
        const auto copy =
            next != fresh->end() && next->seq == one.seq ? std::optional(*next++) : state.find(one.seq);
        if (!copy)
            return copy.error();
        if (const std::optional<messaging::StoredMessage>& first = *copy) {
            const std::string id = std::exchange(one.message, Echo::of(first->message)).msgId;
            if (!one.yielded || first->expired)
                one.message.msgId = id;
            one.receipt = {first->term, first->index, {}};
            one.expired = first->expired;
            one.differs = one.duplicate && !one.yielded && first->marks().value_or(marks[i]) != marks[i];
        }
    }
    return {};
}

} // namespace

std::optional<Error> Graphs::lackOfRoom(const SendGraph& request) const
{
    if (request.isFromJob && (!request.principal || request.principal->maySome(messaging::Act::Consume)))
        return std::nullopt; // QueueBatcher judges what workers send
    for (const Draft& draft : request.drafts) {
        if (std::string why = screening_.whyNoRoom(draft.recipient); !why.empty())
            return Error{Error::Kind::LimitReached,
                         why + ". Keep the ids when you repeat the graph: an earlier attempt may be stored",
                         Code::NoRoom};
    }
    const auto diskFull = leadership_.lackOfRoom(raft::Cost::Grows);
    return diskFull ? std::optional(Error{Error::Kind::DiskFull, diskFull->reason}) : std::nullopt;
}

void Graphs::handle(const SendGraph& request, AnswerTo<SendGraph> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<SentGraph>(*why));
    if (auto why = lackOfRoom(request))
        return answer(std::move(*why));
    std::vector<messaging::Marks> marks;
    marks.reserve(request.drafts.size());
    for (const Draft& draft : request.drafts)
        marks.push_back(marksOf(draft));
    queues_.handle(
        queues::SettleJobs{{}, {}, request.drafts, {}, request.principal},
        [this, marks = std::move(marks), answer = std::move(answer)](FromLeader<queues::SettledJobs> told) {
            if (auto* settled = std::get_if<queues::SettledJobs>(&told))
                describe(std::move(settled->sent), marks, answer);
            else if (auto* redirected = std::get_if<Redirected>(&told))
                answer(std::move(*redirected));
            else
                answer(std::get<Error>(std::move(told)));
        });
}

void Graphs::describe(std::vector<queues::SentMessage> sent, std::vector<messaging::Marks> marks,
                      AnswerTo<SendGraph> answer)
{
    const auto graph = std::make_shared<SentGraph>();
    for (queues::SentMessage& one : sent)
        graph->messages.push_back({one.seq,
                                   {std::move(one.msgId), {}, {}, {}},
                                   true,
                                   one.duplicate,
                                   {},
                                   url_,
                                   false,
                                   false,
                                   one.yielded});
    described_.push_back(std::move(answer));
    engine_.ports().state.ask(
        [this, graph, marks = std::move(marks)](State& state) -> Result<StatePort::Then> {
            if (auto read = readCopies(state, marks, graph->messages); !read)
                return read.error();
            return StatePort::Then([this, graph] {
                if (described_.empty()) // stop() has answered
                    return;
                const Holders holders = engine_.core().holders(engine_.applied().index);
                for (Accepted& one : graph->messages)
                    one.receipt.durableOn = holders;
                const AnswerTo<SendGraph> first = std::move(described_.front());
                described_.pop_front();
                first(std::move(*graph));
            });
        });
}

void Graphs::stop(const std::string& why)
{
    for (const AnswerTo<SendGraph>& answer : std::exchange(described_, {}))
        answer(Error{Error::Kind::Busy, why});
}

} // namespace dsmsg::replica
