// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/StoredBody.h"

#include <QByteArray>
#include <algorithm>
#include <array>
#include <optional>

#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/http/HeaderText.h"

namespace dsmsg::http {

namespace {

constexpr std::string_view jsonType = "application/json";
constexpr std::string_view unknownType = "application/octet-stream";
/// What curl says of any text unless it is told otherwise. No form begins like JSON.
constexpr std::string_view formType = "application/x-www-form-urlencoded";

/// JSON is UTF-8, whether its type says so or not.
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

/// Fit for a header, whoever wrote it.
bool isType(std::string_view text)
{
    const auto isPlain = [](char c) { return c >= ' ' && c <= '~'; };
    return text.find('/') != std::string_view::npos && text.size() <= 256 &&
           std::ranges::all_of(text, isPlain);
}

/// The value of the last member of `object`, with what stands around it; of another one, as it is.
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

/// None: the payload is no body in other clothes.
std::optional<StoredBody> unwrapped(std::string_view payload, std::uint32_t depthMax)
{
    constexpr std::array<std::string_view, 4> names{"content_type", "json", "text", "base64"};
    std::array<JsonValue, 4> values;
    OtherMembers others;
    if (!readMembers(payload, depthMax, names, values, &others) || !others.first.empty() ||
        values[0].kind != JsonKind::String)
        return std::nullopt;
    const auto& [type, json, text, base64] = values;
    const auto contentType = decodeString(type.raw);
    const auto present =
        std::ranges::count_if(values, [](const JsonValue& value) { return value.kind != JsonKind::Absent; });
    if (!contentType || !isType(*contentType) || present != 2)
        return std::nullopt;
    if (json.kind != JsonKind::Absent)
        return StoredBody{*contentType, std::string(withBlanks(payload, json.raw))};
    const JsonValue& content = text.kind != JsonKind::Absent ? text : base64;
    auto bytes = content.kind == JsonKind::String ? decodeString(content.raw) : std::nullopt;
    if (!bytes)
        return std::nullopt;
    if (text.kind != JsonKind::Absent)
        return StoredBody{*contentType, std::move(*bytes)};
    const auto decoded = QByteArray::fromBase64Encoding(
        QByteArray::fromRawData(bytes->data(), static_cast<qsizetype>(bytes->size())),
        QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(StoredBody{*contentType, decoded.decoded.toStdString()}) : std::nullopt;
}

} // namespace

std::string payloadOf(std::string_view contentType, std::string_view bytes, std::uint32_t jsonDepthMax)
{
    const bool isJson = !bytes.empty() && readValue(bytes, jsonDepthMax).ok();
    if (isJson && meansJson(contentType) && !unwrapped(bytes, jsonDepthMax))
        return std::string(bytes);
    std::string_view type = isType(contentType) ? contentType : isJson ? jsonType : unknownType;
    std::string payload;
    payload.reserve(bytes.size() + bytes.size() / 3 + 128);
    JsonWriter json(payload);
    json.beginObject().field("content_type", type);
    const std::string_view kind = mediaType(type);
    if (isJson && (kind.ends_with("json") || meansJson(type))) {
        json.key("json").raw(bytes);
    } else if (isUtf8(bytes)) {
        json.field("text", bytes);
    } else {
        const QByteArray encoded =
            QByteArray::fromRawData(bytes.data(), static_cast<qsizetype>(bytes.size())).toBase64();
        json.key("base64").raw('"' + encoded.toStdString() + '"');
    }
    json.endObject();
    return payload;
}

StoredBody bodyOf(std::string_view payload, std::uint32_t jsonDepthMax)
{
    return unwrapped(payload, jsonDepthMax).value_or(StoredBody{std::string(jsonType), std::string(payload)});
}

} // namespace dsmsg::http
