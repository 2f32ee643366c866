// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/Errands.h"

#include "core/base/Cbor.h"

namespace dsmsg::node {

namespace {

/// Longer than any order takes.
constexpr Duration patience = std::chrono::seconds(30);

net::Parcel parcelOf(ParcelKind kind, std::uint64_t number, std::string_view content)
{
    CborWriter out(content.size() + 32);
    out.unsignedInteger(number);
    out.bytes(content);
    return {static_cast<std::uint64_t>(kind), out.take()};
}

} // namespace

void Errands::run(ServerId leader, std::string_view request, const replica::AnswerTo<AskLeader>& answer)
{
    const std::uint64_t number = ++lastNumber_;
    if (!hub_.pass(leader, parcelOf(ParcelKind::Request, number, request)))
        return answer(Error{Error::Kind::NotFound, "the leader cannot be reached from this node"});
    open_.emplace(number, Open{leader, clock_.now() + patience, answer});
}

void Errands::received(ServerId from, const net::Parcel& parcel)
{
    CborReader in(parcel.bytes);
    const std::uint64_t number = in.unsignedInteger();
    std::string content(in.bytes());
    if (!in.finished())
        return;
    if (parcel.kind == static_cast<std::uint64_t>(ParcelKind::Request))
        return serve(from, number, std::move(content));
    const auto found = open_.find(number);
    if (found == open_.end() || found->second.leader != from)
        return;
    const auto answer = std::move(found->second.answer);
    open_.erase(found);
    answer(std::move(content));
}

void Errands::serve(ServerId from, std::uint64_t number, std::string request)
{
    if (!front_)
        return;
    front_(std::move(request), [this, post = post_, from, number](std::string answer) {
        post([this, from, number, answer = std::move(answer)] {
            hub_.pass(from, parcelOf(ParcelKind::Answer, number, answer));
        });
    });
}

template <class Condition>
void Errands::giveUp(const Condition& condition, const char* why)
{
    std::vector<replica::AnswerTo<AskLeader>> answers;
    std::erase_if(open_, [&](auto& entry) {
        const bool over = condition(entry.second);
        if (over)
            answers.push_back(std::move(entry.second.answer));
        return over;
    });
    for (const auto& answer : answers)
        answer(Error{Error::Kind::Busy, why});
}

void Errands::lost(ServerId leader)
{
    giveUp([leader](const Open& open) { return open.leader == leader; },
           "the leader is gone; whether it has carried out the order is not known");
}

void Errands::expire()
{
    giveUp([now = clock_.now()](const Open& open) { return open.deadline <= now; },
           "the leader did not answer in time; whether it has carried out the order is not known");
}

void Errands::stop()
{
    giveUp([](const Open&) { return true; }, "this node is shutting down");
}

} // namespace dsmsg::node
