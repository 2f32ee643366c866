// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/BatchWrites.h"

#include "core/api/AckLevels.h"
#include "core/api/Failures.h"
#include "core/api/json/BatchReader.h"
#include "core/base/JsonWriter.h"
#include "core/front/GraphPublishing.h"

namespace dsmsg::api {

namespace {

constexpr std::size_t resultBytesUsual = 256; ///< what to reserve for a result

/// The code and the reason of a batch whose messages were all denied with that HTTP status.
std::pair<Code, const char*> denialOfBatch(int status)
{
    if (status == 401 || status == 403)
        return {codeOfAnswer(status), "this token may not send any of these messages"};
    if (status == 409)
        return {Code::Conflict, "other messages have these ids"};
    if (status == 507)
        return {Code::NoRoom, "there is no room for these messages"};
    return {Code::Invalid, "no message is valid"};
}

} // namespace

void BatchWrites::submit(const Request& request, const Caller& caller, bool isGraph)
{
    const ReplyTo to = caller.to;
    auto ack = replica::AckLevel::Default;
    if (const auto refusal = readAckParameter(request.query, limits_, ack))
        return sink_.answer(to, refusalResponse(*refusal));
    auto read = readBatch(request.header("content-type"), request.body, limits_);
    if (const auto* refusal = std::get_if<Refusal>(&read))
        return sink_.answer(to, refusalResponse(*refusal));

    auto& messages = std::get<std::vector<DraftOrRefusal>>(read);
    const auto lacksId = [](const DraftOrRefusal& message) {
        const auto* draft = std::get_if<replica::Draft>(&message);
        return draft != nullptr && draft->msgId.empty();
    };
    if (!request.idempotencyKey().empty() && std::ranges::any_of(messages, lacksId))
        return sink_.answer(
            to, refusalResponse({400, "Idempotency-Key names one message, so a retry of these would "
                                      "be stored again; give each message its msg_id"}));
    Group fresh;
    fresh.to = to;
    fresh.query = request.query;
    fresh.path = isGraph ? "/send/graph" : "/send/batch";
    fresh.seesPeers = request.seesPeers;
    fresh.detail = request.prefersMinimal() ? Detail::Minimal : Detail::Whole;
    fresh.slices.resize(messages.size());
    fresh.text.reserve(messages.size() * resultBytesUsual);
    fresh.missing = messages.size();
    const std::uint64_t number = groups_.add(std::move(fresh));
    const auto namesJobs = [](const DraftOrRefusal& message) {
        const auto* draft = std::get_if<replica::Draft>(&message);
        return draft != nullptr && draft->namesJobs();
    };
    if (isGraph || std::ranges::any_of(messages, namesJobs))
        return submitGraph(messages, ack, caller, number);
    for (std::size_t i = 0; i < messages.size(); ++i) {
        std::optional<Refusal> refusal;
        auto* draft = std::get_if<replica::Draft>(&messages[i]);
        if (draft == nullptr)
            refusal = std::get<Refusal>(messages[i]);
        else if (const auto failure = caller.client.publish(std::move(*draft), ack, *this, {number, i}))
            refusal = refusalOf(*failure);
        if (!refusal)
            continue;
        count(*groups_.find(number), *refusal);
        addResult(*groups_.find(number), i, [&](JsonWriter& json) { writeBadRequest(json, *refusal); });
        finishIfComplete(number);
    }
}

void BatchWrites::submitGraph(std::vector<DraftOrRefusal>& messages, replica::AckLevel ack,
                              const Caller& caller, std::uint64_t number)
{
    std::vector<replica::Draft> drafts;
    drafts.reserve(messages.size());
    for (DraftOrRefusal& message : messages) {
        if (auto* draft = std::get_if<replica::Draft>(&message)) {
            drafts.push_back(std::move(*draft));
            continue;
        }
        const replica::SendResult refused = replica::Denied{
            replica::Denied::Cause::Invalid, "message " + std::to_string(drafts.size() + 1) +
                                                 " of the graph: " + std::get<Refusal>(message).reason};
        for (std::size_t i = 0; i < messages.size(); ++i)
            settled({{number, i}, 0, refused});
        return;
    }
    front::publishGraph(caller.client, std::move(drafts), ack, *this, {number, 0});
}

template <class Write>
void BatchWrites::addResult(Group& group, std::size_t position, Write write)
{
    const std::size_t begin = group.text.size();
    JsonWriter json(group.text);
    json.beginObject();
    write(json);
    json.endObject();
    group.slices[position] = {begin, group.text.size() - begin};
    --group.missing;
}

void BatchWrites::settled(const front::Settled& one)
{
    Group* group = groups_.find(one.tag.owner);
    if (!group)
        return;
    count(*group, one.result);
    addResult(*group, static_cast<std::size_t>(one.tag.number),
              [&](JsonWriter& json) { writeResult(json, one.result, group->detail); });
    finishIfComplete(one.tag.owner);
}

void BatchWrites::count(Group& group, const Refusal& refusal)
{
    group.denial = group.denial == 0 || group.denial == refusal.status ? refusal.status : 400;
}

void BatchWrites::count(Group& group, const replica::SendResult& result)
{
    if (const auto* accepted = std::get_if<replica::Accepted>(&result)) {
        if (group.accepted++ == 0 && group.seesPeers)
            group.leaderUrl = *accepted->leaderUrl;
    } else if (const auto* redirected = std::get_if<replica::Redirected>(&result)) {
        if (group.leaderUrl.empty())
            group.leaderUrl = redirected->leaderUrl;
        ++group.refused;
    } else if (const auto* denied = std::get_if<replica::Denied>(&result)) {
        count(group, refusalOf(front::failureOf(*denied)));
    } else {
        const auto& unavailable = std::get<replica::Unavailable>(result);
        ++(unavailable.fate == replica::Unavailable::Fate::Rejected ? group.refused : group.undecided);
        group.diskFull += unavailable.diskFull ? 1 : 0;
    }
}

void BatchWrites::finishIfComplete(std::uint64_t number)
{
    if (groups_.find(number)->missing != 0)
        return;
    if (const auto group = groups_.take(number))
        sink_.answer(group->to, answerTo(*group));
}

Response BatchWrites::answerTo(const Group& group)
{
    const std::size_t unavailable = group.refused + group.undecided;
    // Nothing is in any log, and somebody else would take it: the whole request may go there as it is.
    if (group.accepted == 0 && group.undecided == 0 && !group.leaderUrl.empty())
        return redirectResponse({group.leaderUrl}, group.path, group.query);

    Response response{.minimal = group.detail == Detail::Minimal};
    response.body.reserve(group.text.size() + group.slices.size() + resultBytesUsual);
    JsonWriter json(response.body);
    json.beginObject();
    if (group.accepted == group.slices.size()) {
        json.field("status", "ok");
    } else if (group.accepted != 0) {
        json.field("status", "partial");
    } else {
        const Code obstacle = group.diskFull == unavailable ? Code::DiskFull
                              : group.undecided != 0        ? Code::NoQuorum
                                                            : Code::Unavailable;
        const auto [code, reason] = unavailable != 0 ? std::pair(obstacle, "no message was acknowledged")
                                                     : denialOfBatch(group.denial);
        response.status = statusOf(code);
        if (unavailable != 0)
            response.retryAfter = http::retryAfterSeconds;
        json.field("status", code == Code::Invalid ? "bad_request" : "error").field("code", nameOf(code));
        const bool isFlawedGraph = code == Code::Invalid && group.path == std::string_view("/send/graph");
        json.field("reason",
                   std::string(isFlawedGraph ? "the graph is refused" : reason) + "; see the results");
    }
    if (!group.leaderUrl.empty())
        json.field("leader_url", group.leaderUrl);
    json.key("results").beginArray();
    for (const auto& [begin, size] : group.slices)
        json.raw(std::string_view(group.text).substr(begin, size));
    json.endArray().endObject();
    return response;
}

} // namespace dsmsg::api
