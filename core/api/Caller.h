// SPDX-License-Identifier: GPL-3.0-or-later
//
// The client of one request, as its handler sees it.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/api/Failures.h"
#include "core/api/LongAnswers.h"
#include "core/api/hooks/HookCounts.h"
#include "core/api/metrics/FrontFigures.h"
#include "core/front/Front.h"

namespace dsmsg::http {
class Server;
}

namespace dsmsg::mqtt {
class Broker;
class Server;
} // namespace dsmsg::mqtt

namespace dsmsg::net {
class TlsIdentity;
}

namespace dsmsg::api {

class BatchWrites;
class EventStreams;
class Observers;
class SingleWrites;
class WebSocketFront;
struct History;

/// The parts of this layer that handlers work with. All of them outlive every request.
struct Services
{
    const front::Front& front; ///< for metrics; all else goes through a Client
    LongAnswers& answers;
    AnswerSink& sink;
    const HttpLimits& limits;
    const std::vector<std::string>& allowedOrigins;
    const Clock& clock; ///< the node's
    const std::string& nodeId;
    const FiguresSource& figures;
    SingleWrites& singleWrites;
    BatchWrites& batchWrites;
    EventStreams& events;
    Observers& observers;
    WebSocketFront& webSockets;
    const std::shared_ptr<const net::TlsIdentity>& tls; ///< null: the node has no certificate
    HookCounts& hookCounts;
    History& history;
    mqtt::Broker& broker;
    const mqtt::Server& mqttServer;
    const std::unique_ptr<http::Server>& server;

    HookCount& countOf(const messaging::Token& hook) const
    {
        return hookCounts.of(hook, front.authenticator().access());
    }
};

/// A caller is answered once: within the call of the handler, or later through a copy.
struct Caller
{
    const Services& services;
    ReplyTo to;
    front::Client client;
    /// How fresh the client wants its answer. This node is that fresh when the handler is called.
    replica::ReadBarrier barrier{};

    bool readsLocally() const { return !barrier.level; }
    messaging::MessageReader& reader() const { return client.reader(); }
    const HttpLimits& limits() const { return services.limits; }

    void answer(Response response) const
    {
        using Decision = front::Client::Decision;
        client.endAudit(response.status, response.status / 100 == 4 ? Decision::Refused : Decision::Taken);
        services.sink.answer(to, std::move(response));
    }
    void refuse(const Refusal& refusal) const { answer(refusalResponse(refusal)); }

    /// A front::Then that answers a failure, and gives a result to `next`.
    template <class Next>
    auto then(Next next) const
    {
        return [caller = *this, next = std::move(next)](auto&& outcome) {
            if (const auto* failure = std::get_if<front::Failure>(&outcome))
                return caller.refuse(refusalOf(*failure));
            next(std::get<0>(outcome));
        };
    }
    /// A front::Then that answers with render(result). A client that is to ask the leader is sent to the same
    /// `path` and `query` there.
    template <class Render>
    auto answerWith(Render render, std::string path = {}, std::string query = {}) const
    {
        return [caller = *this, render = std::move(render), path = std::move(path),
                query = std::move(query)](auto&& outcome) {
            const auto* failure = std::get_if<front::Failure>(&outcome);
            if (failure == nullptr)
                return caller.answer(render(std::get<0>(outcome)));
            if (failure->code == front::Code::NotLeader)
                return caller.answer(redirectResponse({failure->text}, path, query));
            caller.refuse(refusalOf(*failure));
        };
    }

    template <class NodeRequest, class Render>
    void ask(NodeRequest call, Render render) const
    {
        client.ask(std::move(call), answerWith(std::move(render)));
    }
    template <class LeaderRequest, class Render>
    void administer(const Request& request, LeaderRequest call, Render render) const
    {
        client.administer(std::move(call), answerWith(std::move(render), request.rawPath, request.query));
    }
};

} // namespace dsmsg::api
