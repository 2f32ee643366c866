// SPDX-License-Identifier: GPL-3.0-or-later
//
// The TLS credentials of this node: its certificate, its key, and the authority that signs the certificates
// of the nodes. They are reloaded when the files change.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>

#include <QSslConfiguration>
#include <openssl/types.h>

#include "core/base/Result.h"

class QSslSocket;
class QTcpSocket;

namespace dsmsg::net {

enum class TlsUse : std::uint8_t
{
    Off,
    Optional, ///< both TLS and plaintext connections are accepted
    Required, ///< plaintext connections are refused
};

struct TlsFiles
{
    std::string certificate; ///< PEM: the node's certificate, then the intermediate ones
    std::string key;         ///< PEM, of RSA or an elliptic curve, without a passphrase
    std::string authority;   ///< PEM, of the nodes' certificates; empty: nodes connect in the clear
    TlsUse use = TlsUse::Optional;

    bool used() const { return use != TlsUse::Off && !certificate.empty(); }
};

/// Whether the other end of an accepted connection has shown a certificate of the nodes' authority.
bool provesNode(const QTcpSocket& socket);

/// Thread-safe.
class TlsIdentity
{
public:
    /// Invalid: the text says which file cannot be used, and why.
    static Result<std::shared_ptr<TlsIdentity>> open(TlsFiles files);

    /// Whether `hello`, the first TLS record of a connection, comes from another node. Only nodes are asked
    /// for a certificate, because browsers abort a WebSocket that asks for one.
    bool isNode(const QByteArray& hello) const;
    /// The current settings for an accepted connection: from another node, and from a client.
    QSslConfiguration towardsNode() const;
    std::shared_ptr<SSL_CTX> towardsClient() const;
    /// The current settings for dialling another node.
    QSslConfiguration forClient() const;
    bool required() const { return files_.use == TlsUse::Required; }
    /// Whether an authority is configured, by which the certificates of nodes are verified.
    bool knowsNodes() const { return !files_.authority.empty(); }
    /// Why the other end of an accepted connection is not authenticated as the node at `url`; empty if it is.
    std::string objection(const QSslSocket* socket, const std::string& url) const;
    /// Reloads the files if they have changed. Unusable files are logged, and the old credentials stay.
    void refresh();

private:
    /// Modification time, size and inode of each file.
    using Look = std::array<std::int64_t, 12>;

    /// What the files hold, in the forms that Qt and OpenSSL want.
    struct Proofs
    {
        QSslConfiguration nodes;
        std::shared_ptr<SSL_CTX> clients;
    };

    explicit TlsIdentity(TlsFiles files)
        : files_(std::move(files))
    {
    }
    Look look() const;
    Result<Proofs> load() const;

    const TlsFiles files_;
    mutable std::mutex lock_;
    Proofs proofs_;
    Look seen_{};
};

} // namespace dsmsg::net
