// SPDX-License-Identifier: GPL-3.0-or-later
//
// The port of a node whose data is damaged, while that node waits. A closed port would look like a dead
// machine, and an orchestrator would restart the node for nothing.
//
// /livez gets 200, /concerns and /metrics have the one concern, and any other request gets 503 with the
// reason. Peers are told on their link. The node knows no tokens, so it tells only what /readyz tells
// anybody.
#pragma once

#include <memory>
#include <string>

#include <QObject>

#include "core/http/Response.h"
#include "core/net/Acceptor.h"

class QWebSocketServer;

namespace dsmsg::server {

struct ServerOptions;

class WaitingPort : public QObject
{
public:
    /// Null if the port cannot be bound; the next start will say why. `tls` may be null.
    static std::unique_ptr<WaitingPort> open(const ServerOptions& options,
                                             std::shared_ptr<net::TlsIdentity> tls);
    ~WaitingPort() override;

    /// What the node waits for, and what its operator can do.
    void say(std::string why, std::string advice);

private:
    explicit WaitingPort(std::string nodeId);
    void takeClient(QTcpSocket* socket);
    void takePeer(QTcpSocket* socket);
    http::Response answerTo(const QByteArray& path) const;

    const std::string nodeId_;
    std::string why_;
    std::string advice_;
    QWebSocketServer* const upgrader_; ///< a child of this object
    std::unique_ptr<net::Acceptor> acceptor_;
};

} // namespace dsmsg::server
