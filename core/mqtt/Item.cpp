// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Item.h"

#include <QByteArray>
#include <array>

#include "core/base/Json.h"
#include "core/messaging/Token.h"
#include "core/messaging/sessions/Steps.h"
#include "core/mqtt/codec/Decoder.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::string_view ownMark = "mqtt-";
/// Prefix for the name of a user property that is empty, or could be mistaken for one of these headers.
constexpr std::string_view userMark = "mqtt-user-";
constexpr std::string_view clientHeader = "mqtt-client";
constexpr std::string_view qosHeader = "mqtt-qos";
constexpr std::string_view retainHeader = "mqtt-retain";

struct PropertyHeader
{
    PropertyId id;
    std::string_view name;
};
constexpr std::array<PropertyHeader, 4> propertyHeaders{
    {{PropertyId::PayloadFormat, "mqtt-payload-format"},
     {PropertyId::ContentType, "mqtt-content-type"},
     {PropertyId::ResponseTopic, "mqtt-response-topic"},
     {PropertyId::CorrelationData, "mqtt-correlation-data"}}};

QByteArray bytesOf(std::string_view text)
{
    return QByteArray::fromRawData(text.data(), static_cast<qsizetype>(text.size()));
}

std::string headerTextOf(const Property& property)
{
    if (property.id == PropertyId::PayloadFormat)
        return std::to_string(property.number);
    return property.id == PropertyId::CorrelationData ? bytesOf(property.text).toBase64().toStdString()
                                                      : std::string(property.text);
}

/// Appends a header's text as the property `id`. False: the text, which any sender may write, is not valid.
bool appendHeaderAs(std::string& out, PropertyId id, const std::string& text)
{
    if (id == PropertyId::PayloadFormat)
        appendProperty(out, {id, text == "1" ? 1U : 0U});
    else if (id == PropertyId::CorrelationData)
        appendProperty(out, {id, 0, QByteArray::fromBase64(bytesOf(text)).toStdString()});
    else if (id == PropertyId::ResponseTopic ? isTopicName(text) : isMqttText(text))
        appendProperty(out, {id, 0, text});
    else
        return false;
    return true;
}

} // namespace

messaging::Draft draftOf(const Publish& publish, std::string_view topic, std::string_view client)
{
    messaging::Draft draft;
    draft.recipient = topic;
    draft.headers.reserve(3 + publish.properties.all.size());
    draft.headers.emplace_back(clientHeader, client);
    draft.headers.emplace_back(qosHeader, std::to_string(publish.qos));
    if (publish.retain)
        draft.headers.emplace_back(retainHeader, "1");
    for (const Property& property : publish.properties.all) {
        const auto header = std::ranges::find(propertyHeaders, property.id, &PropertyHeader::id);
        if (header != propertyHeaders.end()) {
            draft.headers.emplace_back(header->name, headerTextOf(property));
        } else if (property.id == PropertyId::User) {
            const bool isMarked = property.text.empty() || property.text.starts_with(ownMark);
            draft.headers.emplace_back(std::string(isMarked ? userMark : "").append(property.text),
                                       property.value);
        } else if (property.id == PropertyId::MessageExpiry && property.number > 0) {
            draft.ttl = std::chrono::seconds(property.number);
        }
    }
    const Property* type = publish.properties.find(PropertyId::ContentType);
    messaging::Body body = messaging::storedFormOf(type != nullptr ? type->text : "", publish.payload);
    const bool isText =
        type == nullptr && body.contentType == "application/octet-stream" && isUtf8(body.bytes);
    draft.contentType = isText ? "text/plain" : std::move(body.contentType);
    draft.payload = std::move(body.bytes);
    return draft;
}

Item::Item(const messaging::StoredMessage& stored)
    : seq(stored.seq)
    , topic(stored.message.recipient)
    , hasTopic(isTopicName(topic))
{
    const messaging::Message& message = stored.message;
    if (message.ttl)
        expires = message.receiveTs + *message.ttl;
    std::vector<PropertyId> written; // a packet has each at most once
    for (const auto& [name, text] : message.headers) {
        const auto header = std::ranges::find(propertyHeaders, name, &PropertyHeader::name);
        if (message.idSpace != messaging::mqttIdSpace &&
            (name == clientHeader || name == qosHeader || name == retainHeader))
            continue; // a worker may have copied them from its job
        if (name == clientHeader) {
            client = text;
        } else if (name == qosHeader) {
            qos = text == "0" ? 0 : text == "1" ? 1 : 2;
        } else if (name == retainHeader) {
            retain = text == "1";
        } else if (header != propertyHeaders.end()) {
            if (std::ranges::count(written, header->id) == 0 && appendHeaderAs(properties, header->id, text))
                written.push_back(header->id);
        } else if (name != messaging::mqttOnlyHeader && isMqttText(name) && isMqttText(text)) {
            appendProperty(properties,
                           {PropertyId::User, 0,
                            std::string_view(name).substr(name.starts_with(userMark) ? userMark.size() : 0),
                            text});
        }
    }
    if (!client.empty()) {
        payload = message.payload;
        return;
    }
    messaging::Body body = messaging::bodyOf(message.contentType, message.payload);
    payload = std::move(body.bytes);
    if (std::ranges::count(written, PropertyId::ContentType) == 0)
        appendHeaderAs(properties, PropertyId::ContentType, body.contentType);
}

Item::Item(const front::UnstoredMessage& message)
    : seq(message.after)
    , topic(message.topic)
    , payload(message.payload)
    , properties(message.properties)
    , client(message.client)
    , qos(0)
    , hasTopic(true)
{
}

} // namespace dsmsg::mqtt
