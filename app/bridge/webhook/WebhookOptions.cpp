// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/WebhookOptions.h"

#include <QFileInfo>
#include <QRegularExpression>

#include "app/program/WebhookSecrets.h"
#include "core/signing/Kind.h"
#include "core/signing/Signer.h"

namespace dsmsg::bridge {

namespace {

constexpr int atOnceToOneMax = 256;
constexpr int atOnceToAllMax = 10'000;
constexpr int deliverySecondsMax = 3600;
constexpr qsizetype signingKeyBytesMin = 16;
constexpr qsizetype signingKeysMax = 4;

Error wrongSetting(std::string why)
{
    return {Error::Kind::Invalid, std::move(why)};
}

QStringList listedIn(const QString& setting)
{
    static const QRegularExpression between(QStringLiteral("[,\\s]+"));
    return setting.split(between, Qt::SkipEmptyParts);
}

Result<void> readReceiver(const BridgeSettings& settings, WebhookOptions& options)
{
    options.queue = settings.option("queue");
    options.secretFile = settings.option("secret-file");
    Receiver& receiver = options.receiver.emplace();
    receiver.url = QUrl(settings.option("url"), QUrl::StrictMode);
    if (!receiver.hasHttpUrl())
        return wrongSetting(
            "url must be an address such as \"https://example.com/events\", with spaces as %20");
    receiver.passedHeaders = listedIn(settings.option("headers"));
    receiver.sign = settings.option("sign").toLower().toStdString();
    // The file may be missing, so a secret of a form that the kind accepts stands for it.
    const signing::Kind* const kind = signing::kindNamed(receiver.sign);
    std::string flaw = signing::flawOfSigner(
        receiver.sign, std::string(kind != nullptr ? kind->keyMark : "") + std::string(32, 'A'));
    return flaw.empty() ? Result<void>() : wrongSetting(std::move(flaw));
}

Result<void> readNetworks(const BridgeSettings& settings, WebhookOptions& options)
{
    options.queue = QStringLiteral("$endpoints");
    auto rule = AddressRule::allowing(listedIn(settings.option("allow-networks")));
    if (!rule)
        return wrongSetting("allow-networks: " + rule.error().text);
    options.addressRule = std::move(*rule);
    const QStringList servers = listedIn(settings.option("name-servers"));
    for (const QString& server : servers) {
        const QUrl url(QLatin1String("//") + server, QUrl::StrictMode);
        if (QHostAddress(url.host()).isNull() ||
            url.adjusted(QUrl::RemoveUserInfo).authority() != server.toLower())
            return wrongSetting("name-servers: " + server.toStdString() +
                                " is not an address such as 10.0.0.2, 10.0.0.2:53 or [fd00::2]:53");
    }
    options.nameServers = servers.join(u',').toLatin1();
    return {};
}

Result<void> readRoute(const BridgeSettings& settings, WebhookOptions& options)
{
    if (const QString ca = settings.option("ca"); !ca.isEmpty()) {
        auto authorities = client::readAuthorities(ca);
        if (!authorities)
            return wrongSetting("ca: " + authorities.error().text);
        options.authorities = std::move(*authorities);
    }
    if (settings.option("proxy").isEmpty())
        return {};
    const QUrl proxy(settings.option("proxy"), QUrl::StrictMode);
    if (!proxy.isValid() || proxy.scheme() != u"http" || proxy.host().isEmpty() || proxy.port() <= 0)
        return wrongSetting("proxy must be an address such as \"http://proxy:3128\", with its port");
    options.proxy = proxy;
    return {};
}

Result<void> readBounds(const BridgeSettings& settings, WebhookOptions& options)
{
    const int most = options.servesEndpoints() ? atOnceToAllMax : atOnceToOneMax;
    options.atOnce = settings.option("at-once").toInt();
    if (options.atOnce < 1 || options.atOnce > most)
        return wrongSetting("at-once must be from 1 to " + std::to_string(most));
    const int seconds = settings.option("timeout").toInt();
    if (seconds < 1 || seconds > deliverySecondsMax)
        return wrongSetting("timeout must be from 1 to " + std::to_string(deliverySecondsMax) + " seconds");
    options.timeout = std::chrono::seconds(seconds);
    return {};
}

std::string flawOfSecret(const Receiver& receiver, const QString& secret)
{
    const QString digits = secret.startsWith(u"whsec_") ? secret.section(u'_', 1) : secret;
    const auto key = QByteArray::fromBase64Encoding(digits.toUtf8(), QByteArray::AbortOnBase64DecodingErrors);
    if (receiver.isStandard() && (!key || key.decoded.size() < signingKeyBytesMin))
        return "a secret is whsec_ and the base64 of " + std::to_string(signingKeyBytesMin) +
               " bytes or more. Was it copied whole? Without the file, dsmsg-bridge --create writes one";
    return signing::flawOfSigner(receiver.sign, secret.toStdString());
}

} // namespace

Result<WebhookOptions> webhookOptionsOf(const BridgeSettings& settings)
{
    WebhookOptions options;
    for (const auto read :
         {settings.engine == u"endpoints" ? readNetworks : readReceiver, readRoute, readBounds}) {
        if (const auto done = read(settings, options); !done)
            return done.error();
    }
    return options;
}

Result<std::vector<std::string>> readSecrets(const WebhookOptions& options)
{
    const std::string path = options.secretFile.toStdString();
    if (!QFileInfo::exists(options.secretFile))
        return wrongSetting("there is no secret-file " + path + "; dsmsg-bridge --create writes one");
    const auto found = app::readWebhookSecrets(options.secretFile);
    if (!found)
        return found.error();
    if (found->size() > signingKeysMax)
        return wrongSetting(path + " has more than " + std::to_string(signingKeysMax) +
                            " secrets; remove those that the receiver no longer uses");
    std::vector<std::string> secrets;
    for (const QString& secret : *found) {
        if (const std::string flaw = flawOfSecret(*options.receiver, secret); !flaw.empty())
            return wrongSetting(std::string(path).append(": ").append(flaw));
        secrets.push_back(secret.toStdString());
    }
    return secrets;
}

} // namespace dsmsg::bridge
