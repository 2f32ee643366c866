// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sockets of the clients that speak MQTT over TCP or TLS, as the acceptor hands them over. Clients on a
// WebSocket come through HTTP instead. It lives in the thread of the front.
#pragma once

#include <QTimer>
#include <unordered_map>

#include "core/mqtt/Broker.h"
#include "core/net/clients/SocketThread.h"

namespace dsmsg::mqtt {

class Server final : public QObject, private front::Transport
{
public:
    struct Timeouts
    {
        Milliseconds stall;  ///< how long a client may leave its output unread
        Milliseconds linger; ///< how long a client may take to close after the node has closed
    };

    /// `front`, `sockets` and `broker` outlive the server.
    Server(front::Front& front, net::SocketThreads& sockets, Broker& broker, Timeouts timeouts);
    ~Server() override;

    /// Takes a connected socket that was moved to this thread; it may hold bytes already.
    void adopt(QTcpSocket* socket);
    /// Makes every connection end with a TCP reset, as when the process is killed.
    void resetAll();
    std::vector<front::ConnectionView> connections() const;

private:
    class Link;

    std::string addressOf(front::ConnectionId connection) const override;
    void disconnect(front::ConnectionId connection) override;
    /// A copy of the list of links, safe to iterate although calling a link may destroy it.
    std::vector<Link*> links() const;

    front::Front& front_;
    net::SocketThreads& sockets_;
    Broker& broker_;
    const Timeouts timeouts_;
    std::unordered_map<front::ConnectionId, Link*> links_; ///< children of this object
    QTimer sweeper_;
};

} // namespace dsmsg::mqtt
