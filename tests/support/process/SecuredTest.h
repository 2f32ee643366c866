// SPDX-License-Identifier: GPL-3.0-or-later
//
// A cluster that offers TLS and requires a token from every client.
#pragma once

#include <QTemporaryDir>
#include <QUrl>

#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

namespace dsmsg::test {

class SecuredTest : public ClusterTest
{
protected:
    /// An administrator's token.
    static constexpr const char* token = "a-token-for-tests-0123456789";

    bool startSecured(ClusterOptions options = {})
    {
        const auto file = [this](const char* name) { return certificates_.filePath(QLatin1String(name)); };
        const QString known = file("token");
        QFile secret(known);
        if (!runClient({QStringLiteral("certs"), certificates_.path(), QStringLiteral("localhost,127.0.0.1")})
                 .ok() ||
            !secret.open(QIODevice::WriteOnly) || secret.write(token) < 0)
            return false;
        secret.close();
        options.arguments << QStringLiteral("--tls-cert") << file("localhost.pem")
                          << QStringLiteral("--tls-key") << file("localhost-key.pem")
                          << QStringLiteral("--tls-ca") << authority() << QStringLiteral("--admin-token-file")
                          << known;
        options.token = token;
        return startCluster(options);
    }
    QString authority() const { return certificates_.filePath(QStringLiteral("ca.pem")); }
    QString certificate() const { return certificates_.filePath(QStringLiteral("localhost.pem")); }
    static QString secureUrl(const QString& url)
    {
        return QStringLiteral("https://127.0.0.1:%1").arg(QUrl(url).port());
    }

private:
    QTemporaryDir certificates_;
};

} // namespace dsmsg::test
