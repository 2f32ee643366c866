// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/ws/WebSocketFront.h"

#include <QPointer>
#include <algorithm>

#include "core/http/Caller.h"
#include "core/http/RaftNames.h"
#include "core/http/ws/Upgrade.h"

namespace dsmsg::http {

namespace {

std::chrono::milliseconds pingSweepInterval(const HttpLimits& limits)
{
    const Milliseconds shortest = std::min({limits.bodyTimeMax, limits.wsPingInterval, limits.wsSilenceMax});
    return std::clamp<std::chrono::milliseconds>(shortest / 4, std::chrono::milliseconds(10),
                                                 std::chrono::seconds(1));
}

} // namespace

WebSocketFront::WebSocketFront(Parts parts)
    : parts_(parts)
{
    connect(&sweeper_, &QTimer::timeout, this, &WebSocketFront::sweep);
    sweeper_.start(pingSweepInterval(parts_.limits));
}

// --- becoming a WebSocket ---

void WebSocketFront::open(const Request& request, const Caller& caller)
{
    const ReplyTo to = caller.to;
    auto terms = upgradeTerms(request);
    if (const Refusal* refusal = std::get_if<Refusal>(&terms)) {
        Response response = refusalResponse(*refusal);
        response.offersWebSocket = refusal->status == 426;
        return parts_.sink.answer(to, std::move(response));
    }
    newcomers_.push_back({to, std::get<WebSocketTerms>(std::move(terms)), request.seesPeers, caller.visitor,
                          request.prefersMinimal() ? Detail::Minimal : Detail::Whole});
    if (newcomers_.size() > 1)
        return; // one question to the node for all that come in the meantime
    parts_.gateway.ask(node::GetStatus{},
                       [self = QPointer<WebSocketFront>(this)](const node::NodeStatus& status) {
                           if (self)
                               self->welcome(status);
                       });
}

void WebSocketFront::welcome(const node::NodeStatus& status)
{
    const HttpLimits& limits = parts_.limits;
    HelloFrame hello = {
        status.nodeId,           status.version,        std::string(roleName(status.raft.role)),
        status.leaderUrl,        limits.wsWindow,       limits.wsCreditMax,
        limits.batchMessagesMax, limits.wsFrameBytesMax};
    for (Newcomer& newcomer : std::exchange(newcomers_, {})) {
        const bool cbor = newcomer.terms.subprotocol == cborSubprotocol;
        hello.leaderUrl = newcomer.seesPeers ? status.leaderUrl : std::string();
        auto frames = cbor ? ServerFrames::cbor(newcomer.detail) : ServerFrames::json(newcomer.detail);
        std::string greeting = frames->hello(hello);
        Response response{.status = 101};
        response.stream = std::make_shared<WebSocketConnection>(
            ++lastConnection_, std::move(frames), std::move(greeting),
            WebSocketConnection::Parts{*this, parts_.feed, parts_.limits, newcomer.visitor});
        response.webSocket = std::move(newcomer.terms);
        parts_.sink.answer(newcomer.to, std::move(response));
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
    return parts_.submissions.submit(connection.visitor(), std::move(draft), ack, *this,
                                     {connection.id(), ref});
}

void WebSocketFront::settled(const Settled& one)
{
    // Who left in the meantime is simply not found.
    if (const auto found = connections_.find(one.ticket.owner); found != connections_.end())
        found->second->settled(one);
}

void WebSocketFront::sweep()
{
    const auto now = std::chrono::steady_clock::now();
    const auto all = connections_; // who is ended here leaves at once, and is deleted in a later turn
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

} // namespace dsmsg::http

#include "moc_WebSocketFront.cpp"
