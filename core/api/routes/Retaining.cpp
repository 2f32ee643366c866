// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes that publish as an MQTT client does, and that set and clear retained messages (MQTT.md).
#include "core/api/json/DraftReader.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/NewUuid.h"
#include "core/mqtt/SystemTopics.h"
#include "core/mqtt/codec/Decoder.h"

namespace dsmsg::api {

namespace {

using Retain = front::Client::Retain;

constexpr std::size_t publishedPerRequest = 1000;

std::optional<Refusal> makePublished(const mqtt::Publish& publish, replica::Draft& draft,
                                     std::string_view client = {})
{
    const std::string_view topic = publish.topic;
    if (!mqtt::isTopicName(topic) || topic == messaging::everybody ||
        topic.size() > messaging::topicBytesMax ||
        (topic.starts_with(mqtt::systemPrefix) && !(publish.retain && publish.payload.empty())))
        return Refusal{400, "topic must be a valid MQTT topic, without + or #, and of at most 1024 bytes"};
    draft = mqtt::draftOf(publish, topic, client.empty() ? "(http)" : client);
    return std::nullopt;
}

std::optional<Refusal> readPublished(std::string_view object, const HttpLimits& limits, Retain retain,
                                     replica::Draft& draft)
{
    constexpr std::array<std::string_view, 6> names{"topic", "text", "base64", "qos", "ttl", "headers"};
    std::array<JsonValue, names.size()> values;
    const auto& [givenTopic, text, base64, givenQos, ttl, headers] = values;
    const auto orNull = [](const JsonValue& value) {
        return std::string(value.missing() ? "null" : value.raw);
    };
    std::string topic;
    std::string payload;
    replica::Draft further;
    auto refusal = readArguments(object, limits, names, values);
    for (std::size_t i = 0; i < 3 && !refusal; ++i)
        refusal = readText(names[i], values[i], i == 0 ? messaging::topicBytesMax : limits.bodyBytesMax,
                           i == 0 ? topic : payload);
    if (!refusal)
        refusal = readDraft(R"({"payload":0,"ttl":)" + orNull(ttl) + R"(,"headers":)" + orNull(headers) + '}',
                            DraftForm::Unaddressed, limits, further);
    if (refusal)
        return refusal;
    const std::uint64_t qos = givenQos.missing() ? 1 : decodeCounter(givenQos.raw).value_or(3);
    if (qos > 2)
        return Refusal{400, "qos must be 0, 1 or 2"};
    const auto decoded = QByteArray::fromBase64Encoding(QByteArray::fromStdString(payload),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    if (text.missing() == base64.missing() || (text.missing() && !decoded))
        return Refusal{400,
                       "give the payload either as text or as valid base64; an empty one clears the topic"};
    if (text.missing())
        payload = decoded.decoded.toStdString();
    if (payload.size() > limits.payloadBytesMax)
        return Refusal{413, "the payload is too large; raise --max-payload-bytes on all nodes"};
    std::string client;
    std::erase_if(further.headers, [&client](const auto& header) {
        client = header.first == "mqtt-client" ? header.second : client;
        return header.first == "mqtt-client" || header.first == "mqtt-qos" || header.first == "mqtt-retain";
    });
    refusal = makePublished({topic, payload, 0, std::uint8_t(qos), retain == Retain::Yes}, draft, client);
    draft.ttl = further.ttl;
    std::ranges::move(further.headers, std::back_inserter(draft.headers));
    return refusal;
}

void publishDrafts(const Caller& caller, const std::optional<Refusal>& refusal,
                   std::vector<replica::Draft> drafts, Retain retain)
{
    if (refusal)
        return caller.refuse(*refusal);
    const auto render = [count = drafts.size()](front::Done) {
        OkJson json;
        json.field("stored", count);
        return json.finish();
    };
    caller.client.withBriefSession("http-" + newUuid(), std::move(drafts), retain, caller.answerWith(render));
}

void publishList(const Request& request, const Caller& caller, Retain retain)
{
    std::vector<replica::Draft> drafts;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readList(request.body, caller.limits(), "messages", publishedPerRequest,
                           [&](std::string_view one) {
                               return readPublished(one, caller.limits(), retain, drafts.emplace_back());
                           });
    publishDrafts(caller, refusal, std::move(drafts), retain);
}

} // namespace

void publishMqtt(const Request& request, const Caller& caller)
{
    publishList(request, caller, Retain::No);
}

void setRetained(const Request& request, const Caller& caller)
{
    publishList(request, caller, Retain::Yes);
}

void clearRetained(const Request& request, const Caller& caller)
{
    std::vector<replica::Draft> drafts(1);
    auto refusal = changeRefusal(request, caller);
    if (const auto query = Query::parse(request.query, caller.limits().queryPairsMax); !refusal)
        refusal = makePublished({query->find("topic").value_or(""), {}, 0, 1, true}, drafts.front());
    publishDrafts(caller, refusal, std::move(drafts), Retain::Yes);
}

} // namespace dsmsg::api
