// SPDX-License-Identifier: GPL-3.0-or-later
//
// TLS for a connection of the load. It converts between plaintext and wire bytes in memory, so the connection
// uses its socket as without TLS. Qt's TLS needs an event loop, and the load has none.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include <QList>
#include <QSslCertificate>

struct ssl_st;
struct ssl_ctx_st;

namespace dsmsg::bench {

/// The trusted authorities, shared by all connections.
class TlsContext
{
public:
    /// Without authorities, those of the system are trusted.
    explicit TlsContext(const QList<QSslCertificate>& authorities);
    ~TlsContext();
    TlsContext(const TlsContext&) = delete;
    TlsContext& operator=(const TlsContext&) = delete;

private:
    friend class TlsSession;
    ssl_ctx_st* const context_;
};

class TlsSession
{
public:
    /// `host`: the name or address that the certificate must have.
    TlsSession(const TlsContext& context, const std::string& host);
    ~TlsSession();
    TlsSession(const TlsSession&) = delete;
    TlsSession& operator=(const TlsSession&) = delete;

    /// Consumes `plain` once the handshake is complete, and appends the bytes to send to `wire`. False: the
    /// handshake or the encryption failed.
    bool encrypt(std::string& plain, std::string& wire);
    /// Appends the plaintext that `wire` completes to `plain`. False: the session has ended or is corrupt.
    bool decrypt(std::string_view wire, std::string& plain);

private:
    bool agree();

    ssl_st* const session_;
};

} // namespace dsmsg::bench
