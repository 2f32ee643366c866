// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/MessageJson.h"

#include <QByteArray>
#include <iterator>
#include <type_traits>

#include "core/base/CborBodyWriter.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

/// Whether a large payload would more than double as a JSON string, where a control character takes six
/// bytes. Clients could not read such an answer.
bool swellsAsText(std::string_view payload)
{
    constexpr std::size_t largeBytes = std::size_t{1} << 20;
    if (payload.size() <= largeBytes)
        return false;
    std::size_t added = 0;
    for (const char c : payload) {
        if (c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t')
            ++added;
        else if (static_cast<unsigned char>(c) < ' ')
            added += 5;
    }
    return added > payload.size();
}

std::string base64FormOf(const messaging::Message& message)
{
    const std::string_view bytes = message.payload;
    const QByteArray encoded = QByteArray::fromRawData(bytes.data(), std::ssize(bytes)).toBase64();
    std::string form;
    JsonWriter json(form);
    json.beginObject().field("content_type", std::string_view(message.contentType));
    json.key("base64").raw('"' + encoded.toStdString() + '"');
    json.endObject();
    return form;
}

template <class Writer>
void writePayload(Writer& json, const messaging::Message& message)
{
    if (message.contentType.empty())
        json.key("payload").payload(message.payload);
    else if (swellsAsText(message.payload))
        json.key("payload").payload(base64FormOf(message));
    else
        json.key("payload").payload(messaging::jsonFormOf(message.contentType, message.payload));
}

template <class Writer>
void writeValue(Writer& json, const auto& value)
{
    json.value(value);
}

/// Writes the priority as a CBOR integer. CborBodyWriter would write a signed number as a floating-point one.
void writeValue(CborBodyWriter& cbor, const std::optional<std::int8_t>& priority)
{
    CborWriter number;
    number.integer(priority.value_or(0));
    cbor.elements(number.buffer());
}

/// Writes headers as an object. A repeated name gets an array, because most JSON readers drop duplicate keys.
template <class Writer>
void writeValue(Writer& json, const messaging::Headers& headers)
{
    json.beginObject();
    for (auto header = headers.begin(); header != headers.end(); ++header) {
        const auto isSameName = [&](const auto& other) { return other.first == header->first; };
        if (std::any_of(headers.begin(), header, isSameName))
            continue;
        json.key(std::string_view(header->first));
        if (std::none_of(header + 1, headers.end(), isSameName)) {
            json.value(header->second);
            continue;
        }
        json.beginArray();
        for (auto other = header; other != headers.end(); ++other) {
            if (isSameName(*other))
                json.value(other->second);
        }
        json.endArray();
    }
    json.endObject();
}

/// Writes only the job options that are set, so that a copy of the message can be sent again.
template <class Writer>
void writeValue(Writer& json, const Boxed<messaging::JobOptions>& job)
{
    const messaging::JobOptions& options = *job;
    json.beginObject();
    for (const auto& [name, text] :
         {std::pair("name", &options.name), std::pair("ref", &options.ref),
          std::pair("summary", &options.summary), std::pair("unique", &options.unique),
          std::pair("unique_for", &options.uniqueFor), std::pair("flow", &options.flow),
          std::pair("after_failure", &options.afterFailure)}) {
        if (!text->empty())
            json.field(name, *text);
    }
    if (options.replace)
        json.field("replace", true);
    if (options.failFast)
        json.field("fail_fast", true);
    if (options.attempts)
        json.field("attempts", *options.attempts);
    if (!options.backoff.empty()) {
        json.key("backoff").beginArray();
        for (const Duration pause : options.backoff)
            json.value(pause);
        json.endArray();
    }
    if (!options.after.empty()) {
        json.key("after").beginArray();
        for (const std::string& id : options.after)
            json.value(id);
        json.endArray();
    }
    if (options.maxTime)
        json.field("max_time", *options.maxTime);
    json.endObject();
}

template <class Writer>
void writeProperty(Writer& json, const messaging::Property& property, const auto& value)
{
    if (property.isShown() && messaging::isSet(value))
        writeValue(json.key(property.name), value);
}

} // namespace

std::string messageAsJson(const messaging::StoredMessage& stored)
{
    std::string text;
    JsonWriter json(text);
    writeMessage(json, stored);
    return text;
}

void writeTemplate(JsonWriter& json, const messaging::Message& message)
{
    json.beginObject().field("sender", message.sender).field("recipient", message.recipient);
    writePayload(json, message);
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        writeProperty(json, property, message.*member);
    });
    json.endObject();
}

void beginJob(JsonWriter& json, const messaging::StoredMessage& stored)
{
    const messaging::Message& message = stored.message;
    json.beginObject()
        .field("seq", stored.seq)
        .field("msg_id", message.msgId)
        .field("sender", message.sender);
    writePayload(json, message);
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        // Times and durations are left out: only the queue needs them, not the worker.
        using Value = std::remove_cvref_t<decltype(message.*member)>;
        if constexpr (!std::is_same_v<Value, std::optional<Duration>> &&
                      !std::is_same_v<Value, std::optional<UnixTime>>)
            writeProperty(json, property, message.*member);
    });
}

template <class Writer>
void writeCorrection(Writer& json, const messaging::Correction& correction, UnixTime corrected)
{
    const auto& half = correction.halfWidth;
    json.beginObject()
        .field("applied_offset", correction.appliedOffset)
        .field("method", messaging::toString(correction.method))
        .field("magnitude", std::chrono::abs(correction.appliedOffset))
        .key("accuracy")
        .beginObject()
        .field("confidence_interval", half)
        .field("lower_bound", half ? std::optional(corrected - *half) : std::nullopt)
        .field("upper_bound", half ? std::optional(corrected + *half) : std::nullopt)
        .endObject()
        .field("client_clock", correction.verified ? "verified" : "unverified")
        .endObject();
}

template <class Writer>
void writeReceipt(Writer& json, const replica::Receipt& receipt)
{
    json.beginObject()
        .field("term", receipt.term)
        .field("index", receipt.index)
        .key("durable_on")
        .beginArray();
    for (const std::string& id : *receipt.durableOn)
        json.value(id);
    json.endArray().endObject();
}

template <class Writer>
void writeMessage(Writer& json, const messaging::StoredMessage& stored)
{
    beginMessage(json, stored);
    json.endObject();
}

template <class Writer>
void beginMessage(Writer& json, const messaging::StoredMessage& stored)
{
    const messaging::Message& message = stored.message;
    json.beginObject()
        .field("seq", stored.seq)
        .field("msg_id", message.msgId)
        .field("sender", message.sender)
        .field("recipient", message.recipient);
    writePayload(json, message);
    json.field("ts", message.correctedTs())
        .field("original_ts", message.originalTs)
        .field("corrected_ts", message.correctedTs())
        .field("receive_ts", message.receiveTs)
        .key("correction_metadata");
    writeCorrection(json, message.correction, message.correctedTs());
    json.field("delivery_seq", stored.delivery ? std::optional(stored.delivery) : std::nullopt)
        .field("late", stored.late)
        .field("clamped", message.clamped());
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        writeProperty(json, property, message.*member);
    });
    json.field("term", stored.term).field("index", stored.index);
}

template void writeCorrection(JsonWriter&, const messaging::Correction&, UnixTime);
template void writeReceipt(JsonWriter&, const replica::Receipt&);
template void writeReceipt(CborBodyWriter&, const replica::Receipt&);
template void beginMessage(JsonWriter&, const messaging::StoredMessage&);
template void writeMessage(JsonWriter&, const messaging::StoredMessage&);
template void writeMessage(CborBodyWriter&, const messaging::StoredMessage&);

} // namespace dsmsg::api
