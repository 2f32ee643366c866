// SPDX-License-Identifier: GPL-3.0-or-later
//
// The TLS credentials of this node: its certificate, its key, and the authority that signs the certificates
// of the nodes. Clients and nodes may be shown different certificates. All are reloaded when the files
// change.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <QSslConfiguration>
#include <openssl/types.h>

#include "core/base/Result.h"
#include "core/net/Expiry.h"

class QSslSocket;
class QTcpSocket;

namespace dsmsg::net {

class RenewedCredentials;

enum class TlsUse : std::uint8_t
{
    Off,
    Optional, ///< both TLS and plaintext connections are accepted
    Required, ///< plaintext connections are refused
};

struct TlsFiles
{
    std::string certificate; ///< PEM: the node's certificate and the intermediate ones, in any order
    std::string key;         ///< PEM, of RSA or an elliptic curve
    std::string authority;   ///< PEM, of the nodes' certificates; empty: nodes connect in the clear
    TlsUse use = TlsUse::Optional;
    std::string peerCertificate{}; ///< for other nodes; empty: they get `certificate`, as clients do
    std::string peerKey{};
    std::string passphrase{}; ///< a file whose first line decrypts the keys
    std::string host{};       ///< the host that the node advertises; empty: unknown
    bool hasPeers = false;    ///< other nodes will verify the certificate
    /// The authority of client certificates at the MQTT ports; empty: clients are not asked for one.
    std::string mqttClientAuthority{};
    std::string mqttClientRevocations{};

    bool used() const { return use != TlsUse::Off && !certificate.empty(); }
};

/// A flaw of a certificate in use.
struct TlsDoubt
{
    enum class Weight : std::uint8_t
    {
        Slight,  ///< it may be intended, as a certificate for a public name only
        Serious, ///< clients or nodes will reject the certificate
        Fatal,   ///< the node cannot take part in its cluster
    };
    Weight weight;
    std::string text; ///< without a full stop
};

/// Whether the other end of an accepted connection has shown a certificate of the nodes' authority.
bool provesNode(const QTcpSocket& socket);

/// Thread-safe.
class TlsIdentity
{
public:
    /// Loads the credentials. Fails with Invalid, whose text says which file cannot be used, and why.
    static Result<std::shared_ptr<TlsIdentity>> open(TlsFiles files);
    ~TlsIdentity();

    /// Whether `hello`, the first TLS record of a connection, comes from another node. Only nodes are asked
    /// for a certificate, because browsers abort a WebSocket that asks for one.
    bool isNode(const QByteArray& hello) const;
    /// The current settings for an accepted connection: from another node, and from a client.
    QSslConfiguration towardsNode() const;
    std::shared_ptr<SSL_CTX> towardsClient() const;
    std::shared_ptr<SSL_CTX> towardsClientAtMqttPort() const;
    /// The current settings for dialling another node.
    QSslConfiguration forClient() const;
    bool required() const { return files_.use == TlsUse::Required; }
    /// Whether an authority is configured, by which the certificates of nodes are verified.
    bool knowsNodes() const { return !files_.authority.empty(); }
    /// Why the other end of an accepted connection is not authenticated as the node at `url`; empty if it is.
    std::string objection(const QSslSocket* socket, const std::string& url) const;
    /// Reloads the files if they have changed. Worse files are logged, and the old credentials stay. Only one
    /// thread may call it.
    void refresh();
    std::vector<TlsDoubt> doubts() const;
    /// When the certificates and authorities expire. A certificate's warning also names its serious flaws,
    /// and a renewal that is not used.
    std::vector<Expiry> expiries() const;

private:
    explicit TlsIdentity(TlsFiles files);
    std::vector<TlsDoubt> doubtsOf(const RenewedCredentials& credentials) const;

    const TlsFiles files_;
    /// The first is shown to clients, the last to nodes. They may be the same.
    std::vector<std::unique_ptr<RenewedCredentials>> credentials_;
};

} // namespace dsmsg::net
