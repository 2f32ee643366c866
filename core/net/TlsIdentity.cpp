// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/TlsIdentity.h"

#include <algorithm>

#include <QSslSocket>
#include <QUrl>

#include "core/base/PartialChain.h"
#include "core/net/RenewedCredentials.h"

namespace dsmsg::net {

namespace {

/// The ALPN name (RFC 7301) by which a dialling node shows in its first record that it is not a client.
constexpr const char* nodeProtocol = "dsmsg-node";

/// The first handshake error, except a wrong purpose. Many authorities issue server certificates only, and
/// these authenticate the host of a dialling node just as well.
std::optional<QSslError> problemWith(const QSslSocket& socket)
{
    const auto errors = socket.sslHandshakeErrors();
    const auto bad = std::ranges::find_if(errors, [](const QSslError& error) {
        return error.error() != QSslError::InvalidPurpose && !isPartialChain(error);
    });
    return bad == errors.end() ? std::nullopt : std::optional(*bad);
}

} // namespace

bool provesNode(const QTcpSocket& socket)
{
    const auto* secure = qobject_cast<const QSslSocket*>(&socket);
    return secure != nullptr && secure->isEncrypted() && !secure->peerCertificate().isNull() &&
           !problemWith(*secure);
}

TlsIdentity::TlsIdentity(TlsFiles files)
    : files_(std::move(files))
{
}

TlsIdentity::~TlsIdentity() = default;

[[gnu::cold]] Result<std::shared_ptr<TlsIdentity>> TlsIdentity::open(TlsFiles files)
{
    std::vector<TlsCredentials::Files> all{{files.certificate, files.key, files.passphrase, {}}};
    if (!files.peerCertificate.empty())
        all.push_back({files.peerCertificate, files.peerKey, files.passphrase, {}});
    all.back().authority = files.authority;
    // The peer certificate gets these files too, so that its renewal cannot bring in the clients' authority.
    if (!files.mqttClientAuthority.empty()) {
        for (TlsCredentials::Files& each : all)
            each.mqtt = {files.mqttClientAuthority, files.mqttClientRevocations, files.authority};
    }
    const std::shared_ptr<TlsIdentity> identity(new TlsIdentity(std::move(files)));
    for (const TlsCredentials::Files& each : all) {
        auto opened = RenewedCredentials::open(each, identity->files_.host, SystemClock().wall());
        if (!opened)
            return opened.error();
        identity->credentials_.push_back(std::move(*opened));
    }
    return identity;
}

bool TlsIdentity::isNode(const QByteArray& hello) const
{
    return knowsNodes() && hello.contains(nodeProtocol);
}

QSslConfiguration TlsIdentity::towardsNode() const
{
    QSslConfiguration configuration = forClient();
    configuration.setAllowedNextProtocols({});
    // The handshake accepts any certificate; objection() verifies it afterwards.
    configuration.setPeerVerifyMode(QSslSocket::QueryPeer);
    return configuration;
}

std::shared_ptr<SSL_CTX> TlsIdentity::towardsClient() const
{
    return credentials_.front()->state()->inUse->context();
}

std::shared_ptr<SSL_CTX> TlsIdentity::towardsClientAtMqttPort() const
{
    return credentials_.front()->state()->inUse->mqttContext();
}

QSslConfiguration TlsIdentity::forClient() const
{
    QSslConfiguration configuration = credentials_.back()->state()->inUse->configuration();
    configuration.setAllowedNextProtocols({nodeProtocol});
    return configuration;
}

std::string TlsIdentity::objection(const QSslSocket* socket, const std::string& url) const
{
    if (socket == nullptr || !socket->isEncrypted())
        return "it does not speak TLS";
    if (socket->peerCertificate().isNull())
        return "it presents no certificate";
    if (const auto bad = problemWith(*socket))
        return "its certificate is not accepted: " + bad->errorString().toStdString();
    const QString host = QUrl(QString::fromStdString(url)).host(QUrl::FullyEncoded);
    return isForHost(socket->peerCertificate(), host) ? ""
                                                      : "its certificate is not for " + host.toStdString();
}

void TlsIdentity::refresh()
{
    for (const auto& each : credentials_)
        each->refresh(SystemClock().wall());
}

std::vector<TlsDoubt> TlsIdentity::doubtsOf(const RenewedCredentials& credentials) const
{
    using Kind = TlsFlaw::Kind;
    const bool nodesVerify = files_.hasPeers && knowsNodes() && &credentials == credentials_.back().get();
    const auto state = credentials.state();
    std::vector<TlsDoubt> doubts;
    for (const TlsFlaw& flaw : state->review.flaws) {
        // Other flaws are not fatal: peers may trust further authorities, and "not valid yet" will pass.
        const bool fatal =
            nodesVerify && required() && (flaw.kind == Kind::Ended || flaw.kind == Kind::Misnamed);
        const bool slight = !nodesVerify && (flaw.kind == Kind::Untrusted || flaw.kind == Kind::Misnamed);
        doubts.push_back({fatal    ? TlsDoubt::Weight::Fatal
                          : slight ? TlsDoubt::Weight::Slight
                                   : TlsDoubt::Weight::Serious,
                          flaw.text});
    }
    return doubts;
}

std::vector<TlsDoubt> TlsIdentity::doubts() const
{
    std::vector<TlsDoubt> all;
    for (const auto& each : credentials_)
        std::ranges::move(doubtsOf(*each), std::back_inserter(all));
    return all;
}

[[gnu::cold]] std::vector<Expiry> TlsIdentity::expiries() const
{
    std::vector<Expiry> all;
    for (const auto& each : credentials_) {
        const auto state = each->state();
        std::vector<Expiry> own = state->review.expiries;
        std::string& warning = own.front().warning;
        const auto add = [&warning](const std::string& text) {
            if (!warning.contains(text))
                warning += (warning.empty() ? "" : "; ") + text;
        };
        for (const TlsDoubt& doubt : doubtsOf(*each)) {
            if (doubt.weight != TlsDoubt::Weight::Slight)
                add(doubt.text);
        }
        if (!state->refusal.empty())
            add("the changed files are not used: " + state->refusal);
        const std::string prefix = each == credentials_.front() ? "" : "peer_";
        for (const Expiry& expiry : own)
            all.push_back({prefix + expiry.kind, expiry.ends, expiry.warning});
    }
    return all;
}

} // namespace dsmsg::net
