// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/mqtt/NodeSettings.h"

#include <algorithm>

#include "app/cli/mqtt/Admission.h"
#include "app/cli/mqtt/Text.h"
#include "core/client/Types.h"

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
    void addListener(const Listener& listener);
    void addLimits(const Listener& listener);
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
    setText(option, found.isEmpty() ? source.value : found, source);
}

void SettingsWriter::addListener(const Listener& listener)
{
    const Line& address = lineOf(listener, "bind_address");
    if (const Line& device = lineOf(listener, "bind_interface"))
        files.remark(device, "a node binds to an address. Set host to that of %2", device.value);
    else
        setText("host", address ? address.value : phrase("::"), lineOf(listener, "port"));
    if (hasTls(listener)) {
        setPath("tls-cert", lineOf(listener, "certfile"));
        setPath("tls-key", lineOf(listener, "keyfile"));
    }
    if (!needsCertificate(listener))
        return;
    setPath("mqtt-client-ca", lineOf(listener, "cafile"));
    setPath("mqtt-client-crl", lineOf(listener, "crlfile"));
    if (const Line& folder = lineOf(listener, "capath"))
        files.remark(folder,
                     "%1 is left out. Put its certificates into one file, and set mqtt-client-ca to that");
}

void SettingsWriter::addLimits(const Listener& listener)
{
    struct Limit
    {
        const char* key;
        const char* option;
        qint64 greatest;
    };
    static constexpr Limit limits[] = {{"max_keepalive", "mqtt-keep-alive", 65535},
                                       {"message_size_limit", "max-payload-bytes", 64 << 20},
                                       {"max_packet_size", "max-payload-bytes", 64 << 20}};
    for (const Limit& limit : limits) {
        const Line& line = lineOf(listener, limit.key);
        const qint64 value = line.word().toLongLong();
        if (value > 0 && value <= limit.greatest)
            set(limit.option, QString::number(value), line);
        else if (line)
            files.remark(line, "this value of %1 is left out. See --%2 in: dsmsg-node --help",
                         phrase(limit.option));
    }
    const Line& expiry = lineOf(listener, "persistent_client_expiration");
    if (!expiry)
        return;
    static constexpr qint64 unitSeconds[] = {1, 3600, 86400, 7 * 86400, 30 * 86400, 365 * 86400};
    const qsizetype unit = phrase("shdwmy").indexOf(expiry.word().back());
    const int count = expiry.word().chopped(1).toInt();
    if (unit >= 0 && count > 0)
        set("mqtt-keep", QString::number(count * unitSeconds[unit]), expiry);
    else
        files.remark(expiry, "%1 is left out: it must be a duration such as 14d");
}

} // namespace

QStringList nodeSettings(const Listeners& listeners, SourceFiles& files)
{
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
    if (std::ranges::all_of(listeners, hasTls))
        writer.lines.append(phrase("tls = \"required\""));
    writer.lines.append(phrase("mqtt-copy-per-id = true"));
    writer.addLimits(listeners.first());
    return writer.lines;
}

} // namespace dsmsg::cli::mqttParts
