// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes for the events of an endpoint (ENDPOINTS.md): a test, the attempts, and replay.
#include "core/api/QueryFlag.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"
#include "core/base/NewUuid.h"
#include "core/front/Drafts.h"
#include "core/queues/state/JobIndex.h"

namespace dsmsg::api {

namespace {

using messaging::queueOfEndpoint;

constexpr std::size_t testIdBytesMax = 64;
constexpr std::size_t testPayloadBytesMax = std::size_t{64} * 1024;

/// Reads a test event. Its id begins with "test:ENDPOINT:", so a customer cannot use up ids of real events.
std::optional<Refusal> readTestEvent(const Request& request, const Caller& caller, replica::Draft& draft)
{
    constexpr std::array<std::string_view, 2> names{"payload", "msg_id"};
    std::array<JsonValue, names.size()> values;
    std::string id = newUuid();
    auto refusal = changeRefusal(request, caller);
    if (!refusal && !request.body.empty())
        refusal = readArguments(request.body, caller.limits(), names, values);
    if (!refusal)
        refusal = readText("msg_id", values[1], testIdBytesMax, id);
    if (values[0].raw.size() > testPayloadBytesMax)
        return Refusal{413, "the payload of a test may have at most " + std::to_string(testPayloadBytesMax) +
                                " bytes"};
    draft.msgId = "test:" + request.segment + ':' + id;
    draft.sender = messaging::endpointNotices;
    draft.recipient = queueOfEndpoint(request.segment);
    draft.payload = values[0].missing() ? R"({"type":"endpoint.test"})" : values[0].raw;
    draft.group = messaging::testGroup;
    draft.priority = messaging::priorityMax;
    return refusal;
}

Response attemptsResponse(std::span<const queues::JobReport> jobs, const std::optional<std::string>& next,
                          bool onlyFailed)
{
    OkJson json;
    json.key("attempts").beginArray();
    for (const queues::JobReport& job : jobs) {
        const messaging::Message& message = job.message->message;
        for (std::size_t left = job.history.attempts.size(); left > 0; --left) {
            const messaging::Attempt& attempt = job.history.attempts[left - 1];
            if (onlyFailed && attempt.outcome == messaging::outcomes::done)
                continue;
            json.beginObject()
                .field("seq", job.message->seq)
                .field("msg_id", message.msgId)
                .field("topic", message.recipient);
            message.idSpace.empty() ? json.key("id_space").null() : json.field("id_space", message.idSpace);
            writeState(json, job.status);
            writeAttempt(json.field("due", job.due), attempt);
            if (!attempt.answer.isGiven())
                json.key("answer").null();
            json.endObject();
        }
    }
    json.endArray().key("next");
    next ? json.value(std::to_string(messaging::numberIn(*next))) : json.null();
    return json.finish();
}

std::optional<Refusal> readReplayTime(std::string_view name, const JsonValue& value,
                                      std::optional<UnixTime>& time)
{
    if (value.missing())
        return std::nullopt;
    const auto seconds = decodeDouble(value.raw);
    if (!seconds || *seconds < 0)
        return Refusal{400, std::string(name) + " must be a number of seconds since 1970"};
    const auto failure = front::checkUnit(name, time.emplace(timeFromSeconds(*seconds)));
    return failure ? std::optional(refusalOf(*failure)) : std::nullopt;
}

} // namespace

void testEndpoint(const Request& request, const Caller& caller)
{
    queues::SettleJobs test{queueOfEndpoint(request.segment), {}, {}};
    if (const auto refusal = readTestEvent(request, caller, test.send.emplace_back()))
        return caller.refuse(*refusal);
    const auto show = [](const queues::SettledJobs& settled) {
        const queues::SentMessage& sent = settled.sent.front();
        OkJson json;
        json.field("seq", sent.seq).field("msg_id", sent.msgId);
        return json.finish();
    };
    caller.client.settle(std::move(test), caller.answerWith(show, request.rawPath, request.query));
}

void listAttempts(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    queues::ShowJobs list{queueOfEndpoint(request.segment)};
    queues::ShowJob one{list.queue, {}};
    const bool isOne = query->find("id") || query->find("seq");
    bool failed = false;
    auto refusal = readQueryFlag(*query, "failed", failed);
    if (!refusal)
        refusal = isOne ? readJobName(*query, one.job) : readLimit(*query, caller.limits(), list.limit);
    if (refusal)
        return caller.refuse(*refusal);
    if (isOne)
        return caller.administer(request, std::move(one), [failed](const queues::JobReport& job) {
            return attemptsResponse({&job, 1}, {}, failed);
        });
    if (const std::string_view after = query->find("after").value_or(""); !after.empty()) {
        const auto number = decodeCounter(after);
        if (!number)
            return caller.refuse({400, "after must be the value of next from the previous page"});
        list.after = queues::JobIndex::placeOf(Seq(*number));
    }
    list.attempts = failed ? queues::ShowJobs::Attempts::Failed : queues::ShowJobs::Attempts::All;
    caller.administer(request, std::move(list), [](const queues::JobPage& page) {
        return attemptsResponse(page.jobs, page.next, false);
    });
}

void replayEvents(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 6> names{"id", "id_space", "seq", "failed", "since", "until"};
    std::array<JsonValue, names.size()> values;
    const auto& [id, idSpace, seq, failed, since, until] = values;
    queues::ReviveJobs many{queueOfEndpoint(request.segment), {}};
    queues::ChangeJob one{many.queue, {}, queues::ChangeJob::Action::Rerun};
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readArguments(request.body, caller.limits(), names, values);
    const bool isOne = !id.missing() || !seq.missing();
    if (!refusal && isOne && !until.missing())
        refusal = Refusal{400, "until selects among several events; leave it out beside id or seq"};
    if (!refusal && !isOne && !idSpace.missing())
        refusal = Refusal{400, "id_space belongs to an id; give id too, or leave it out"};
    const bool onlyFailed = failed.raw == "true";
    if (!refusal && (isOne == (onlyFailed || !since.missing()) ||
                     (!failed.missing() && failed.kind != JsonKind::Boolean)))
        refusal = Refusal{
            400,
            R"(select the events to replay: one by id or seq, or several by "failed": true, since, or both)"};
    if (!refusal)
        refusal = isOne ? readJobName(id, idSpace, seq, caller.limits(), one.job)
                        : readReplayTime("since", since, many.since);
    if (!refusal)
        refusal = readReplayTime("until", until, many.until);
    if (refusal)
        return caller.refuse(*refusal);
    if (isOne)
        return caller.administer(request, std::move(one),
                                 [](const queues::JobReport&) { return CountedAs{"replayed"}({1}); });
    many.which = onlyFailed ? queues::ReviveJobs::Which::Failed : queues::ReviveJobs::Which::All;
    caller.administer(request, std::move(many), CountedAs{"replayed"});
}

} // namespace dsmsg::api
