// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a node calls another one over HTTP: with TLS if both have certificates, and with the secret that the
// other node knows.
#pragma once

#include <memory>

#include <QNetworkReply>
#include <QUrl>

#include "core/node/NodeOptions.h"

namespace dsmsg::server {

class NodeCalls
{
public:
    /// Takes the secrets from `options`. `tls` may be null.
    NodeCalls(std::shared_ptr<const net::TlsIdentity> tls, const node::NodeOptions& options);

    /// Sets up the manager that sends the requests.
    static void prepare(QNetworkAccessManager& network);
    /// A request to the node at `url`, which may be `located` at an address.
    QNetworkRequest request(const QUrl& url, QUrl located) const;
    /// Adapts the next request to a finished reply: the other node may not have its certificate or the new
    /// secret yet.
    void learnFrom(const QNetworkReply& reply);
    /// Why a peer has refused this node, and what to do; empty if it has not, or if another secret is tried
    /// next. After learnFrom().
    std::string refusalIn(const QNetworkReply& reply) const;
    /// Whether the next request shows the old secret.
    bool showsOldSecret() const { return showsOld_; }

private:
    const std::shared_ptr<const net::TlsIdentity> tls_;
    const QByteArray token_;
    const QByteArray oldToken_;
    const bool fallsBackToClear_;
    bool clear_ = false;
    bool showsOld_ = false;
};

} // namespace dsmsg::server
