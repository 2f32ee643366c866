// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/hooks/Delivery.h"

#include <QString>
#include <array>

#include "core/base/Json.h"
#include "core/signing/Crypto.h"

namespace dsmsg::api {

namespace {

/// /in recognises only the sources of release 1.0, so that a request gets the same id from every release.
bool isKnownToIntake(const signing::Kind& kind)
{
    return kind.since == Release::V1_0;
}

bool isCredential(std::string_view name)
{
    const auto isIn = [name](std::string_view word) { return name.contains(word); };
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

signing::Parts partsOf(const Request& request)
{
    return {request.headers, request.header("content-type"), request.body, request.query, request.rawPath};
}

std::string asName(std::string text, const HttpLimits& limits)
{
    if (text.size() <= limits.nameBytesMax && isUtf8(text))
        return text;
    return signing::sha256Hex(text);
}

Response responseFor(const signing::Reply& reply, const signing::Kind& kind, const signing::Parts& request,
                     std::string_view key)
{
    // Uses `foreignType`, because the body may echo the request. That type is also sent with a 204.
    return {.status = reply.status,
            .body = signing::bodyOf(reply, kind, request, key),
            .foreignType = std::string(reply.contentType)};
}

std::string deliveryIdOf(const Request& request, const HttpLimits& limits)
{
    const signing::Parts parts = partsOf(request);
    for (const signing::Kind& kind : signing::kinds()) {
        // Any body may have an "id", so only the signature header identifies the kind of source.
        if (!isKnownToIntake(kind) || (kind.id.starts_with("body:") && parts.firstAt(kind.signature).empty()))
            continue;
        if (std::string id = parts.firstAt(kind.id); !id.empty())
            return asName(std::move(id), limits);
    }
    return {};
}

std::optional<Response> challengeAnswer(const Request& request)
{
    const signing::Parts parts = partsOf(request);
    for (const signing::Kind& kind : signing::kinds()) {
        if (!isKnownToIntake(kind) || kind.replies.empty() || parts.firstAt(kind.signature).empty())
            continue;
        if (const auto& reply = signing::replyTo(kind, parts); reply.to == signing::Reply::To::SignedCheck)
            return responseFor(reply, kind, parts);
    }
    return std::nullopt;
}

void keepHeaders(const Request& request, const HttpLimits& limits, messaging::Headers& headers)
{
    const auto given = std::ssize(headers);
    std::size_t bytes = 0;
    for (const auto& [name, text] : headers)
        bytes += name.size() + text.size();
    std::string ownOfConnection; // see RequestFramer::readConnection()
    for (const auto& [name, text] : request.headers) {
        if (name == "proxy-connection")
            ownOfConnection.append(text).append(",");
    }
    for (const auto& header : request.headers) {
        const std::string& name = header.first;
        const auto hasName = [&name](const auto& other) { return sameIgnoringCase(other.first, name); };
        if (isOfConnection(name) || listHolds(ownOfConnection, name) || isCredential(name) || name.empty() ||
            name.size() > limits.nameBytesMax || !isUtf8(name) ||
            std::any_of(headers.begin(), headers.begin() + given, hasName))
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
