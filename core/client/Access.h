// SPDX-License-Identifier: MIT
//
// A client's credentials: its token, and the certificate authorities that it trusts. Both come from files
// that people copy between machines and programs, so the reader ignores text around the token. If there is no
// token, the error says what was found instead. No error contains a token.
#pragma once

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

    /// Reads `tokenFile` into `token`. Returns whether the token has changed.
    bool refresh();
    /// `url`, changed to https if it has to carry a token and `alwaysEncrypted` is set.
    QUrl secured(const QUrl& url) const;
};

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
