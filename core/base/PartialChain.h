// SPDX-License-Identifier: MIT
//
// Lets an intermediate authority be the anchor of trust, as it can be for curl. Qt has no such setting, and
// reports an error unless a chain ends in a self-signed authority.
//
// OpenSSL reports "unable to get issuer certificate" only for a chain that ends in a trusted certificate, and
// goes on to check signatures and dates. Other TLS backends use that error for any incomplete chain.
#pragma once

#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QSslError>
#include <QSslSocket>

namespace dsmsg {

/// Whether the error only says that the trusted authority is an intermediate one.
inline bool isPartialChain(const QSslError& error)
{
    return error.error() == QSslError::UnableToGetIssuerCertificate &&
           QSslSocket::activeBackend() == QLatin1String("openssl");
}

/// Ignores the partial-chain errors; call it from a slot of sslErrors. It passes a list, because without one
/// ignoreSslErrors() would ignore all errors of later connections to that host.
template <class Connection>
void acceptPartialChain(Connection& connection, QList<QSslError> errors)
{
    errors.removeIf([](const QSslError& error) { return !isPartialChain(error); });
    connection.ignoreSslErrors(errors);
}

inline void acceptPartialChains(QNetworkAccessManager& manager)
{
    QObject::connect(
        &manager, &QNetworkAccessManager::sslErrors, &manager,
        [](QNetworkReply* reply, const QList<QSslError>& errors) { acceptPartialChain(*reply, errors); });
}

} // namespace dsmsg
