// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/Response.h"

#include <algorithm>
#include <array>
#include <charconv>

#include <QDateTime>
#include <QLocale>

#include "core/base/JsonWriter.h"

namespace dsmsg::http {

namespace {

std::string_view statusLine(int status)
{
    static constexpr auto lines = std::to_array<std::pair<int, std::string_view>>({
        {200, "HTTP/1.1 200 OK\r\n"},
        {101, "HTTP/1.1 101 Switching Protocols\r\n"},
        {204, "HTTP/1.1 204 No Content\r\n"},
        {206, "HTTP/1.1 206 Partial Content\r\n"},
        {307, "HTTP/1.1 307 Temporary Redirect\r\n"},
        {400, "HTTP/1.1 400 Bad Request\r\n"},
        {401, "HTTP/1.1 401 Unauthorized\r\n"},
        {403, "HTTP/1.1 403 Forbidden\r\n"},
        {404, "HTTP/1.1 404 Not Found\r\n"},
        {405, "HTTP/1.1 405 Method Not Allowed\r\n"},
        {408, "HTTP/1.1 408 Request Timeout\r\n"},
        {409, "HTTP/1.1 409 Conflict\r\n"},
        {413, "HTTP/1.1 413 Content Too Large\r\n"},
        {415, "HTTP/1.1 415 Unsupported Media Type\r\n"},
        {417, "HTTP/1.1 417 Expectation Failed\r\n"},
        {426, "HTTP/1.1 426 Upgrade Required\r\n"},
        {429, "HTTP/1.1 429 Too Many Requests\r\n"},
        {431, "HTTP/1.1 431 Request Header Fields Too Large\r\n"},
        {501, "HTTP/1.1 501 Not Implemented\r\n"},
        {503, "HTTP/1.1 503 Service Unavailable\r\n"},
        {507, "HTTP/1.1 507 Insufficient Storage\r\n"},
    });
    const auto found = std::ranges::find(lines, status, [](const auto& line) { return line.first; });
    return found == lines.end() ? "HTTP/1.1 500 Internal Server Error\r\n" : found->second;
}

void appendHeader(std::string& out, std::string_view name, std::string_view text)
{
    out.append(name).append(": ").append(text).append("\r\n");
}

void appendHeader(std::string& out, std::string_view name, std::size_t number)
{
    std::array<char, 24> digits;
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
    appendHeader(out, name, std::string_view(digits.data(), static_cast<std::size_t>(end - digits.data())));
}

/// Appends the CORS headers (Fetch, section 3.2).
void appendCors(std::string& out, const Response& response, std::string_view allowedOrigin)
{
    if (!allowedOrigin.empty())
        appendHeader(out, "Access-Control-Allow-Origin", allowedOrigin);
    const auto takes = [&](std::string_view method) { return response.allow.contains(method); };
    std::string methods = "GET,POST,";
    methods += takes("PUT") ? "PUT," : "";
    methods += takes("DELETE") ? "DELETE," : "";
    appendHeader(out, "Access-Control-Allow-Methods", methods + "OPTIONS");
    // Hooks and CloudEvents have headers of any name. The wildcard covers all but Authorization.
    out += "Access-Control-Allow-Headers: Authorization,*\r\n"
           "Access-Control-Expose-Headers: *\r\n"
           "Access-Control-Max-Age: 86400\r\n";
    if (allowedOrigin != "*")
        out += "Vary: Origin\r\n";
}

} // namespace

Response refusalResponse(const Refusal& refusal)
{
    Response response{.status = refusal.status};
    JsonWriter(response.body)
        .beginObject()
        .field("status", refusal.status == 400 ? "bad_request" : "error")
        .field("code", nameOf(refusal.code()))
        .field("reason", refusal.reason)
        .field("message", refusal.reason)
        .endObject();
    if (refusal.status == 429 || refusal.status == 503)
        response.retryAfter = std::max(refusal.retryAfter, retryAfterSeconds);
    response.endsConnection = refusal.endsConnection;
    return response;
}

/// An EventSource must get an answer after which it reconnects, so the text of a 429 or 503 is sent as a
/// comment.
Response eventSourceWaits(const Response& refusal)
{
    Response response;
    response.contentType = "text/event-stream";
    response.body = "retry: 3000\n: " + refusal.body + "\n";
    if (!refusal.resumeFrom.empty())
        response.body += "id: " + refusal.resumeFrom + "\n";
    response.body += "\n";
    return response;
}

std::string httpDate(UnixTime time)
{
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    const QDateTime utc = QDateTime::fromSecsSinceEpoch(seconds).toUTC();
    return QLocale::c().toString(utc, QStringLiteral("ddd, dd MMM yyyy HH:mm:ss 'GMT'")).toStdString();
}

void appendResponse(std::string& out, const Response& response, const Framing& framing,
                    const OriginPolicy& origins, std::string_view date)
{
    if (framing.eventSource && (response.status == 429 || response.status == 503))
        return appendResponse(out, eventSourceWaits(response),
                              {framing.head, framing.keepAlive, framing.http10, framing.origin}, origins,
                              date);
    const bool withBody = !framing.head && !framing.bodyApart;
    out.reserve(out.size() + 512 + (withBody ? response.body.size() : 0));
    out += statusLine(response.status);
    appendHeader(out, "Date", date);
    if (response.webSocket) {
        out += "Upgrade: websocket\r\nConnection: Upgrade\r\n";
        appendHeader(out, "Sec-WebSocket-Accept", response.webSocket->accept);
        if (!response.webSocket->subprotocol.empty())
            appendHeader(out, "Sec-WebSocket-Protocol", response.webSocket->subprotocol);
        out += "\r\n";
        return;
    }
    if (!response.foreignType.empty()) {
        appendHeader(out, "Content-Type", response.foreignType);
        out += "X-Content-Type-Options: nosniff\r\nContent-Security-Policy: sandbox\r\n";
    } else if (response.status != 204) {
        appendHeader(out, "Content-Type", response.contentType);
    }
    if (response.stream)
        out += "X-Accel-Buffering: no\r\n"; // a proxy passes on what it gets when it gets it
    else if (response.status != 204)
        appendHeader(out, "Content-Length", response.body.size());
    out += response.minimal ? "Preference-Applied: return=minimal\r\n" : "Cache-Control: no-store\r\n";
    if (!response.minimal || !framing.origin.empty())
        appendCors(out, response,
                   response.hiddenFromPages ? std::string_view() : origins.answerTo(framing.origin));
    if (!response.location.empty())
        appendHeader(out, "Location", response.location);
    if (!response.allow.empty())
        appendHeader(out, "Allow", response.allow);
    if (response.status == 401 && response.offersBasic)
        out += "WWW-Authenticate: Basic realm=\"dsmsg\"\r\n";
    if (response.status == 401)
        out += "WWW-Authenticate: Bearer realm=\"dsmsg\"\r\n";
    if (!response.clusterId.empty())
        appendHeader(out, "X-Dsmsg-Cluster-Id", response.clusterId);
    if (response.offersWebSocket)
        out += "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n";
    if (response.retryAfter)
        appendHeader(out, "Retry-After", static_cast<std::size_t>(*response.retryAfter));
    if (!framing.keepAlive)
        out += "Connection: close\r\n";
    else if (framing.http10)
        out += "Connection: keep-alive\r\n";
    out += "\r\n";
    if (withBody)
        out += response.body;
}

} // namespace dsmsg::http
