// SPDX-License-Identifier: GPL-3.0-or-later
//
// The HTTP server of a node: takes sockets from the acceptor, reads requests, has Qt route them, gives them
// to the application and writes its answers. Everything here lives in the HTTP thread and never blocks.
#pragma once

#include <QObject>
#include <QTimer>
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/front/Front.h"
#include "core/http/AnswerSink.h"
#include "core/http/HttpConnection.h"
#include "core/http/HttpCounters.h"
#include "core/http/QtRouter.h"
#include "core/http/TrustedProxies.h"
#include "core/net/Acceptor.h"
#include "core/net/clients/SocketThread.h"

class QTcpSocket;

namespace dsmsg::http {

class Application
{
public:
    virtual ~Application() = default;
    /// Handles a request, which must be answered once, within the call or later. `request` is valid during
    /// the call. Returns the client's front::Client::account().
    virtual std::uint64_t requested(const Request& request, ReplyTo to) = 0;
    /// Whether the body of this request is kept byte for byte; else it is text, and converted to UTF-8.
    virtual bool takesAnyBody(const Request& request) const = 0;
    /// Whether the request needs a signature. A web page cannot forge one, so the origin is not checked.
    virtual bool needsSignature(const Request& request) const = 0;
    /// The answer to a request that has waited too long for its admission.
    virtual Response overloaded() const = 0;
    /// The server has refused a WebSocket for MQTT, so its client cannot send a CONNECT.
    virtual void refusedMqtt(const std::string& /*address*/, const std::string& /*why*/) {}
    virtual void closed(front::ConnectionId connection) = 0;
};

struct ServerSettings
{
    HttpLimits limits;
    std::vector<std::string> allowedOrigins; ///< see OriginPolicy
    std::vector<std::string> ownHosts;       ///< same
    net::Acceptor::Destination peers;        ///< takes the links of other nodes
    /// The URL by which other nodes know this one. Empty: Request::seesPeers does not depend on Host.
    std::string advertiseUrl{};
    TrustedProxies proxies{};
    int socketThreads = 0; ///< 0: the HTTP thread reads and writes the sockets
};

class Server final : public QObject, public AnswerSink, public front::Transport, private ConnectionOwner
{
public:
    /// `front`, `sockets` and `application` outlive it.
    Server(front::Front& front, net::SocketThreads& sockets, Application& application,
           const std::vector<RoutePattern>& routes, ServerSettings settings);
    ~Server() override;

    /// Takes a connected socket that was moved to this thread; it may hold bytes already.
    void adopt(QTcpSocket* socket);
    /// Drains the server: answers the requests received so far, and accepts no more. A long poll gets 503,
    /// and so does a request without an answer after `longest`. Calls `done` once, if the event loop keeps
    /// running. A trusted proxy cannot move a wait to another node, so its waits end as if the time were up.
    /// `hasPending` tells whether accepted connections are still on their way to adopt().
    void finishRequests(Milliseconds longest, std::function<bool()> hasPending, std::function<void()> done);
    /// Closes every connection at once; pending answers are dropped.
    void closeAll();
    /// The same as the end of a killed process does it: by resets.
    void resetAll();

    void answer(ReplyTo to, Response response) override;
    void idles(ReplyTo to) override;
    void onStop(ReplyTo to, std::function<void()> endWait) override;
    std::string addressOf(front::ConnectionId connection) const override;
    void disconnect(front::ConnectionId connection) override;

    std::vector<front::ConnectionView> connections() const;

    const ServerSettings& settings() const { return settings_; }
    std::size_t connectionCount() const { return connections_.size(); }
    std::size_t unsentBytes() const; ///< answer bytes that the clients have not read
    /// Whether a client of that Account::number has a large answer unread.
    bool holdsLargeAnswer(std::uint64_t account) const;
    const HttpCounters& counters() const { return counters_; }

private:
    void requested(HttpConnection& connection, std::uint64_t number, std::string_view head,
                   std::string_view body) override;
    void format(std::string& out, const Response& response, const Framing& framing) override;
    void closed(HttpConnection& connection) override;
    front::FairAdmission& admission() override { return front_.admission(); }
    front::BufferBudget& bodyBudget() override { return bodyBudget_; }
    std::uint64_t accountOf(std::size_t credential) const override;
    Response overloaded() const override { return application_.overloaded(); }
    void upgradeToMqtt(const HttpConnection& connection, ReplyTo to, Request request);
    std::optional<Refusal> pageRefusal(const Request& request) const;
    void refusePage(ReplyTo to, const Refusal& refusal);
    void passToApplication(const HttpConnection& connection, ReplyTo to, Request& request);
    void passToPeers(HttpConnection& connection, ReplyTo to, std::string_view head);
    std::vector<HttpConnection*> allConnections() const;
    void endWaitsOfProxies();
    bool finishLastRequests(bool isLate);
    void sweep();

    front::Front& front_;
    Application& application_;
    const ServerSettings settings_;
    const OriginPolicy origins_;
    QtRouter router_;
    net::SocketThreads& sockets_;
    front::BufferBudget bodyBudget_;
    std::unordered_map<front::ConnectionId, HttpConnection*> connections_; ///< children of this object
    /// Account numbers by the hash of a valid credential, because a request is admitted before it is parsed.
    std::unordered_map<std::size_t, std::uint64_t> accounts_;
    HttpCounters counters_;
    std::string date_; ///< the Date header's value, refreshed by sweep()
    QTimer sweeper_;
    QTimer finisher_; ///< runs during finishRequests()
};

} // namespace dsmsg::http
