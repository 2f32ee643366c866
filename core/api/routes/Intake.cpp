// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes in webhooks and events with any body, from senders that know nothing of dsmsg, and serves that body
// again.
#include <array>

#include "core/api/PageReader.h"
#include "core/api/QueryFlag.h"
#include "core/api/SingleWrites.h"
#include "core/api/hooks/Delivery.h"
#include "core/api/json/DraftReader.h"
#include "core/api/json/OutcomeJson.h"
#include "core/api/json/Seconds.h"
#include "core/api/routes/Handlers.h"
#include "core/base/HeaderText.h"
#include "core/base/Json.h"
#include "core/http/Credentials.h"
#include "core/messaging/Payload.h"

namespace dsmsg::api {

namespace {

/// The source and the id of a CloudEvent, which are unique together (CloudEvents 1.0.2, section 3.1.1).
struct EventName
{
    std::string source;
    std::string id;
};

/// Reads both from the headers, percent-encoded (HTTP binding, section 3.1.3.2), or from the body.
EventName eventNameOf(const Request& request, const HttpLimits& limits)
{
    const auto decoded = [&](std::string_view header) {
        auto text = http::decodePercent(request.header(header));
        return text ? std::move(*text) : std::string(request.header(header));
    };
    if (!request.header("ce-id").empty())
        return {decoded("ce-source"), decoded("ce-id")};
    if (!sameIgnoringCase(mediaType(request.header("content-type")), "application/cloudevents+json"))
        return {};
    constexpr std::array<std::string_view, 2> names{"source", "id"};
    std::array<JsonValue, 2> values;
    if (!readMembers(request.body, limits.jsonDepthMax, names, values))
        return {};
    const auto text = [](const JsonValue& value) {
        const auto read = value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
        return read.value_or(std::string());
    };
    return {text(values[0]), text(values[1])};
}

std::optional<Refusal> readIntakeTimes(const Query& query, replica::Draft& draft)
{
    if (const auto ttl = query.find("ttl")) {
        const auto seconds = parseSeconds(*ttl);
        draft.ttl = seconds ? durationFromSeconds(*seconds) : std::nullopt;
        if (!draft.ttl)
            return Refusal{400, "ttl must be a positive number of seconds, at most 5e11"};
    }
    if (const auto delay = query.find("delay")) {
        const auto seconds = parseSeconds(*delay);
        if (!seconds || *seconds < 0)
            return Refusal{400, "delay must be a number of seconds, 0 or more"};
        draft.delay = timeFromSeconds(*seconds).time_since_epoch();
    }
    return readTime(query, "at", draft.at);
}

/// Replaces the source of a CloudEvent by the token's name, if the token may not send as that source. The
/// source then becomes part of the id, so that the events of two sources stay distinct.
EventName fittedTo(const Caller& caller, const Request& request, EventName event)
{
    const messaging::TokenPtr& token = caller.client.principal().token();
    if (!token || event.source.empty() || token->whyNotSend(event.source, request.segment).empty())
        return event;
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (query && query->find("sender"))
        return event;
    return {token->name,
            event.id.empty() ? std::string() : asName(event.source + ' ' + event.id, caller.limits())};
}

std::optional<Refusal> readIntake(const Request& request, const Caller& caller, const EventName& event,
                                  replica::Draft& draft)
{
    const HttpLimits& limits = caller.limits();
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    if (request.body.size() > limits.payloadBytesMax)
        return Refusal{413, "the body is larger than " + std::to_string(limits.payloadBytesMax) + " bytes"};
    draft.recipient = request.segment;
    draft.sender = query->find("sender").value_or(event.source.empty() ? std::string(messaging::unnamedSender)
                                                                       : event.source);
    if (const auto id = query->find("msg_id"))
        draft.msgId = *id;
    else if (!event.id.empty())
        draft.msgId = event.id;
    else if (const std::string_view webhook = request.header("webhook-id"); !webhook.empty())
        draft.msgId = webhook;
    else
        draft.msgId = request.idempotencyKey();
    if (auto refusal = readIntakeTimes(*query, draft))
        return refusal;
    if (!setPriority(draft.priority, parseSeconds(query->find("priority").value_or("0"))))
        return Refusal{400, std::string("priority") + priorityComplaint};
    if (auto refusal = readQueryFlag(*query, "keep_first", draft.keepFirst))
        return refusal;
    draft.key = query->find("key").value_or(std::string());
    draft.group = query->find("group").value_or(std::string());
    if (!isUtf8(draft.msgId) || !isUtf8(draft.sender) || !isUtf8(draft.key) || !isUtf8(draft.group))
        return Refusal{400, "the id, the sender, the key and the group must be UTF-8"};
    for (const std::string_view header : query->findAll("header")) {
        const std::size_t colon = std::min(header.find(':'), header.size());
        if (!header.empty())
            draft.headers.emplace_back(header.substr(0, colon),
                                       header.substr(std::min(colon + 1, header.size())));
    }
    // The C++ client puts a message's headers in the query. Its HTTP headers are Qt's, and are not kept.
    if (!request.header("user-agent").starts_with("dsmsg/"))
        keepHeaders(request, limits, draft.headers);
    messaging::Body body = messaging::storedFormOf(request.header("content-type"), request.body);
    draft.contentType = std::move(body.contentType);
    draft.payload = std::move(body.bytes);
    return std::nullopt;
}

/// A message on its way to the log.
struct Intake
{
    Caller caller;
    bool seesPeers = true;
    bool offersBasic = false;
    /// Sent instead when the id belongs to another message; may be null.
    std::shared_ptr<replica::Draft> otherwise{};

    void send(replica::Draft&& draft) const
    {
        const auto then = [intake = *this](const replica::SendResult& result) { intake.settled(result); };
        if (const auto failure = caller.services.singleWrites.forward(std::move(draft), caller.client, then))
            caller.refuse(refusalOf(*failure));
    }

    void settled(const replica::SendResult& result) const
    {
        const auto* denied = std::get_if<replica::Denied>(&result);
        if (otherwise && denied != nullptr && denied->cause == replica::Denied::Cause::Conflict)
            return Intake{caller, seesPeers, offersBasic}.send(std::move(*otherwise));
        Response response = SingleWrites::answerTo(result, {{}, acceptedResponse}, {}, seesPeers);
        response.offersBasic = offersBasic;
        caller.answer(std::move(response));
    }
};

} // namespace

/// Answers when a majority has the message on disk.
void takeIn(const Request& request, const Caller& caller)
{
    if (auto answer = challengeAnswer(request))
        return caller.answer(std::move(*answer));
    const EventName event = fittedTo(caller, request, eventNameOf(request, caller.limits()));
    replica::Draft draft;
    if (const auto refusal = readIntake(request, caller, event, draft))
        return caller.refuse(*refusal);
    Intake intake{caller, request.seesPeers, http::awaitsChallenge(request)};
    const std::string deliveryId = draft.msgId.empty() ? deliveryIdOf(request, caller.limits()) : "";
    const bool isDelivery = !deliveryId.empty();
    if (isDelivery) {
        draft.msgId = deliveryId;
        draft.keepFirst = true; // a known source may repeat a delivery with a changed body
    }
    // An id may be unique only within a scope: a source delivers an event to several addresses under one id,
    // and two sources of CloudEvents may both count from 1.
    const std::string& scope = isDelivery ? draft.recipient : event.source;
    if (std::string scoped = scope + ' ' + draft.msgId;
        (isDelivery || (!scope.empty() && draft.msgId == event.id)) &&
        scoped.size() <= caller.limits().nameBytesMax) {
        intake.otherwise = std::make_shared<replica::Draft>(draft);
        intake.otherwise->msgId = std::move(scoped);
    }
    intake.send(std::move(draft));
}

void readBody(const Request& request, const Caller& caller)
{
    const Seq seq(decodeCounter(request.segment).value_or(0));
    if (!seq)
        return caller.refuse({400, "name the message by its seq: /messages/12/body"});
    const auto stored = caller.reader().bySeq(seq);
    if (!stored)
        return caller.refuse(readRefusal(stored.error()));
    if (!*stored || (*stored)->expired)
        return caller.refuse({404, "this node has no message with the seq " + std::to_string(seq.value)});
    if ((*stored)->message.payload.size() > front::smallBufferBytesMax) {
        if (const auto admitted = caller.services.answers.admitLarge(caller.client.account()); !admitted)
            return caller.refuse(readRefusal(admitted.error()));
    }
    messaging::Body body = messaging::bodyOf((*stored)->message.contentType, (*stored)->message.payload);
    Response response;
    response.body = std::move(body.bytes);
    response.foreignType = std::move(body.contentType);
    caller.answer(std::move(response));
}

} // namespace dsmsg::api
