// SPDX-License-Identifier: GPL-3.0-or-later
//
// A certificate with its key, and the authorities that should have signed it, as the files held them at one
// moment. Loading fails for files with which no handshake can be made. What the other end of a handshake
// would reject is a flaw, and depends on the time.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <QSslConfiguration>

#include "core/net/ClientCertificates.h"
#include "core/net/Expiry.h"
#include "core/net/PemFiles.h"

namespace dsmsg::net {

struct TlsFlaw
{
    enum class Kind : std::uint8_t
    {
        Ended,
        NotBegun,
        Untrusted, ///< no configured authority has signed it
        Misnamed,
        Damaged, ///< part of the authorities' file cannot be read
    };
    Kind kind;
    std::string text; ///< what is wrong and what to do, without a full stop
};

/// Whether the certificate is valid for that host name or IP address.
bool isForHost(const QSslCertificate& certificate, const QString& host);

/// Immutable.
class TlsCredentials
{
public:
    struct Files
    {
        std::string certificate;
        std::string key;
        std::string passphrase; ///< may be empty
        std::string authority;  ///< empty: only clients verify the certificate
        ClientAuthorityFiles mqtt{};
    };
    struct Review
    {
        std::vector<TlsFlaw> flaws;
        std::vector<Expiry> expiries; ///< of the certificate, then of its authority if that is known
    };

    /// Reads the files. Fails with Invalid, whose text says which file cannot be used, and why.
    static Result<TlsCredentials> load(const Files& files);

    /// Finds the flaws and expiries as of `now`. `host` is where this node is reached; empty: unknown.
    Review review(const std::string& host, UnixTime now) const;
    /// Whether one of the two certificates is valid for a name of the other.
    bool sharesNameWith(const TlsCredentials& other) const;
    /// The TLS settings for links between nodes.
    const QSslConfiguration& configuration() const { return configuration_; }
    /// The OpenSSL context for sessions with clients.
    const std::shared_ptr<SSL_CTX>& context() const { return context_; }
    /// The context for clients at the MQTT ports. Session tickets are valid only in their context, so none
    /// outlasts a new revocation list.
    const std::shared_ptr<SSL_CTX>& mqttContext() const { return mqttContext_; }

private:
    Result<void> loadPair();
    Result<void> loadAuthorities();
    void reviewAuthority(Review& review, UnixTime now) const;

    Files files_;
    std::vector<Certificate> chain_;       ///< the own certificate, then its issuers
    std::vector<Certificate> authorities_; ///< ordered by expiry, the latest first
    bool authoritiesDamaged_ = false;
    QSslConfiguration configuration_ = QSslConfiguration::defaultConfiguration();
    std::shared_ptr<SSL_CTX> context_;
    std::shared_ptr<SSL_CTX> mqttContext_; ///< context_, unless clients are asked for certificates
};

} // namespace dsmsg::net
