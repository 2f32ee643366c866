// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Payload.h"

#include <QByteArray>
#include <algorithm>
#include <array>
#include <optional>

#include "core/base/HeaderText.h"
#include "core/base/Json.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::messaging {

namespace {

/// The deepest nesting that is accepted as JSON. A deeper body counts as text.
constexpr std::uint32_t formDepthMax = 256;
constexpr std::string_view jsonType = "application/json";
constexpr std::string_view unknownType = "application/octet-stream";
/// curl's default content type for any body, so it may stand for JSON. No real form begins like JSON.
constexpr std::string_view formType = "application/x-www-form-urlencoded";

/// Whether a body of this type may be plain JSON. "charset=utf-8" changes nothing: JSON is always UTF-8.
bool meansJson(std::string_view contentType)
{
    const std::string_view type = mediaType(contentType);
    const std::size_t parameters = contentType.find(';');
    const std::string_view parameter =
        parameters == std::string_view::npos ? "" : withoutBlanks(contentType.substr(parameters + 1));
    return type.empty() || sameIgnoringCase(type, formType) ||
           (sameIgnoringCase(type, jsonType) &&
            (parameter.empty() || sameIgnoringCase(parameter, "charset=utf-8") ||
             sameIgnoringCase(parameter, "charset=\"utf-8\"")));
}

/// Whether `text` may stand in a Content-Type header.
bool isType(std::string_view text)
{
    const auto isPlain = [](char c) { return c >= ' ' && c <= '~'; };
    return text.contains('/') && text.size() <= 256 && std::ranges::all_of(text, isPlain);
}

/// `value` with the whitespace around it if it is the last member of `object`; otherwise unchanged.
std::string_view withBlanks(std::string_view object, std::string_view value)
{
    const auto begin = static_cast<std::size_t>(value.data() - object.data());
    const std::size_t close = object.rfind('}');
    const std::string_view after = object.substr(begin + value.size(), close - begin - value.size());
    if (after.find_first_not_of(" \t\r\n") != std::string_view::npos)
        return value;
    const std::size_t colon = object.rfind(':', begin);
    return object.substr(colon + 1, close - colon - 1);
}

/// Decodes the JSON form of bytes (Payload.h). None: the payload is not in that form.
std::optional<Body> unwrapped(std::string_view payload)
{
    constexpr std::array<std::string_view, 4> names{"content_type", "json", "text", "base64"};
    std::array<JsonValue, 4> values;
    OtherMembers others;
    if (!readMembers(payload, formDepthMax, names, values, &others) || !others.first.empty() ||
        values[0].kind != JsonKind::String)
        return std::nullopt;
    const auto& [type, json, text, base64] = values;
    const auto contentType = decodeString(type.raw);
    const auto present =
        std::ranges::count_if(values, [](const JsonValue& value) { return value.kind != JsonKind::Absent; });
    if (!contentType || !isType(*contentType) || present != 2)
        return std::nullopt;
    if (json.kind != JsonKind::Absent)
        return Body{*contentType, std::string(withBlanks(payload, json.raw))};
    const JsonValue& content = text.kind != JsonKind::Absent ? text : base64;
    auto bytes = content.kind == JsonKind::String ? decodeString(content.raw) : std::nullopt;
    if (!bytes)
        return std::nullopt;
    if (text.kind != JsonKind::Absent)
        return Body{*contentType, std::move(*bytes)};
    const auto decoded = QByteArray::fromBase64Encoding(
        QByteArray::fromRawData(bytes->data(), static_cast<qsizetype>(bytes->size())),
        QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(Body{*contentType, decoded.decoded.toStdString()}) : std::nullopt;
}

bool isJsonText(std::string_view bytes)
{
    return !bytes.empty() && readValue(bytes, formDepthMax).ok();
}

} // namespace

Body storedFormOf(std::string_view contentType, std::string_view bytes)
{
    const bool json = isJsonText(bytes);
    if (json && meansJson(contentType) && !unwrapped(bytes))
        return {{}, std::string(bytes)};
    return {std::string(isType(contentType) ? contentType
                        : json              ? jsonType
                                            : unknownType),
            std::string(bytes)};
}

Body storedFormOf(std::string_view json)
{
    auto body = json.starts_with(R"({"content_type":")") ? unwrapped(json) : std::nullopt;
    if (body && jsonFormOf(body->contentType, body->bytes) == json)
        return std::move(*body);
    return {{}, std::string(json)};
}

std::string jsonFormOf(std::string_view contentType, std::string_view payload)
{
    if (contentType.empty())
        return std::string(payload);
    std::string form;
    form.reserve(payload.size() + payload.size() / 3 + 128);
    JsonWriter json(form);
    json.beginObject().field("content_type", contentType);
    if ((mediaType(contentType).ends_with("json") || meansJson(contentType)) && isJsonText(payload)) {
        json.key("json").raw(payload);
    } else if (isUtf8(payload)) {
        json.field("text", payload);
    } else {
        const QByteArray encoded =
            QByteArray::fromRawData(payload.data(), static_cast<qsizetype>(payload.size())).toBase64();
        json.key("base64").raw('"' + encoded.toStdString() + '"');
    }
    json.endObject();
    return form;
}

Body bodyOf(std::string_view contentType, std::string_view payload)
{
    if (!contentType.empty())
        return {std::string(contentType), std::string(payload)};
    auto body = unwrapped(payload);
    return body ? std::move(*body) : Body{std::string(jsonType), std::string(payload)};
}

} // namespace dsmsg::messaging
