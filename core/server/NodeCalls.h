// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a node asks another one over HTTP: by TLS where both have certificates.
#pragma once

#include <memory>

#include <QNetworkRequest>
#include <QUrl>

#include "core/front/access/Authenticator.h"
#include "core/net/TlsIdentity.h"

namespace dsmsg::server {

class NodeCalls
{
public:
    NodeCalls(std::shared_ptr<const net::TlsIdentity> tls, const std::string& clusterSecret)
        : tls_(std::move(tls))
        , token_(QByteArray::fromStdString(front::nodeTokenOf(clusterSecret)))
    {
    }

    /// A request to the node at `url`, which may be `located` at an address.
    QNetworkRequest request(const QUrl& url, QUrl located) const
    {
        const bool secure = tls_ && tls_->knowsNodes() && !clear_;
        located.setScheme(secure ? QStringLiteral("https") : QStringLiteral("http"));
        QNetworkRequest request(located);
        request.setRawHeader("Host", url.authority(QUrl::FullyEncoded).toLatin1());
        if (!token_.isEmpty())
            request.setRawHeader("Authorization", "Bearer " + token_);
        if (secure) {
            request.setSslConfiguration(tls_->forClient());
            // Otherwise Qt offers the protocols of browsers, and the peer asks for no certificate.
            request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
            request.setPeerVerifyName(url.host(QUrl::FullyEncoded));
        }
        return request;
    }
    /// There was no answer: the other node may not have its certificate yet.
    void unanswered() { clear_ = !clear_ && tls_ && !tls_->required(); }

private:
    const std::shared_ptr<const net::TlsIdentity> tls_;
    const QByteArray token_;
    bool clear_ = false;
};

} // namespace dsmsg::server
