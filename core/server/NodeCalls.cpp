// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/NodeCalls.h"

#include <QNetworkProxy>

#include "core/base/PartialChain.h"
#include "core/front/access/Authenticator.h"
#include "core/net/Urls.h"

namespace dsmsg::server {

NodeCalls::NodeCalls(std::shared_ptr<const net::TlsIdentity> tls, const node::NodeOptions& options)
    : tls_(std::move(tls))
    , token_(QByteArray::fromStdString(front::nodeTokenOf(options.secret)))
    , oldToken_(QByteArray::fromStdString(front::nodeTokenOf(options.oldSecret)))
    , fallsBackToClear_(options.fallsBackToClear)
{
}

void NodeCalls::prepare(QNetworkAccessManager& network)
{
    network.setProxy(QNetworkProxy::NoProxy);
    acceptPartialChains(network);
}

QNetworkRequest NodeCalls::request(const QUrl& url, QUrl located) const
{
    const bool isClear = clear_ && (fallsBackToClear_ || net::isLoopback(located.host().toStdString()));
    const bool secure = tls_ && tls_->knowsNodes() && !isClear;
    located.setScheme(secure ? QStringLiteral("https") : QStringLiteral("http"));
    QNetworkRequest request(located);
    request.setRawHeader("Host", url.authority(QUrl::FullyEncoded).toLatin1());
    if (!token_.isEmpty())
        request.setRawHeader("Authorization", "Bearer " + (showsOld_ ? oldToken_ : token_));
    if (secure) {
        request.setSslConfiguration(tls_->forClient());
        // With HTTP/2 allowed, Qt offers the protocols of browsers, and the peer asks for no certificate.
        request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
        request.setPeerVerifyName(url.host(QUrl::FullyEncoded));
    }
    return request;
}

/// Goes by the secret and scheme that the request used, so several equal failures switch them only once.
void NodeCalls::learnFrom(const QNetworkReply& reply)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const bool isDown = reply.error() == QNetworkReply::ConnectionRefusedError ||
                        reply.error() == QNetworkReply::HostNotFoundError;
    if (status == 401)
        showsOld_ = !oldToken_.isEmpty() && reply.request().rawHeader("Authorization").endsWith(token_);
    if (status == 400 || status == 401)
        clear_ = false; // the other node may require TLS, or a certificate as proof
    else if (status == 0 && !isDown)
        clear_ = reply.url().scheme() == QLatin1String("https") && !tls_->required();
}

std::string NodeCalls::refusalIn(const QNetworkReply& reply) const
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const std::string peer = reply.url().toString(QUrl::RemovePath).toStdString();
    if (reply.error() == QNetworkReply::SslHandshakeFailedError)
        return "TLS with " + peer + " fails: " + reply.errorString().toStdString() +
               ". Check --tls-ca and the certificates";
    if ((status != 401 && status != 403) || showsOldSecret())
        return {};
    return peer +
           " refuses this node, which needs the cluster's --cluster-secret-file or a certificate of its --tls-ca";
}

} // namespace dsmsg::server
