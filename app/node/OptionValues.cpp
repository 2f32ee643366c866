// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/node/OptionValues.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include <QRegularExpression>
#include <QUrl>

#include "app/program/Sizes.h"
#include "core/messaging/room/Room.h"

namespace dsmsg::app::values {

namespace {

Error invalid(std::string why)
{
    return {Error::Kind::Invalid, std::move(why)};
}

/// The origin as a browser writes it: in lower case, without a default port. Empty: `text` is no origin.
std::string originOf(const QString& text)
{
    const QUrl url(text, QUrl::StrictMode);
    const bool isOrigin = url.isValid() && !url.scheme().isEmpty() && !url.host().isEmpty() &&
                          (url.path().isEmpty() || url.path() == QLatin1String("/")) && !url.hasQuery() &&
                          !url.hasFragment() && url.userInfo().isEmpty();
    if (!isOrigin)
        return {};
    const int implied = url.scheme() == QLatin1String("https") ? 443 : 80;
    const QString port = url.port(implied) == implied ? QString() : QStringLiteral(":%1").arg(url.port());
    QString host = url.host(QUrl::FullyEncoded);
    if (host.contains(QLatin1Char(':')) && !host.startsWith(QLatin1Char('[')))
        host = QLatin1Char('[') + host + QLatin1Char(']');
    return (url.scheme() + QStringLiteral("://") + host + port).toStdString();
}

template <class Assign>
Store numberStore(std::uint64_t low, std::uint64_t high, Assign assign)
{
    const auto parse = [=](const std::string& text, NodeSettings& settings) -> Result<void> {
        const auto value = number(text, low, high);
        if (!value)
            return value.error();
        assign(settings, *value);
        return {};
    };
    return {parse, Store::Type::Number};
}

} // namespace

Result<std::uint64_t> number(const std::string& text, std::uint64_t low, std::uint64_t high)
{
    std::uint64_t value = 0;
    const char* end = text.data() + text.size();
    const auto [stop, failure] = std::from_chars(text.data(), end, value);
    if (failure != std::errc{} || stop != end || value < low || value > high)
        return invalid("\"" + text + "\" is not a whole number from " + std::to_string(low) + " to " +
                       std::to_string(high));
    return value;
}

Store whole(std::uint64_t low, std::uint64_t high, void (*assign)(NodeSettings&, std::uint64_t))
{
    return numberStore(low, high, assign);
}

Store milliseconds(std::uint64_t low, void (*assign)(NodeSettings&, Milliseconds))
{
    constexpr std::uint64_t dayMs = 24ULL * 3600 * 1000;
    return numberStore(low, dayMs,
                       [assign](NodeSettings& s, std::uint64_t v) { assign(s, Milliseconds(v)); });
}

Store text(void (*assign)(NodeSettings&, const std::string&))
{
    return [assign](const std::string& value, NodeSettings& settings) -> Result<void> {
        assign(settings, value);
        return {};
    };
}

Result<void> storeId(const std::string& value, NodeSettings& settings)
{
    const bool plain = std::ranges::all_of(value, [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.';
    });
    if (value.empty() || value.size() > 64 || !plain)
        return invalid("\"" + value + "\" is not a node id: use 1 to 64 letters, digits, '-', '_' or '.'");
    settings.server.node.id = value;
    return {};
}

Result<void> storeFirstTokens(const std::string& value, NodeSettings& settings)
{
    constexpr std::size_t half = 32; // bytes of the secret's hash, and of the key for tickets
    const QRegularExpression form(QStringLiteral(R"(\A\s*(\w[\w.-]{0,63}):(\w+):([0-9a-f]{128})\s*\z)"));
    if (value.empty()) // an empty variable must not open the node
        return {};
    const QStringList given = QString::fromStdString(value).split(QLatin1Char(','));
    std::vector<messaging::Token> tokens(std::size_t(given.size()));
    for (std::size_t at = 0; at < tokens.size(); ++at) {
        const QRegularExpressionMatch parts = form.match(given[qsizetype(at)]);
        const auto grant = messaging::readGrant(parts.captured(2).toStdString());
        if (!grant || (at == 0 && grant->act != messaging::Act::Administer))
            return invalid("write it as dsmsg init does: NAME:administer:HASH, then further NAME:RIGHT:HASH");
        const QByteArray hashes = QByteArray::fromHex(parts.captured(3).toLatin1());
        tokens[at].name = parts.captured(1).toStdString();
        tokens[at].secretHash.assign(hashes.constData(), half);
        tokens[at].ticketKey.assign(hashes.constData() + half, half);
        tokens[at].grants.push_back(*grant);
    }
    settings.server.node.firstTokens = std::move(tokens);
    return {};
}

Result<void> storeRoom(const std::string& value, NodeSettings& settings)
{
    constexpr std::string_view shared = "auto/";
    const auto nodes = number(value.starts_with(shared) ? value.substr(shared.size()) : "", 1, 1000);
    const double bytes = bytesIn(QString::fromStdString(value)).value_or(0);
    replica::RoomOption& room = settings.server.node.firstRoom;
    if (value == "none")
        room = {};
    else if (value == "auto" || nodes)
        room = {.nodesOnDisk = nodes ? *nodes : 1};
    else if (bytes >= double{messaging::roomBytesMin} && bytes <= 0x1p60)
        room = {.bytes = static_cast<std::uint64_t>(bytes)};
    else
        return invalid("\"" + value +
                       "\" is not a room: use auto, auto/N, none, or a size of at least 1M, such as 20G");
    return {};
}

Result<void> storeMode(const std::string& value, NodeSettings& settings)
{
    if (value == "async")
        settings.server.node.mode = replica::ReplicationMode::Async;
    else if (value == "sync_quorum")
        settings.server.node.mode = replica::ReplicationMode::SyncQuorum;
    else
        return invalid("\"" + value + "\" is not a replication mode: use async or sync_quorum");
    return {};
}

Result<void> storeOnFollower(const std::string& value, NodeSettings& settings)
{
    if (value != "redirect" && value != "forward")
        return invalid("\"" + value + "\" is neither redirect nor forward");
    settings.server.forwards = value == "forward";
    return {};
}

Result<void> storeCorrection(const std::string& value, NodeSettings& settings)
{
    timesync::CorrectionMethod& method = settings.server.node.time.method;
    if (value == "offset")
        method = timesync::CorrectionMethod::Offset;
    else if (value == "drift_compensated")
        method = timesync::CorrectionMethod::DriftCompensated;
    else if (value == "hybrid")
        method = timesync::CorrectionMethod::Hybrid;
    else
        return invalid("\"" + value +
                       "\" is not a correction method: use offset, drift_compensated or hybrid");
    return {};
}

Result<void> storeLevel(const std::string& value, NodeSettings& settings)
{
    if (value != "debug" && value != "info" && value != "warning" && value != "error")
        return invalid("\"" + value + "\" is not a log level: use debug, info, warning or error");
    settings.logLevel = value;
    return {};
}

Result<void> storeFormat(const std::string& value, NodeSettings& settings)
{
    if (value != "text" && value != "json")
        return invalid("\"" + value + "\" is not a log format: use text or json");
    settings.logFormat = value == "json" ? LogFormat::Json : LogFormat::Text;
    return {};
}

Result<void> storeTls(const std::string& value, NodeSettings& settings)
{
    constexpr std::array<std::pair<std::string_view, net::TlsUse>, 3> uses{
        {{"off", net::TlsUse::Off},
         {"optional", net::TlsUse::Optional},
         {"required", net::TlsUse::Required}}};
    const auto found = std::ranges::find(uses, value, &std::pair<std::string_view, net::TlsUse>::first);
    if (found == uses.end())
        return invalid("\"" + value + "\" is not off, optional or required");
    settings.server.tls.use = found->second;
    settings.server.node.fallsBackToClear = found->second == net::TlsUse::Optional;
    return {};
}

namespace {

Result<void> storeSwitch(const std::string& value, bool& isOn)
{
    if (value != "on" && value != "off")
        return invalid("\"" + value + "\" is neither on nor off");
    isOn = value == "on";
    return {};
}

} // namespace

Result<void> storeAllowAnonymous(const std::string& value, NodeSettings& settings)
{
    return storeSwitch(value, settings.server.node.allowsAnonymous);
}

Result<void> storeFaultInjection(const std::string& value, NodeSettings& settings)
{
    return storeSwitch(value, settings.server.node.faultInjection);
}

Result<void> storeCopyPerId(const std::string& value, NodeSettings& settings)
{
    return storeSwitch(value, settings.server.mqtt.copiesPerId);
}

Result<void> storeOrigins(const std::string& value, NodeSettings& settings)
{
    settings.server.allowedOrigins.clear();
    for (const QString& part : QString::fromStdString(value).split(QLatin1Char(','))) {
        const QString text = part.trimmed();
        if (text.isEmpty())
            continue;
        const bool isWord = text == QLatin1String("*") || text == QLatin1String("null");
        const std::string origin = isWord ? text.toStdString() : originOf(text);
        if (origin.empty())
            settings.doubts.push_back(
                "--allow-origin: \"" + text.toStdString() +
                "\" is not a web origin, so it allows nothing. Write it as https://HOST or https://HOST:PORT");
        settings.server.allowedOrigins.push_back(origin.empty() ? text.toStdString() : origin);
    }
    return {};
}

Result<void> storeProxies(const std::string& value, NodeSettings& settings)
{
    settings.server.proxies = {};
    for (const QString& part : QString::fromStdString(value).split(QLatin1Char(','))) {
        if (const QString text = part.trimmed(); !text.isEmpty() && !settings.server.proxies.add(text))
            return Error{Error::Kind::Invalid,
                         "\"" + text.toStdString() +
                             "\" is not an IP address or network; write it as 10.0.0.7 or 10.0.0.0/8"};
    }
    return {};
}

Result<void> storeUrgent(const std::string& value, NodeSettings& settings)
{
    settings.server.mqtt.urgent.clear();
    for (const QString& part : QString::fromStdString(value).split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const auto filter = messaging::TopicFilter::parse(part.trimmed().toStdString());
        if (!filter)
            return filter.error();
        settings.server.mqtt.urgent.push_back(*filter);
    }
    return {};
}

Result<void> storeMqttPorts(const std::string& value, NodeSettings& settings)
{
    settings.server.mqttPorts.clear();
    for (const QString& part : QString::fromStdString(value).split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const auto port = number(part.trimmed().toStdString(), 1, UINT16_MAX);
        if (!port)
            return port.error();
        settings.server.mqttPorts.push_back(static_cast<std::uint16_t>(*port));
    }
    return {};
}

} // namespace dsmsg::app::values
