// SPDX-License-Identifier: GPL-3.0-or-later
//
// A request as a value of our own: nothing of Qt HTTP Server is kept after its handler returned, because
// on 6.4 the next pipelined request is parsed into the very same object.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/Constant.h"
#include "core/base/HeaderText.h"
#include "core/net/Arrival.h"

namespace dsmsg::http {

enum class Method : std::uint8_t
{
    Get,
    Head,
    Post,
    Delete,
    Options,
    Other,
    Put
};

struct Request
{
    Method method = Method::Other;
    std::string path;    ///< decoded, starts with '/'
    std::string rawPath; ///< as sent
    std::string segment; ///< what stands, decoded, where the route has {}; empty where it has none
    std::string pathFlaw{};             ///< why `segment` could not be decoded
    std::optional<std::size_t> route{}; ///< its place in the table of routes; none: no route has this path
    bool otherMethod = false;           ///< `route` has the path, but no route has it with this method
    std::string query;   ///< as sent, without the '?'
    std::vector<std::pair<std::string, std::string>>
        headers;                 ///< names in lower case; none of those that frame the message
    std::string_view body;       ///< valid only until the resource's handle() returns
    std::string letThrough = {}; ///< proof that a member admitted this redirected page (OriginPolicy.h)
    /// The request came to this node's advertised address, so the client can use those of other nodes, too.
    bool seesPeers = true;
    std::string ticket = {};       ///< removed from the query, so that logging a query cannot leak it
    std::string forwardedFor = {}; ///< the address of the client, as a trusted proxy has told it
    bool fromProxy = false;        ///< the request came from a trusted proxy
    bool fromNode = false;         ///< the connection's certificate is that of another node
    bool asksForWebSocket = false; ///< by Upgrade and Connection, which are not among `headers`
    Instant arrived;               ///< when the last of its bytes was read, on the node's boot-time clock
    bool isForeignPage = false;    ///< see front::Connection
    Constant<std::string> certifiedName{}; ///< same
    bool hasForwardingHeader = false;
    net::Arrival arrival = net::Arrival::Network;

    /// The first header of that name in lower case, else empty.
    std::string_view header(std::string_view lowerName) const
    {
        for (const auto& [name, text] : headers)
            if (name == lowerName)
                return text;
        return {};
    }
    /// The header Idempotency-Key, without the quotes of a structured string (RFC 8941): many leave them out.
    std::string_view idempotencyKey() const
    {
        const std::string_view key = header("idempotency-key");
        return key.size() >= 2 && key.starts_with('"') && key.ends_with('"') ? key.substr(1, key.size() - 2)
                                                                             : key;
    }
    /// The client prefers a minimal answer (RFC 7240, section 4.2).
    bool prefersMinimal() const { return listHolds(header("prefer"), "return=minimal"); }
    /// The client asks to see all that the cluster had acknowledged before this request.
    bool prefersFresh() const { return listHolds(header("prefer"), "fresh"); }
};

/// A request that outlives the call that brought it.
struct KeptRequest
{
    explicit KeptRequest(const Request& given)
        : body(given.body)
        , request(given)
    {
        request.body = body;
    }
    KeptRequest(const KeptRequest&) = delete;
    KeptRequest& operator=(const KeptRequest&) = delete;

    const std::string body;
    Request request;
};

/// Addresses one answer. Numbers, never pointers: whoever left in the meantime is simply not found.
struct ReplyTo
{
    std::uint64_t connection = 0;
    std::uint64_t request = 0;
};

} // namespace dsmsg::http
