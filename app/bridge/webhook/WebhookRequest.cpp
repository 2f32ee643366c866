// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/WebhookRequest.h"

#include <QMessageAuthenticationCode>
#include <QRegularExpression>
#include <QSslConfiguration>

namespace dsmsg::bridge {

namespace {

/// Percent-encodes what is not printable ASCII.
QByteArray asHeaderText(const QByteArray& text)
{
    QByteArray plain;
    for (const char c : text)
        plain += c >= ' ' && c <= '~' ? QByteArray(1, c) : QByteArray(1, c).toPercentEncoding();
    return plain;
}

/// A message's headers must not control the framing, routing or authentication of the request.
bool isPassedOn(const QString& lowerName, const QStringList& patterns)
{
    static const QRegularExpression free(QStringLiteral(
        R"(\A(?!(content-|proxy-|x-forwarded-|webhook-|svix-|accept)|(host|connection|keep-alive|te|trailer|transfer-encoding|)"
        R"(upgrade|expect|forwarded|authorization|cookie|user-agent)\z)[a-z0-9_.-]+\z)"));
    const auto covers = [&](const QString& pattern) {
        return pattern.endsWith(u'*') ? lowerName.startsWith(pattern.chopped(1)) : lowerName == pattern;
    };
    return std::ranges::any_of(patterns, covers) && free.match(lowerName).hasMatch();
}

void addHeaders(QNetworkRequest& head, const client::Message& message, const QStringList& patterns)
{
    for (const auto& [name, text] : message.headers) {
        if (!isPassedOn(name.toLower(), patterns))
            continue;
        const QByteArray before = head.rawHeader(name.toLatin1());
        head.setRawHeader(name.toLatin1(),
                          before + (before.isEmpty() ? "" : ", ") + asHeaderText(text.toUtf8()));
    }
}

QNetworkRequest headFor(const WebhookOptions& options)
{
    QNetworkRequest head(options.url.adjusted(QUrl::RemoveUserInfo));
    head.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    head.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    head.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    head.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    head.setRawHeader("Accept-Encoding", "identity");
    head.setRawHeader("User-Agent", "dsmsg-bridge/" DSMSG_VERSION);
    if (!options.url.userInfo().isEmpty())
        head.setRawHeader("Authorization",
                          "Basic " +
                              (options.url.userName() + u':' + options.url.password()).toUtf8().toBase64());
    if (!options.authorities.isEmpty()) {
        QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
        tls.setCaCertificates(options.authorities);
        head.setSslConfiguration(tls);
    }
    return head;
}

} // namespace

WebhookRequest webhookRequestOf(const client::Message& message, const WebhookOptions& options,
                                const QByteArrayList& keys, qint64 now)
{
    const client::Body body = message.body();
    // Dots separate the parts of the signed text, so the id must have none.
    const QByteArray id = QUrl::toPercentEncoding(message.uniqueId(), "@:/+=", ".");
    const QByteArray time = QByteArray::number(now);
    QByteArrayList signatures;
    for (const QByteArray& key : keys)
        signatures.append("v1," + QMessageAuthenticationCode::hash(id + '.' + time + '.' + body.bytes, key,
                                                                   QCryptographicHash::Sha256)
                                      .toBase64());

    QNetworkRequest head = headFor(options);
    addHeaders(head, message, options.headers);
    head.setRawHeader("Content-Type", asHeaderText(body.contentType));
    head.setRawHeader("webhook-id", id);
    head.setRawHeader("webhook-timestamp", time);
    head.setRawHeader("webhook-signature", signatures.join(' '));
    return {head, body.bytes};
}

} // namespace dsmsg::bridge
