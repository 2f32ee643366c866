// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/hooks/Delivery.h"

#include <QCryptographicHash>
#include <QString>
#include <array>

#include "core/base/Json.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

std::string jsonTextAt(std::string_view path, std::string_view json, std::uint32_t depthMax)
{
    std::array<JsonValue, 1> value;
    for (std::size_t begin = 0; begin <= path.size();) {
        const std::size_t end = std::min(path.find('.', begin), path.size());
        const std::array name{path.substr(begin, end - begin)};
        value = {};
        if (!readMembers(json, depthMax, name, value) || value[0].missing())
            return {};
        json = value[0].raw;
        begin = end + 1;
    }
    if (value[0].kind == JsonKind::String)
        return decodeString(json).value_or(std::string(json));
    return std::string(value[0].kind == JsonKind::Number ? json : std::string_view());
}

std::string decodedField(std::string_view text)
{
    return QByteArray::fromPercentEncoding(QByteArray(text.data(), qsizetype(text.size())).replace('+', ' '))
        .toStdString();
}

std::string textAt(std::string_view place, const Request& request, const HttpLimits& limits)
{
    std::string what(place.substr(place.find(':') + 1));
    if (place.starts_with("header:")) {
        std::ranges::transform(what, what.begin(), toLowerAscii);
        return std::string(deliveryHeader(request, what));
    }
    // By default curl sends JSON with the content type of a form.
    if (!hasFormBody(request) || request.body.starts_with('{'))
        return jsonTextAt(what, request.body, limits.jsonDepthMax);
    const messaging::Headers fields = formFieldsOf(request.body);
    for (const auto& [name, text] : fields) {
        if (name == what)
            return text;
        if (what.starts_with(name + '.')) // GitHub's form has its JSON in the field "payload"
            return jsonTextAt(std::string_view(what).substr(name.size() + 1), text, limits.jsonDepthMax);
    }
    return {};
}

bool isCredential(std::string_view name)
{
    const auto isIn = [name](std::string_view word) { return name.find(word) != std::string_view::npos; };
    constexpr std::array<std::string_view, 12> words{"auth-",   "-auth",  "authorization", "authentication",
                                                     "cookie",  "secret", "password",      "api-key",
                                                     "api_key", "apikey", "oidc",          "jwt"};
    return std::ranges::any_of(words, isIn) || name == "auth" ||
           ((name.ends_with("token") || name.ends_with("-key") || isIn("access-key")) &&
            !isIn("idempotency"));
}

/// True for headers of the connection, and for those of the body, which is stored decoded and with its type.
bool isOfConnection(std::string_view name)
{
    return name.starts_with("x-forwarded-") || name.starts_with("proxy-") ||
           isOneOf(name, {"host", "connection", "keep-alive", "te", "trailer", "transfer-encoding", "upgrade",
                          "http2-settings", "expect", "forwarded", "via", "x-real-ip", "accept",
                          "accept-encoding", "prefer", "content-length", "content-encoding", "content-type"});
}

} // namespace

std::string_view deliveryHeader(const Request& request, std::string_view lowerName)
{
    constexpr std::string_view standard = "webhook-";
    const std::string_view text = request.header(lowerName);
    if (text.empty() && lowerName.starts_with("x-shopify-"))
        return request.header(lowerName.substr(2));
    if (!text.empty() || !lowerName.starts_with(standard))
        return text;
    return request.header("svix-" + std::string(lowerName.substr(standard.size())));
}

std::string asName(std::string text, const HttpLimits& limits)
{
    if (text.size() <= limits.nameBytesMax && isUtf8(text))
        return text;
    return QCryptographicHash::hash(QByteArray::fromStdString(text), QCryptographicHash::Sha256)
        .toHex()
        .toStdString();
}

std::string nameAt(std::string_view place, const Request& request, const HttpLimits& limits)
{
    return place.empty() ? std::string() : asName(textAt(place, request, limits), limits);
}

std::string deliveryIdOf(const Request& request, const HttpLimits& limits)
{
    for (const messaging::HookKind& kind : messaging::hookKinds()) {
        // Any body may have an "id", so only the signature header identifies the kind of source.
        if (kind.id.starts_with("body:") && request.header(kind.header).empty())
            continue;
        if (std::string id = nameAt(kind.id, request, limits); !id.empty())
            return id;
    }
    return {};
}

std::optional<Response> challengeAnswer(const Request& request, const HttpLimits& limits)
{
    if (request.header("x-slack-signature").empty() ||
        jsonTextAt("type", request.body, limits.jsonDepthMax) != "url_verification")
        return std::nullopt;
    Response response;
    JsonWriter(response.body)
        .beginObject()
        .field("challenge", jsonTextAt("challenge", request.body, limits.jsonDepthMax))
        .endObject();
    return response;
}

bool hasFormBody(const Request& request)
{
    return sameIgnoringCase(mediaType(request.header("content-type")), "application/x-www-form-urlencoded");
}

messaging::Headers formFieldsOf(std::string_view form)
{
    constexpr std::size_t fieldsMax = 1000; // the last one holds the rest
    messaging::Headers fields;
    while (!form.empty()) {
        const std::string_view field = fields.size() + 1 < fieldsMax ? form.substr(0, form.find('&')) : form;
        form.remove_prefix(std::min(field.size() + 1, form.size()));
        const std::string_view name = field.substr(0, field.find('='));
        fields.emplace_back(decodedField(name),
                            decodedField(field.substr(std::min(name.size() + 1, field.size()))));
    }
    return fields;
}

void keepHeaders(const Request& request, const HttpLimits& limits, messaging::Headers& headers)
{
    const auto given = std::ssize(headers);
    std::size_t bytes = 0;
    for (const auto& [name, text] : headers)
        bytes += name.size() + text.size();
    for (const auto& header : request.headers) {
        const std::string& name = header.first;
        const auto hasName = [&name](const auto& other) { return sameIgnoringCase(other.first, name); };
        if (isOfConnection(name) || isCredential(name) || name.empty() || name.size() > limits.nameBytesMax ||
            !isUtf8(name) || std::any_of(headers.begin(), headers.begin() + given, hasName))
            continue;
        // Other bytes are ISO 8859-1 by tradition (RFC 9110, section 5.5).
        std::string text = isUtf8(header.second)
                               ? header.second
                               : QString::fromLatin1(QByteArray::fromStdString(header.second)).toStdString();
        if (headers.size() == messaging::headersMax ||
            bytes + name.size() + text.size() > messaging::headerBytesMax)
            continue;
        bytes += name.size() + text.size();
        headers.emplace_back(name, std::move(text));
    }
}

} // namespace dsmsg::api
