// SPDX-License-Identifier: GPL-3.0-or-later
//
// The MQTT clients of a node. Each reaches the cluster through its front::Session; the broker only schedules
// them. It lives in the thread of the front, and works for a bounded time in each turn of the event loop.
#pragma once

#include <QTimer>
#include <deque>
#include <unordered_map>

#include "core/base/LogThrottle.h"
#include "core/front/Front.h"
#include "core/front/shares/BufferBudget.h"
#include "core/http/ResponseStream.h"
#include "core/mqtt/Framing.h"
#include "core/mqtt/Incidents.h"
#include "core/mqtt/Item.h"
#include "core/mqtt/LargeItems.h"
#include "core/mqtt/Settings.h"

namespace dsmsg::mqtt {

class Connection;
struct ClientInfo;

struct ClientView
{
    std::string id;
    std::string token; ///< the name of the client's token; empty: none
    Version version = Version::Unknown;
    bool overWebSocket = false;
    bool lasts = false; ///< its session outlives the connection
    std::size_t filters = 0;
    Seq cursor;
};

/// Totals since the node started, except for the first two.
struct BrokerCounts
{
    std::uint64_t clients = 0;
    std::uint64_t subscriptions = 0;
    std::uint64_t bytesReceived = 0;
    std::uint64_t bytesSent = 0;
    std::uint64_t published = 0;
    std::uint64_t delivered = 0;
    std::uint64_t refusedMessages = 0;
    std::uint64_t refusedClients = 0; ///< at CONNECT, or closed later
    std::uint64_t skipped =
        0; ///< deliveries that were too large or too many for their clients, or whose messages were gone
    std::uint64_t overflow = 0; ///< deliveries that were dropped for the bound on a backlog
};

class Broker final : public QObject
{
public:
    /// `front` outlives the broker, but the event loop must not run between their destructions.
    Broker(front::Front& front, Settings settings);
    ~Broker() override;

    /// `foreignOrigin`: that of a web page which may not use this node without a password.
    std::shared_ptr<http::ResponseStream> open(const front::Connection& connection, Carrier carrier,
                                               std::string_view foreignOrigin = {});
    /// Notes a client that was refused before it reached the broker. `sent`: its first bytes, which may be a
    /// CONNECT. `isFault`: false if it may have been a client of another protocol.
    void turnedAway(const std::string& address, std::string_view sent, const std::string& why, bool isFault);
    /// Begins an orderly stop: each client is closed when what was read from it is answered, and its session
    /// is saved. Calls `done` after the last one, or after a few seconds.
    void drain(std::function<void()> done);
    /// Tells all clients that the node is shutting down.
    void closeAll();
    /// Closes the client of that id, as an administrator has asked. False: it is not connected to this node.
    bool dismiss(const std::string& clientId);
    const Incidents& incidents() const { return incidents_; }
    const Settings& settings() const { return settings_; }
    BrokerCounts counts() const;
    /// Describes the client of `connection`. None: that connection has no MQTT session.
    std::optional<ClientView> view(front::ConnectionId connection) const;
    /// The first `most` of that client's subscriptions.
    std::vector<std::string> subscriptionsOf(front::ConnectionId connection, std::size_t most) const;

private:
    friend class Connection;
    friend class Deliverer;
    using ConnectionPtr = std::shared_ptr<Connection>;

    // --- for connections ---
    void serveSoon(Connection& connection);
    /// Prepares a message once for all its subscribers.
    const ItemPtr& prepared(const messaging::StoredMessage& message);
    const ItemPtr& prepared(const front::UnstoredMessage& message);
    /// Serves the connection when the tail has moved.
    void awaitTail(Connection& connection);
    Seq tail() const { return front_.sessions().tail(); }
    /// Remembers an incident for the operator.
    void note(const ClientInfo& client, std::string_view kind, std::string_view reason, bool isFault = true,
              std::string_view topic = {});
    /// Notes and logs that the client does not get a message. `predicate` has the client as its subject.
    void skip(const ClientInfo& client, const std::string& kind, const std::string& predicate);
    /// Logs a warning, throttled for each `kind`.
    void warn(const std::string& kind, const std::string& text);

    void tailMoved();
    ConnectionPtr find(front::ConnectionId connection) const;
    std::vector<ConnectionPtr> all() const;
    void turnSoon();
    void turn();
    void serve(front::ConnectionId id, bool mayRead);
    void lookUpRetained();
    void sweep();
    void sweepDraining(Duration since);

    front::Front& front_;
    const Settings settings_;
    const Instant started_ = front_.clock().now();
    front::BufferBudget inputBudget_;  ///< for the packets that are being read
    front::BufferBudget outputBudget_; ///< for the packets that clients have not read
    LargeItems largeItems_;
    std::unordered_map<front::ConnectionId, ConnectionPtr> connections_;
    ItemPtr prepared_;                 ///< the message that was prepared last
    std::uint64_t preparedNumber_ = 0; ///< its number if it is unstored; else 0
    std::size_t offeredBytes_ = 0;     ///< since the round began

    // Connections that wait to be served. Those that read the disk have a queue of their own, so that they do
    // not delay new messages, which are offered once a round.
    std::deque<front::ConnectionId> round_;
    std::deque<front::ConnectionId> nextRound_;
    std::deque<front::ConnectionId> reading_;
    std::deque<front::ConnectionId> lookingUp_;
    std::vector<front::ConnectionId> awaitingTail_;
    std::size_t lookUps_ = 0; ///< requests for retained or lost messages that are in flight

    std::optional<Instant> drainsSince_;
    std::function<void()> drained_;

    bool turnPosted_ = false;
    QTimer sweeper_;
    std::uint64_t sweeps_ = 0;
    LogThrottle warnings_;
    BrokerCounts counts_;
    Incidents incidents_;
};

} // namespace dsmsg::mqtt
