// SPDX-License-Identifier: GPL-3.0-or-later
//
// The HTTP API of a node: gives each request its client and its handler, and owns what handlers share.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "core/api/BatchWrites.h"
#include "core/api/Routes.h"
#include "core/api/SingleWrites.h"
#include "core/api/history/History.h"
#include "core/api/streams/EventStreams.h"
#include "core/api/streams/Observers.h"
#include "core/api/ws/WebSocketFront.h"
#include "core/http/Server.h"
#include "core/messaging/RowsRead.h"
#include "core/mqtt/Server.h"

namespace dsmsg::api {

class Api final : private http::Application, private AnswerSink
{
public:
    /// Call in the front's thread. The front outlives this; the event loop must not run between their
    /// destructions.
    Api(front::Front& front, AnswerBudget& budget, http::ServerSettings settings, mqtt::Settings mqtt = {});
    ~Api() override;

    http::Server& server() { return *server_; }
    mqtt::Broker& broker() { return broker_; }
    mqtt::Server& mqttServer() { return mqttServer_; }
    HookCounts& hookCounts() { return hookCounts_; }
    const Services& services() const { return services_; }
    const WebSocketFront& webSockets() const { return webSockets_; }
    /// Whose sockets come here, and how many there may be: for the figures of the whole node.
    void setAcceptor(std::shared_ptr<const net::AcceptorCounters> counters, std::size_t connectionsMax);
    /// `rowsRead` outlives this object.
    void setRowsRead(const messaging::RowsRead& rowsRead) { rowsRead_ = &rowsRead; }
    /// Status and metrics report when these certificates expire.
    void setTls(std::shared_ptr<const net::TlsIdentity> tls) { tls_ = std::move(tls); }
    FrontFigures figures() const;

private:
    std::uint64_t requested(const Request& request, ReplyTo to) override;
    bool takesAnyBody(const Request& request) const override;
    bool needsSignature(const Request& request) const override;
    Response overloaded() const override;
    void closed(front::ConnectionId connection) override;
    void refusedMqtt(const std::string& address, const std::string& why) override
    {
        broker_.turnedAway(address, {}, why, true);
    }
    void answer(ReplyTo to, Response response) override;
    void idles(ReplyTo to) override { server_->idles(to); }
    void onStop(ReplyTo to, std::function<void()> endWait) override
    {
        server_->onStop(to, std::move(endWait));
    }

    void dispatch(const Request& request, Caller caller);
    std::optional<Refusal> checkCluster(const Request& request, const Caller& caller);
    static Response otherMethod(const Request& request);

    front::Front& front_;
    AnswerSink& sink_ = *this;
    const HttpLimits limits_;
    const std::vector<std::string> allowedOrigins_;
    std::shared_ptr<const net::AcceptorCounters> accepting_; ///< null until setAcceptor()
    const messaging::RowsRead* rowsRead_ = nullptr;          ///< null until setRowsRead()
    std::size_t connectionsMax_ = 0;
    std::shared_ptr<const net::TlsIdentity> tls_;
    /// The connections and numbers of the requests whose answers will name the cluster.
    std::set<std::pair<std::uint64_t, std::uint64_t>> askingForCluster_;
    const FiguresSource figuresSource_ = [this] { return figures(); };
    LongAnswers answers_;
    SingleWrites singleWrites_{sink_};
    BatchWrites batchWrites_{sink_, limits_};
    EventStreams events_{limits_};
    Observers observers_{{limits_, figuresSource_}};
    WebSocketFront webSockets_{limits_};
    HookCounts hookCounts_;
    History history_;
    net::SocketThreads sockets_;
    mqtt::Broker broker_;
    mqtt::Server mqttServer_;
    const Services services_;
    std::unique_ptr<http::Server> server_;
};

} // namespace dsmsg::api
