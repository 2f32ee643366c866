// SPDX-License-Identifier: MIT
#include "core/client/BodyJson.h"

#include <algorithm>

#include "core/client/JsonText.h"

namespace dsmsg::client {

namespace {

constexpr qsizetype contentTypeMax = 256;

/// Quotes `text` exactly as a node does. Unlike jsonString(), a node does not use the escapes \b and \f.
QByteArray nodeString(std::string_view text)
{
    constexpr std::string_view meant = "\"\\\n\r\t";
    constexpr std::string_view letters = "\"\\nrt";
    QByteArray json = "\"";
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::size_t special = findSpecial(text, at);
        json.append(text.data() + at, qsizetype(special - at));
        at = special;
        if (at == text.size())
            break;
        if (const std::size_t which = meant.find(text[at]); which != std::string_view::npos)
            json.append('\\').append(letters[which]);
        else
            json.append("\\u00").append(QByteArray(1, text[at]).toHex());
    }
    return json + '"';
}

bool isContentType(const QByteArray& text)
{
    return text.contains('/') && text.size() <= contentTypeMax &&
           std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

/// `value` with the whitespace around it, if it is the last member of `object`: that is part of the body.
QByteArray withItsBlanks(const QByteArray& object, std::string_view value)
{
    const qsizetype begin = value.data() - object.constData();
    const qsizetype end = begin + qsizetype(value.size());
    if (object.sliced(end).trimmed() != "}")
        return bytesOf(value);
    return object.first(object.lastIndexOf('}')).sliced(object.lastIndexOf(':', begin) + 1);
}

} // namespace

QByteArray payloadOf(const Body& body)
{
    return "{\"content_type\":" + jsonString(QString::fromLatin1(body.contentType)) +
           (QByteArrayView(body.bytes).isValidUtf8() ? ",\"text\":" + nodeString(viewOf(body.bytes))
                                                     : ",\"base64\":\"" + body.bytes.toBase64() + '"') +
           '}';
}

Body bodyOf(const QByteArray& payload)
{
    const JsonObject object(payload);
    const QByteArray type = textOf(object["content_type"]).toUtf8();
    if (object.end() - object.begin() == 2 && isContentType(type)) {
        if (const JsonValue json = object["json"]; json.kind != JsonKind::Absent)
            return {withItsBlanks(payload, json.raw), type};
        if (const JsonValue text = object["text"]; text.kind == JsonKind::String)
            return {textOf(text).toUtf8(), type};
        if (const JsonValue base64 = object["base64"]; base64.kind == JsonKind::String)
            if (const auto bytes = QByteArray::fromBase64Encoding(textOf(base64).toUtf8(),
                                                                  QByteArray::AbortOnBase64DecodingErrors))
                return {*bytes, type};
    }
    return {payload, QByteArrayLiteral("application/json")};
}

} // namespace dsmsg::client
