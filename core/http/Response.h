// SPDX-License-Identifier: GPL-3.0-or-later
//
// An answer before it becomes bytes. Status line, framing and CORS are written here and not by Qt HTTP
// Server, which on 6.4 sends a body to HEAD and keeps `Connection: close` and HTTP/1.0 open.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Clock.h"
#include "core/http/OriginPolicy.h"
#include "core/http/Refusal.h"
#include "core/http/ResponseStream.h"

namespace dsmsg::http {

/// The result of the WebSocket handshake (RFC 6455 section 4.2.2).
struct WebSocketTerms
{
    std::string accept;
    std::string_view subprotocol; ///< points to a string literal; empty: none
};

struct Response
{
    int status = 200;
    std::string body = {};     ///< empty for 204
    std::string location = {}; ///< empty: no such header; same below
    std::string allow = {};
    bool offersWebSocket = false;       ///< of a 426: names WebSocket in the Upgrade header
    std::optional<int> retryAfter = {}; ///< seconds
    std::string clusterId = {};         ///< of a stream: the cluster that its ids belong to
    std::string resumeFrom = {};  ///< of a stream that is refused for now: the id at which it would begin
    bool hiddenFromPages = false; ///< the requesting page's origin is not allowed
    bool endsConnection = false;
    bool offersBasic = false; ///< for a 401; a browser would then prompt for a password
    bool minimal = false;     ///< the client prefers a minimal answer (RFC 7240)
    std::string_view contentType = "application/json"; ///< a literal
    /// The content type of a body that a client sent, used instead of the one above. A browser must not take
    /// that body for a page of this node.
    std::string foreignType = {};
    /// The body goes on after `body`, and the connection is closed at its end. Not begun for a HEAD.
    std::shared_ptr<ResponseStream> stream = {};
    /// Set for a 101: `stream` speaks the other protocol, and receives the client's bytes.
    std::optional<WebSocketTerms> webSocket = {};
};

/// What a node that cannot serve now says; it elects a leader in less.
inline constexpr int retryAfterSeconds = 1;

/// The answer for a refusal. Its text is in both `reason` and `message`, because clients look for either. 429
/// and 503 say when to retry.
Response refusalResponse(const Refusal& refusal);

/// What of the request and the connection decides about the form of its answer.
struct Framing
{
    bool head = false;     ///< HEAD: headers as for GET, no body
    bool keepAlive = true; ///< false: `Connection: close`
    bool http10 = false;   ///< keeping the connection open must be said
    std::string origin;    ///< the request's Origin; empty without one
    /// The client is an EventSource, which stops reconnecting after any status but 200.
    bool eventSource = false;
    bool secure = false;    ///< the connection uses TLS
    bool bodyApart = false; ///< the caller writes the body after the head
};

/// RFC 9110 section 5.6.7.
std::string httpDate(UnixTime time);

/// Appends the whole answer. `date` is the value of the Date header.
void appendResponse(std::string& out, const Response& response, const Framing& framing,
                    const OriginPolicy& origins, std::string_view date);

} // namespace dsmsg::http
