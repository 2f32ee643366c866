// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/mqtt/NodeSettings.h"

#include <algorithm>

#include "app/cli/mqtt/Text.h"
#include "core/client/Types.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::cli::mqttParts {

namespace {

struct SettingsWriter
{
    SourceFiles& files;
    QStringList lines{};

    /// Sets an option of the node. It has only one value, so the first listener decides.
    void set(const char* option, const QString& value, const Line& source);
    void setText(const char* option, const QString& text, const Line& source);
    void setPath(const char* option, const Line& source);
    void setNumber(const char* option, qint64 value);
    qint64 numberOf(const Line& line, qint64 otherwise);
    void addListener(const Listener& listener);
    void addOrigins(const Admission& admission);
    void addPayloadLimit(const Listener& listener);
    void addClientLimits(const Listener& listener);
    void addExpiry(const Line& expiry);
};

void SettingsWriter::set(const char* option, const QString& value, const Line& source)
{
    const QString start = phrase("%1 = ", phrase(option));
    const QString line = phrase("%1%2", start, value);
    for (const QString& earlier : std::as_const(lines)) {
        if (earlier == line)
            return;
        if (earlier.startsWith(start))
            return files.remark(
                source, "a node has one value for all its ports. Check that this one fits: %2", earlier);
    }
    lines.append(line);
}

void SettingsWriter::setText(const char* option, const QString& text, const Line& source)
{
    set(option, QString::fromUtf8(client::jsonString(text)), source);
}

void SettingsWriter::setPath(const char* option, const Line& source)
{
    if (!source)
        return;
    const QString found = files.locate(source);
    if (found.isEmpty())
        files.remark(source, "cannot find '%2'. A node starts only if it can read that file", source.value);
    setText(option, found.isEmpty() ? source.value : found, source);
}

void SettingsWriter::addListener(const Listener& listener)
{
    const Line& address = lineOf(listener, "bind_address");
    const char* const anyAddress = lineOf(listener, "socket_domain").word() == u"ipv4" ? "0.0.0.0" : "::";
    if (const Line& device = lineOf(listener, "bind_interface"))
        files.remark(device, "a node binds to an address, not an interface. Set host to the address of %2",
                     device.value);
    else
        setText("host", address ? address.value : phrase(anyAddress), lineOf(listener, "port"));
    if (hasTls(listener)) {
        setPath("tls-cert", lineOf(listener, "certfile"));
        setPath("tls-key", lineOf(listener, "keyfile"));
    }
    if (!needsCertificate(listener))
        return;
    if (const Line& authority = lineOf(listener, "cafile")) {
        setPath("mqtt-client-ca", authority);
        setPath("mqtt-client-crl", lineOf(listener, "crlfile"));
    }
    if (const Line& folder = lineOf(listener, "capath"))
        files.remark(
            folder,
            "%1 is left out. Put its certificates into one file, and set mqtt-client-ca to that file, and "
            "mqtt-client-crl to any crlfile");
}

/// Mosquitto takes pages of any origin by default. A node does so only for those that give a password.
void SettingsWriter::addOrigins(const Admission& admission)
{
    const bool needsOrigins = admission.anonymous || admission.byCertificate;
    QStringList origins;
    for (const Listener& listener : admission.listeners) {
        const Line& protocol = lineOf(listener, "protocol");
        if (protocol.word() != u"websockets")
            continue;
        for (const Line& line : listener) {
            if (line.key != u"websockets_origin")
                continue;
            origins.append(line.word());
            files.remark(line, "a node also admits pages of other origins, if they give a password");
        }
        if (lineOf(listener, "websockets_origin") || (!needsOrigins && !needsCertificate(listener)))
            continue;
        origins.append(phrase("*"));
        files.remark(
            protocol,
            "as in Mosquitto, any web page may connect, and here also call the HTTP API. To prevent that, name your pages in allow-origin");
    }
    origins.removeDuplicates();
    if (!origins.isEmpty())
        setText("allow-origin", origins.join(u','), {});
}

/// The number of an option; `otherwise` if it is missing or no number.
qint64 SettingsWriter::numberOf(const Line& line, qint64 otherwise)
{
    bool isNumber = false;
    const qint64 value = line.word().toUInt(&isNumber);
    if (line && !isNumber)
        files.remark(line, "%1 is left out: it must be a number, 0 or greater");
    return isNumber ? value : otherwise;
}

void SettingsWriter::setNumber(const char* option, qint64 value)
{
    set(option, QString::number(value), {});
}

/// For Mosquitto 2.0, no limit and 0 both mean the 256 MiB of the protocol.
void SettingsWriter::addPayloadLimit(const Listener& listener)
{
    constexpr qint64 nodeDefault = 32 << 20;
    constexpr qint64 nodeMax = 64 << 20;
    qint64 least = nodeMax;
    for (const char* key : {"message_size_limit", "max_packet_size"}) {
        const Line& line = lineOf(listener, key);
        const qint64 value = numberOf(line, 0);
        if (value > nodeMax)
            files.remark(line, "a node accepts payloads of up to 64 MiB");
        else if (value > 0 && value < nodeDefault)
            files.remark(line, "as max-payload-bytes, this also limits jobs, events and messages over HTTP");
        least = value > 0 ? std::min(least, value) : least;
    }
    setNumber("max-payload-bytes", least);
}

void SettingsWriter::addClientLimits(const Listener& listener)
{
    constexpr qint64 twoBytesMax = 65535;
    constexpr qint64 mosquittoInFlight = 20;
    const Line& window = lineOf(listener, "max_inflight_messages");
    const qint64 inFlight = numberOf(window, mosquittoInFlight);
    const bool isBounded = inFlight > 0 && inFlight < twoBytesMax;
    setNumber("mqtt-in-flight", isBounded ? inFlight : twoBytesMax);
    if (isBounded)
        files.remark(
            window,
            "unlike Mosquitto's window, mqtt-in-flight also limits an MQTT 5 client that asks for more");

    const Line& keepAlive = lineOf(listener, "max_keepalive");
    if (const qint64 seconds = numberOf(keepAlive, 0); seconds > 0) {
        setNumber("mqtt-keep-alive", std::min(seconds, twoBytesMax));
        files.remark(keepAlive, "as mqtt-keep-alive, this limits only MQTT 5 clients");
    }

    const Line& queued = lineOf(listener, "max_queued_messages");
    if (const qint64 count = numberOf(queued, 0); count > 0) {
        setNumber("mqtt-max-backlog", count);
        files.remark(queued, "beyond mqtt-max-backlog, a node drops the oldest messages, and not the newest");
    } else if (!queued) {
        files.remark(
            {},
            "Mosquitto queues 1000 messages for a client, but a node has no limit. To limit them, set mqtt-max-backlog");
    }
}

void SettingsWriter::addExpiry(const Line& expiry)
{
    if (!expiry)
        return files.remark(
            {},
            "Mosquitto keeps the session of an offline client forever, but a node keeps it for 7 days. To "
            "change that, set mqtt-keep");
    static constexpr qint64 unitSeconds[] = {1, 3600, 86400, 7 * 86400, 30 * 86400, 365 * 86400};
    constexpr qint64 tenYears = qint64{10} * 365 * 86400;
    const qsizetype unit = phrase("shdwmy").indexOf(expiry.word().back());
    const int count = expiry.word().chopped(1).toInt();
    if (unit < 0 || count <= 0)
        return files.remark(expiry, "%1 is left out: it must be a duration such as 14d");
    setNumber("mqtt-keep", std::min(count * unitSeconds[unit], tenYears));
    files.remark(expiry, "as mqtt-keep, this is also how long every MQTT message stays on the disks");
}

} // namespace

QStringList nodeSettings(const Admission& admission, SourceFiles& files)
{
    const Listeners& listeners = admission.listeners;
    SettingsWriter writer{files};
    QStringList ports;
    for (const Listener& listener : listeners) {
        const Line& port = lineOf(listener, "port");
        if (port.value == u"0") {
            files.remark(port, "a node has no Unix socket. Point its clients at a port");
            continue;
        }
        ports.append(port.value);
        writer.addListener(listener);
    }
    ports.removeDuplicates();
    if (!ports.isEmpty())
        writer.lines.append(phrase("mqtt-port = [%1]", ports.join(u", ")));
    // That setting needs an authority whose every certificate counts as a node, so `cafile` must not be it.
    if (std::ranges::all_of(listeners, hasTls))
        files.remark(
            lineOf(listeners.first(), "certfile"),
            "a node also accepts clients without TLS. To refuse them, set tls = \"required\", and tls-ca to "
            "a CA that signs only nodes. See: dsmsg certs");
    else
        files.remark(
            {}, "A node from dsmsg init refuses clients without TLS. To admit them, set tls = \"optional\" "
                "in its node.toml");
    writer.addOrigins(admission);
    writer.lines.append(phrase("mqtt-copy-per-id = true"));
    writer.addPayloadLimit(listeners.first());
    files.remark(
        {}, "Mosquitto accepts topics of up to 65535 bytes, but a node only up to %2. Shorten longer topics",
        QString::number(messaging::topicBytesMax));
    writer.addClientLimits(listeners.first());
    writer.addExpiry(lineOf(listeners.first(), "persistent_client_expiration"));
    return writer.lines;
}

} // namespace dsmsg::cli::mqttParts
