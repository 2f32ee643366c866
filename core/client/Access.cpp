// SPDX-License-Identifier: MIT
#include "core/client/Access.h"

#include <QFile>
#include <QFileInfo>
#include <QHostAddress>
#include <QRegularExpression>

#include "core/base/PlainText.h"

#include <algorithm>
#include <set>

namespace dsmsg::client {

namespace {

constexpr qsizetype tokenLength = 49;
constexpr qsizetype leastLength = 16; ///< of a secret that dsmsg did not generate
constexpr qint64 fileBytesMax = 1 << 20;

/// Matches a whole or truncated token, but not the name of a variable, which is shorter.
const QRegularExpression& anyToken()
{
    static const QRegularExpression pattern(QStringLiteral("dsmsg_[A-Za-z0-9_-]{16,}"));
    return pattern;
}

Error unusable(const QString& what)
{
    return {Error::Kind::Invalid, what.toStdString()};
}

Result<QByteArray> contentOf(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return unusable(QStringLiteral("cannot read %1: %2").arg(path, file.errorString()));
    const QByteArray content = file.read(fileBytesMax);
    if (content.isEmpty())
        return unusable(QStringLiteral("%1 is empty").arg(path));
    return content;
}

/// Reads the contents of an --admin-token-file as a node does.
Result<QByteArray> readSecret(const QByteArray& text)
{
    const QByteArray line = text.split('\n').front().trimmed();
    if (line.size() < leastLength)
        return unusable(
            QStringLiteral("this is not a token; a token begins with dsmsg_ and has %1 characters")
                .arg(tokenLength));
    return line;
}

} // namespace

bool Access::refresh()
{
    // A pipe can be read only once, and opening it again may block.
    if (tokenFile.isEmpty() || !QFileInfo(tokenFile).isFile())
        return false;
    auto read = readTokenFile(tokenFile);
    if (!read || *read == token)
        return false;
    token = std::move(*read);
    return true;
}

[[gnu::cold]] QList<QUrl> Access::resolve(QList<QUrl> endpoints)
{
    if (!allowsPlainHttp)
        allowsPlainHttp = std::ranges::any_of(endpoints, [](const QUrl& url) {
            return url.scheme() == QLatin1String("http") && !isLoopback(url);
        });
    alwaysEncrypted = alwaysEncrypted || std::ranges::any_of(endpoints, [this](const QUrl& url) {
                          return secured(url).scheme() == QLatin1String("https");
                      });
    for (QUrl& url : endpoints) {
        if (url.scheme().isEmpty())
            url = secured(url);
    }
    return endpoints;
}

QUrl Access::secured(const QUrl& url) const
{
    QUrl result = url;
    if (url.scheme().isEmpty()) {
        const bool needsTls =
            alwaysEncrypted || !authorities.isEmpty() || (!token.isEmpty() && !isLoopback(url));
        result.setScheme(needsTls ? QStringLiteral("https") : QStringLiteral("http"));
    } else if (!token.isEmpty() && url.scheme() == QLatin1String("http") &&
               (alwaysEncrypted || !(allowsPlainHttp.value_or(false) || isLoopback(url)))) {
        result.setPort(url.port(80));
        result.setScheme(QStringLiteral("https"));
    }
    return result;
}

QByteArray Access::expectedCluster() const
{
    return !clusterId ? QByteArray() : clusterId->isEmpty() ? QByteArrayLiteral("any") : *clusterId;
}

bool Access::noteCluster(const QByteArray& expected, const QByteArray& told) const
{
    if (expected.isEmpty() || told.isEmpty() || told == expected)
        return true;
    if (expected == expectedCluster())
        *clusterId = told;
    return told == *clusterId;
}

bool isLoopback(const QUrl& url)
{
    return url.host() == QLatin1String("localhost") || QHostAddress(url.host()).isLoopback();
}

[[gnu::cold]] Result<QByteArray> readToken(const QByteArray& text)
{
    const auto plain = plainText({text.constData(), std::size_t(text.size())});
    std::set<QString> found;
    auto matches = anyToken().globalMatch(plain ? QString::fromStdString(*plain) : QString());
    while (matches.hasNext())
        found.insert(matches.next().captured());
    if (found.empty())
        return readSecret(plain ? QByteArray::fromStdString(*plain) : QByteArray());
    if (found.size() > 1)
        return unusable(QStringLiteral("there are %1 tokens; keep only the one to use").arg(found.size()));
    const QByteArray token = found.cbegin()->toLatin1();
    if (token.size() != tokenLength)
        return unusable(QStringLiteral("the token has %1 characters instead of %2; was it copied whole?")
                            .arg(token.size())
                            .arg(tokenLength));
    return token;
}

Result<QByteArray> readTokenFile(const QString& path)
{
    const auto content = contentOf(path);
    if (!content)
        return content.error();
    auto token = readToken(*content);
    if (!token)
        return unusable(path + QLatin1String(": ") + QString::fromStdString(token.error().text));
    return token;
}

Result<QList<QSslCertificate>> readAuthorities(const QString& path)
{
    QList<QSslCertificate> found = QSslCertificate::fromPath(path, QSsl::Pem);
    if (!found.empty())
        return found;
    const auto content = contentOf(path);
    if (!content)
        return content.error();
    if (const auto text = plainText({content->constData(), std::size_t(content->size())}))
        found = QSslCertificate::fromData(QByteArray::fromStdString(*text), QSsl::Pem);
    else
        found = QSslCertificate::fromData(*content, QSsl::Der);
    if (found.empty())
        return unusable(QStringLiteral("%1 holds no CA certificate").arg(path));
    return found;
}

QString withoutTokens(QString text)
{
    // The minimum length keeps file names from matching.
    static const QRegularExpression secret(QStringLiteral("dsmsg_[A-Za-z0-9_-]{40,}"));
    return text.replace(secret, QStringLiteral("dsmsg_..."));
}

} // namespace dsmsg::client
