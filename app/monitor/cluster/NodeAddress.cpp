// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/cluster/NodeAddress.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include "core/client/Access.h"

namespace dsmsg::monitor {

namespace {

constexpr int defaultPort = 8000;
constexpr qsizetype addressesMax = 32;

/// Where its words are found in other languages.
struct NodeAddressText
{
    Q_DECLARE_TR_FUNCTIONS(NodeAddress)
};

/// An address without a scheme gets that of the previous address.
QUrl readAddress(const QString& word, const QString& scheme, QString& problem)
{
    const QUrl url(word.contains(QLatin1String("://")) ? word : scheme + QStringLiteral("://") + word,
                   QUrl::StrictMode);
    // Addresses are stored and shown, so they must not contain a token.
    if (client::withoutTokens(word) != word || !url.userInfo().isEmpty()) {
        problem = NodeAddressText::tr(
            "An address must not contain a token or a password. Enter the token in its own field.");
    } else if (!url.isValid() || url.host().isEmpty()) {
        problem = NodeAddressText::tr("\"%1\" is not an address. Write host:port, such as 127.0.0.1:8000.")
                      .arg(word);
    } else if (url.scheme() != QLatin1String("http") && !isSecure(url)) {
        problem = NodeAddressText::tr("Nodes speak http and https, not %1.").arg(url.scheme());
    } else {
        QUrl base;
        base.setScheme(url.scheme());
        base.setHost(url.host());
        base.setPort(url.port(defaultPort));
        return base;
    }
    return {};
}

} // namespace

bool isSecure(const QUrl& url)
{
    return url.scheme() == QLatin1String("https");
}

QUrl secured(QUrl url)
{
    if (isSecure(url))
        return url;
    url.setPort(url.port(80));
    url.setScheme(QStringLiteral("https"));
    return url;
}

NodeAddresses readAddresses(const QString& text)
{
    NodeAddresses read;
    const QStringList words = text.split(QRegularExpression(QStringLiteral("[,;\\s]+")), Qt::SkipEmptyParts);
    if (words.isEmpty())
        read.problem = NodeAddressText::tr("Type the address of a node, such as 127.0.0.1:8000.");
    if (words.size() > addressesMax)
        read.problem =
            NodeAddressText::tr(
                "There are more than %1 addresses. One is enough: the monitor discovers the other nodes.")
                .arg(addressesMax);
    read.hasScheme = words.value(0).contains(QLatin1String("://"));
    QString scheme = QStringLiteral("http");
    for (const QString& word : words) {
        if (!read.problem.isEmpty())
            break;
        const QUrl base = readAddress(word, scheme, read.problem);
        scheme = base.scheme();
        if (!read.urls.contains(base))
            read.urls.append(base);
    }
    if (!read.problem.isEmpty())
        read.urls.clear();
    return read;
}

} // namespace dsmsg::monitor
