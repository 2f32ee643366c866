// SPDX-License-Identifier: GPL-3.0-or-later
//
// The HTTP side of a node: takes sockets from the acceptor, reads requests, routes them to resources and
// writes the answers. Everything here lives in the HTTP thread and never blocks; the node is asked through
// node::Gateway and messages are read through this thread's own MessageReader.
#pragma once

#include <QObject>
#include <QTimer>
#include <cstdint>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/LogThrottle.h"
#include "core/http/Caller.h"
#include "core/http/Feed.h"
#include "core/http/FrontFigures.h"
#include "core/http/HttpConnection.h"
#include "core/http/HttpLimits.h"
#include "core/http/InboxLags.h"
#include "core/http/LongAnswers.h"
#include "core/http/LongPolls.h"
#include "core/http/NodeQueries.h"
#include "core/http/QtRequestParser.h"
#include "core/http/Router.h"
#include "core/http/access/Audit.h"
#include "core/http/access/Doorkeeper.h"
#include "core/http/access/Lobby.h"
#include "core/messaging/Store.h"
#include "core/net/Acceptor.h"
#include "core/node/Gateway.h"

class QTcpSocket;

namespace dsmsg::http {

class SubmissionQueue;

class HttpFront final : public QObject, private ConnectionOwner, private AnswerSink
{
    Q_OBJECT

public:
    struct Parts
    {
        node::Gateway& gateway; ///< must outlive the front; its answers come in this thread
        std::unique_ptr<messaging::MessageReader> reader;
        const Clock& clock; ///< same
        HttpLimits limits;
        std::vector<std::string> allowedOrigins; ///< see OriginPolicy
        std::vector<std::string> ownHosts;       ///< same
        std::string nodeId;                      ///< for /heartbeat, which does not ask the Raft thread
        net::Acceptor::Destination peers;        ///< who takes links of other nodes
        bool forwards = false; ///< what the leader must take is passed on to it; else clients are redirected
        std::string advertiseUrl{}; ///< by which other nodes know this one
        Doorkeeper::Secrets secrets{};
    };
    /// In the HTTP thread, which needs an event loop.
    explicit HttpFront(Parts parts);
    ~HttpFront() override;

    /// Takes a connected socket that was moved to this thread; it may hold bytes already.
    void adopt(QTcpSocket* socket);
    /// Closes every connection at once; pending answers are dropped.
    void closeAll();
    /// The same as the end of a killed process does it: by resets.
    void resetAll();

    /// For fronts beside this one in the same thread. Valid while this lives.
    Feed& feed() { return feed_; }
    const WebSocketFront& webSockets() const { return *webSockets_; }
    LongPolls& polls() { return polls_; }
    std::size_t connectionCount() const { return connections_.size(); }
    const HttpCounters& counters() const { return counters_; }
    /// Whose sockets come here, and how many there may be: for the figures of the whole node.
    void setAcceptor(std::shared_ptr<const net::AcceptorCounters> counters, std::size_t connectionsMax);
    FrontFigures figures() const;

private:
    void requested(HttpConnection& connection, std::uint64_t number, std::string_view head,
                   std::string_view body) override;
    void format(std::string& out, const Response& response, const Framing& framing) override;
    void closed(HttpConnection& connection) override;
    Turns& turns() override { return turns_; }
    void answer(ReplyTo to, Response response) override;
    void serve(HttpConnection& connection, Request& request, ReplyTo to);
    void turnAway(const Lobby::HeldPtr& held);
    void accessChanged();
    void endUnwelcome();
    void passToPeers(HttpConnection& connection, ReplyTo to, std::string_view head);
    std::size_t unsentBytes() const; ///< answers that the clients have not taken
    void sweep();

    AnswerSink& sink_ = *this;
    node::Gateway& gateway_;
    const Clock& clock_;
    const HttpLimits limits_;
    const std::string nodeId_;
    const net::Acceptor::Destination peers_;
    const std::string advertiseUrl_; ///< empty: clients are told of the leader, whatever they know it by
    const std::vector<std::string> allowedOrigins_;
    const OriginPolicy origins_;
    QtRequestParser parser_;
    Turns turns_;
    std::unique_ptr<SubmissionQueue> submissions_;
    NodeQueries queries_;
    std::unique_ptr<messaging::MessageReader> reader_;
    Doorkeeper door_;
    Lobby lobby_{limits_};
    Audit audit_;
    LogThrottle troubles_;
    InboxLags lags_;
    Feed feed_;
    std::shared_ptr<const net::AcceptorCounters> accepting_; ///< null until setAcceptor()
    std::size_t connectionsMax_ = 0;
    const FiguresSource figuresSource_ = [this] { return figures(); };
    LongPolls polls_;
    LongAnswers answers_;
    std::unique_ptr<SingleWrites> singleWrites_;
    std::unique_ptr<BatchWrites> batchWrites_;
    std::unique_ptr<EventStreams> events_;
    std::unique_ptr<Observers> observers_;
    std::unique_ptr<WebSocketFront> webSockets_;
    Departures departures_;
    std::unique_ptr<LeaderRelay> relay_;
    const Services services_;
    const Router router_;
    std::unordered_map<std::uint64_t, HttpConnection*> connections_; ///< children of this object
    std::uint64_t lastConnection_ = 0;
    HttpCounters counters_;
    std::string date_; ///< the Date header's value, refreshed by sweep()
    QTimer sweeper_;
};

} // namespace dsmsg::http
