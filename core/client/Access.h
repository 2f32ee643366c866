// SPDX-License-Identifier: MIT
//
// A client's credentials: its token, and the certificate authorities that it trusts. Both come from files
// that people copy between machines and programs, so the reader ignores text around the token. If there is no
// token, the error says what was found instead. No error contains a token.
#pragma once

#include <memory>
#include <optional>

#include <QByteArray>
#include <QList>
#include <QSslCertificate>
#include <QString>
#include <QUrl>

#include "core/base/Result.h"

namespace dsmsg::client {

struct Access
{
    QByteArray token{};                   ///< as `dsmsg token create` printed it; empty: none
    QList<QSslCertificate> authorities{}; ///< of https nodes; empty: those of the system
    /// The token is never sent in the clear: a node that is named by an http address, as by a redirect, is
    /// contacted over TLS on the same port. Client sets it when one of its endpoints is https.
    bool alwaysEncrypted = false;
    /// A file with the token. The client reads it again at most once a second, and when a node refuses the
    /// token, so it follows a rotation. While the file has no token, `token` stays. Empty: none.
    QString tokenFile{};
    /// The token may leave this machine in the clear, because the user has written http:// for another
    /// machine. None: resolve() decides.
    std::optional<bool> allowsPlainHttp{};
    /// The id of the cluster that answered first, or of its restore; empty until then. Other clusters refuse
    /// the requests. Clients in one thread may share it. Null: a Client makes its own.
    std::shared_ptr<QByteArray> clusterId{};

    /// Reads `tokenFile` into `token`. Returns whether the token has changed.
    bool refresh();
    /// Gives each address that the user has named its scheme, and concludes from those addresses how learned
    /// ones are contacted. Call it when the token and the authorities are set.
    QList<QUrl> resolve(QList<QUrl> endpoints);
    /// The URL that a request for `url` goes to. An address without a scheme gets https if there are
    /// authorities. Any address gets https if the token may not go there in the clear.
    QUrl secured(const QUrl& url) const;
    /// The header that names `clusterId` to a node has this value. Empty: the request has no such header.
    QByteArray expectedCluster() const;
    /// Notes the id that a node has told in its answer to a request with expectedCluster() `expected`.
    /// False: another cluster has answered first, so this answer must not be used.
    bool noteCluster(const QByteArray& expected, const QByteArray& told) const;
};

/// Whether the host is this machine: localhost, 127.0.0.0/8 or ::1.
bool isLoopback(const QUrl& url);

/// The one token in `text`, whatever stands around it: quotes, blanks, the name of a variable. Without any,
/// the first line, as a node reads its --admin-token-file.
Result<QByteArray> readToken(const QByteArray& text);
/// Applies readToken() to a file.
Result<QByteArray> readTokenFile(const QString& path);
/// The certificates in a file, PEM or DER, or in the files of a folder; at least one.
Result<QList<QSslCertificate>> readAuthorities(const QString& path);

/// `text` with every token masked, for logs and error messages.
QString withoutTokens(QString text);

} // namespace dsmsg::client
