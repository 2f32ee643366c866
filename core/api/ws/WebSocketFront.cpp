// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/ws/WebSocketFront.h"

#include <algorithm>

#include "core/api/Caller.h"
#include "core/api/json/RaftNames.h"
#include "core/http/ws/Upgrade.h"

namespace dsmsg::api {

namespace {

std::chrono::milliseconds pingSweepInterval(const HttpLimits& limits)
{
    const Milliseconds shortest = std::min({limits.bodyTimeMax, limits.wsPingInterval, limits.wsSilenceMax});
    return std::clamp<std::chrono::milliseconds>(shortest / 4, std::chrono::milliseconds(10),
                                                 std::chrono::seconds(1));
}

} // namespace

WebSocketFront::WebSocketFront(const HttpLimits& limits)
    : limits_(limits)
{
    connect(&sweeper_, &QTimer::timeout, this, &WebSocketFront::sweep);
    sweeper_.start(pingSweepInterval(limits_));
}

// --- becoming a WebSocket ---

void WebSocketFront::open(const Request& request, const Caller& caller)
{
    auto terms = http::upgradeTerms(request);
    if (const Refusal* refusal = std::get_if<Refusal>(&terms)) {
        Response response = refusalResponse(*refusal);
        response.offersWebSocket = refusal->status == 426;
        return caller.answer(std::move(response));
    }
    newcomers_.push_back({caller, std::get<http::WebSocketTerms>(std::move(terms)), request.seesPeers,
                          request.prefersMinimal() ? Detail::Minimal : Detail::Whole});
    if (newcomers_.size() > 1)
        return; // one request to the node serves all clients that connect meanwhile
    caller.client.describeNode([this](const front::Outcome<front::NodeInfo>& outcome) { welcome(outcome); });
}

void WebSocketFront::welcome(const front::Outcome<front::NodeInfo>& outcome)
{
    if (const auto* failure = std::get_if<front::Failure>(&outcome)) {
        for (const Newcomer& newcomer : std::exchange(newcomers_, {}))
            newcomer.caller.refuse(refusalOf(*failure));
        return;
    }
    const auto& node = std::get<front::NodeInfo>(outcome);
    HelloFrame hello = {
        node.id,          node.version,        std::string(roleName(node.role)), node.leaderUrl,
        limits_.wsWindow, limits_.wsCreditMax, limits_.batchMessagesMax,         limits_.wsFrameBytesMax};
    for (Newcomer& newcomer : std::exchange(newcomers_, {})) {
        const bool cbor = newcomer.terms.subprotocol == http::cborSubprotocol;
        hello.leaderUrl = newcomer.seesPeers ? node.leaderUrl : std::string();
        auto frames = cbor ? ServerFrames::cbor(newcomer.detail) : ServerFrames::json(newcomer.detail);
        std::string greeting = frames->hello(hello);
        Response response{.status = 101};
        response.stream = std::make_shared<WebSocketConnection>(
            ++lastConnection_, std::move(frames), std::move(greeting),
            WebSocketConnection::Parts{*this, limits_, newcomer.caller.client});
        newcomer.caller.client.guard(response.stream);
        response.webSocket = std::move(newcomer.terms);
        newcomer.caller.answer(std::move(response));
    }
}

// --- while it lasts ---

void WebSocketFront::opened(WebSocketConnection& connection)
{
    connections_.emplace(connection.id(), &connection);
}

std::optional<Refusal> WebSocketFront::publish(WebSocketConnection& connection, std::uint64_t ref,
                                               replica::Draft&& draft, replica::AckLevel ack)
{
    const auto failure = connection.client().publish(std::move(draft), ack, *this, {connection.id(), ref});
    return failure ? std::optional(refusalOf(*failure)) : std::nullopt;
}

void WebSocketFront::settled(const front::Settled& one)
{
    // Who left in the meantime is simply not found.
    if (const auto found = connections_.find(one.tag.owner); found != connections_.end())
        found->second->settled(one);
}

void WebSocketFront::sweep()
{
    const auto now = std::chrono::steady_clock::now();
    const auto all = connections_; // a closed connection leaves the map at once
    for (const auto& [id, connection] : all)
        connection->keepAlive(now);
}

void WebSocketFront::closed(WebSocketConnection& connection)
{
    connections_.erase(connection.id());
}

void WebSocketFront::closeAll()
{
    const auto all = connections_;
    for (const auto& [id, connection] : all)
        connection->goAway();
}

} // namespace dsmsg::api

#include "moc_WebSocketFront.cpp"
