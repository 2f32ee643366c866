// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/TlsIdentity.h"

#include <algorithm>
#include <sys/stat.h>

#include <QFile>
#include <QHostAddress>
#include <QLoggingCategory>
#include <QSslKey>
#include <QSslSocket>
#include <QUrl>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

namespace dsmsg::net {

namespace {

Q_LOGGING_CATEGORY(lcTls, "dsmsg.tls")

/// The ALPN name (RFC 7301) by which a dialling node shows in its first record that it is not a client.
constexpr const char* nodeProtocol = "dsmsg-node";

std::string lastProblem()
{
    const unsigned long code = ERR_peek_last_error();
    const char* reason = ERR_reason_error_string(code);
    ERR_clear_error();
    return reason != nullptr ? reason : "it cannot be read";
}

Error unusable(const char* what, const std::string& file, const std::string& why)
{
    return {Error::Kind::Invalid, std::string("the ") + what + " " + file + " cannot be used: " + why};
}

/// Creates the TLS context for client sessions. It also checks certificate and key, because Qt reports a
/// wrong pair only as a failed handshake.
Result<std::shared_ptr<SSL_CTX>> contextOf(const TlsFiles& files)
{
    std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_server_method()), &SSL_CTX_free);
    SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
    SSL_CTX_set_options(context.get(),
                        SSL_OP_NO_RENEGOTIATION); // a client could request handshakes without end
    SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_read_ahead(context.get(), 1);
    // Clients resume sessions with tickets, so the node needs no session cache.
    SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context.get(), 1);
    // Never prompt for a passphrase: a node runs unattended.
    SSL_CTX_set_default_passwd_cb(context.get(), [](char*, int, int, void*) { return 0; });
    if (SSL_CTX_use_certificate_chain_file(context.get(), files.certificate.c_str()) != 1)
        return unusable("certificate", files.certificate, lastProblem());
    const bool taken = SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM) == 1;
    const bool otherPair = ERR_GET_REASON(ERR_peek_last_error()) == X509_R_KEY_VALUES_MISMATCH;
    if (!taken && !otherPair)
        return unusable("key", files.key, lastProblem());
    if (!taken || SSL_CTX_check_private_key(context.get()) != 1) {
        ERR_clear_error();
        return unusable("key", files.key, "it does not belong to the certificate " + files.certificate);
    }
    const int kind = EVP_PKEY_base_id(SSL_CTX_get0_privatekey(context.get()));
    if (kind != EVP_PKEY_RSA && kind != EVP_PKEY_EC)
        return unusable("key", files.key, "it must be of RSA or an elliptic curve");
    return context;
}

/// Whether the certificate is valid for that host name or IP address.
bool isOf(const QSslCertificate& certificate, const QString& host)
{
    const QByteArray der = certificate.toDer();
    const auto* bytes = reinterpret_cast<const unsigned char*>(der.constData());
    const std::unique_ptr<X509, decltype(&X509_free)> read(d2i_X509(nullptr, &bytes, der.size()), &X509_free);
    const QByteArray name = host.toLatin1();
    if (!read)
        return false;
    return (QHostAddress(host).isNull()
                ? X509_check_host(read.get(), name.constData(), std::size_t(name.size()), 0, nullptr)
                : X509_check_ip_asc(read.get(), name.constData(), 0)) == 1;
}

/// The first handshake error, except a wrong purpose. Many authorities issue server certificates only, and
/// these authenticate the host of a dialling node just as well.
std::optional<QSslError> problemWith(const QSslSocket& socket)
{
    const auto errors = socket.sslHandshakeErrors();
    const auto bad = std::ranges::find_if(
        errors, [](const QSslError& error) { return error.error() != QSslError::InvalidPurpose; });
    return bad == errors.end() ? std::nullopt : std::optional(*bad);
}

} // namespace

bool provesNode(const QTcpSocket& socket)
{
    const auto* secure = qobject_cast<const QSslSocket*>(&socket);
    return secure != nullptr && secure->isEncrypted() && !secure->peerCertificate().isNull() &&
           !problemWith(*secure);
}

Result<std::shared_ptr<TlsIdentity>> TlsIdentity::open(TlsFiles files)
{
    const std::shared_ptr<TlsIdentity> identity(new TlsIdentity(std::move(files)));
    identity->seen_ = identity->look();
    auto proofs = identity->load();
    if (!proofs)
        return proofs.error();
    identity->proofs_ = std::move(*proofs);
    return identity;
}

Result<TlsIdentity::Proofs> TlsIdentity::load() const
{
    auto context = contextOf(files_);
    if (!context)
        return context.error();
    const bool isRsa = EVP_PKEY_base_id(SSL_CTX_get0_privatekey(context->get())) == EVP_PKEY_RSA;
    QFile key(QString::fromStdString(files_.key));
    if (!key.open(QIODevice::ReadOnly))
        return unusable("key", files_.key, key.errorString().toStdString());
    QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
    configuration.setLocalCertificateChain(
        QSslCertificate::fromPath(QString::fromStdString(files_.certificate), QSsl::Pem));
    configuration.setPrivateKey(QSslKey(&key, isRsa ? QSsl::Rsa : QSsl::Ec));
    configuration.setProtocol(QSsl::TlsV1_2OrLater);
    if (!knowsNodes())
        return Proofs{std::move(configuration), std::move(*context)};
    const auto authority = QSslCertificate::fromPath(QString::fromStdString(files_.authority), QSsl::Pem);
    if (authority.isEmpty())
        return unusable("authority", files_.authority, "it holds no certificate in PEM");
    configuration.setCaCertificates(authority);
    configuration.setAllowedNextProtocols({nodeProtocol});
    return Proofs{std::move(configuration), std::move(*context)};
}

TlsIdentity::Look TlsIdentity::look() const
{
    Look look{};
    auto at = look.begin();
    for (const std::string& file : {files_.certificate, files_.key, files_.authority}) {
        struct stat found
        {
        };
        if (::stat(file.c_str(), &found) != 0)
            found = {};
        for (const std::int64_t part :
             {std::int64_t{found.st_mtim.tv_sec}, std::int64_t{found.st_mtim.tv_nsec},
              std::int64_t{found.st_size}, static_cast<std::int64_t>(found.st_ino)})
            *at++ = part;
    }
    return look;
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
    const std::lock_guard guard(lock_);
    return proofs_.clients;
}

QSslConfiguration TlsIdentity::forClient() const
{
    const std::lock_guard guard(lock_);
    return proofs_.nodes;
}

std::string TlsIdentity::objection(const QSslSocket* socket, const std::string& url) const
{
    if (socket == nullptr || !socket->isEncrypted())
        return "it does not speak TLS";
    if (socket->peerCertificate().isNull())
        return "it shows no certificate";
    if (const auto bad = problemWith(*socket))
        return "its certificate is not accepted: " + bad->errorString().toStdString();
    const QString host = QUrl(QString::fromStdString(url)).host(QUrl::FullyEncoded);
    return isOf(socket->peerCertificate(), host) ? "" : "its certificate is not for " + host.toStdString();
}

void TlsIdentity::refresh()
{
    const Look now = look();
    {
        const std::lock_guard guard(lock_);
        if (std::exchange(seen_, now) == now)
            return;
    }
    auto proofs = load();
    if (!proofs) {
        // A renewal may have replaced only one of certificate and key so far.
        qCWarning(lcTls, "The changed files are not used yet: %s.", proofs.error().text.c_str());
        return;
    }
    const std::lock_guard guard(lock_);
    proofs_ = std::move(*proofs);
    qCInfo(lcTls, "New connections get the changed certificate %s.", files_.certificate.c_str());
}

} // namespace dsmsg::net
