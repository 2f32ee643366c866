// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/init/Machines.h"

#include <algorithm>

#include <QHostAddress>
#include <QRegularExpression>
#include <QUrl>

#include "app/cli/output/Texts.h"
#include "core/net/Urls.h"

namespace dsmsg::cli {

namespace machineParts {

constexpr int usualPort = 8000;

/// %1 id, %2 address to bind, %3 port, %4 HOST:PORT, %5 the line of the members, %6 room, %7 first tokens
constexpr const char* configuration =
    R"(# Written by dsmsg init. dsmsg-node --example-config shows all options.
id = "%1"
host = "%2"
port = %3
advertise = "http://%4"
%5
on-follower = "forward"
room = "%6"

# The URLs above stay http://, although every connection uses TLS.
tls = "required"
tls-ca = "{folder}/ca.pem"
tls-cert = "{folder}/cert.pem"
tls-key = "{folder}/key.pem"
cluster-secret-file = "{folder}/cluster.secret"

# Hashes, not secrets. The cluster uses them only while it has no token.
first-tokens = "%7"
)";

Error unusable(const char* format, const QString& given)
{
    return {Error::Kind::Invalid, filled(format, given).toStdString()};
}

/// HOST[:PORT] as a URL; empty if it is anything else.
QUrl hostIn(const QString& text)
{
    const QRegularExpression form(
        uR"(\A(\[[0-9a-fA-F:.]+\]|[\p{L}\w]([\p{L}\w-]|\.(?=[\p{L}\w])){0,252})(:[1-9]\d*)?\z)"_s);
    const QString full = text.count(u':') > 1 && !text.startsWith(u'[') ? filled("[%1]", text) : text;
    const QUrl url(filled("http://%1", full), QUrl::StrictMode);
    const QString host = url.host();
    // QUrl would complete a number or a short address, such as 10.1.
    const bool isCompleted =
        !host.contains(u':') && !QHostAddress(host).isNull() && host != text.section(u':', 0, 0);
    const bool isWildcard = host == "0.0.0.0"_L1 || host == "::"_L1;
    return form.match(full).hasMatch() && url.isValid() && !isCompleted && !isWildcard ? url : QUrl();
}

bool shareHost(const Machine& one, const Machine& other)
{
    return one.isLocal || one.names.first() == other.names.first();
}

} // namespace machineParts

QString Machine::host() const
{
    return filled(names.first().contains(u':') ? "[%1]" : "%1", names.first());
}

QString Machine::address() const
{
    return filled("%1:%2", host(), port);
}

Result<void> addMachine(Machines& machines, const QString& given, const QString& id)
{
    using namespace machineParts;
    Machine machine;
    for (const QString& part : given.split(u',')) {
        const QUrl url = hostIn(part);
        machine.names << url.host(QUrl::FullyEncoded);
        if (machine.names.last().isEmpty() || (machine.names.size() > 1 && url.port() > 0))
            return unusable(
                "\"%1\" is not a valid machine. Give each machine as a separate argument, by the name or "
                "address at which the others reach it: n1.example, 10.0.0.1:9000, [fd00::1]:9000 or "
                "10.0.0.1,n1.example",
                given);
        machine.port = std::max(machine.port, url.port());
    }
    machine.isLocal = net::isLoopback(machine.names.first().toStdString());
    int number = 0;
    int freePort = usualPort;
    for (const Machine& other : machines) {
        number = std::max(number, other.id.mid(1).toInt());
        freePort = machine.isLocal ? std::max(freePort, other.port + 1) : usualPort;
    }
    machine.port = machine.port != 0 ? machine.port : freePort;
    machine.id = id.isEmpty() ? filled("n%1", number + 1) : id;
    for (const Machine& other : machines) {
        if (other.isLocal != machine.isLocal)
            return unusable(
                "other machines cannot reach a loopback address; name all nodes by real addresses, or none (%1)",
                given);
        if (other.id == machine.id || (shareHost(machine, other) && other.port == machine.port))
            return unusable("%1 is named twice. Two nodes on one machine need different ports: HOST:PORT",
                            given);
    }
    machines.push_back(std::move(machine));
    return {};
}

QString hostsFile(const Machines& machines)
{
    QString text = u"# The machines of the cluster. After a change, run dsmsg init --renew.\n"_s;
    for (const Machine& machine : machines) {
        QStringList names = machine.names;
        names.first() = machine.address();
        text += filled("%1 %2\n", machine.id, names.join(u','));
    }
    return text;
}

Result<Machines> readHostsFile(const QString& text)
{
    const QRegularExpression form(uR"(\A\s*(?:(\w[\w-]{0,63})\s+(\S+)\s*)?(?:#.*)?\z)"_s);
    Machines machines;
    for (const QString& line : text.split(u'\n')) {
        const QRegularExpressionMatch parts = form.match(line);
        if (!parts.hasMatch())
            return machineParts::unusable("\"%1\" is not ID HOST:PORT", line.trimmed());
        if (!parts.hasCaptured(1))
            continue;
        if (const auto added = addMachine(machines, parts.captured(2), parts.captured(1)); !added)
            return added.error();
    }
    return machines;
}

QString urlsLine(const char* key, const char* scheme, const Machines& machines)
{
    QStringList urls;
    for (const Machine& machine : machines)
        urls << filled("\"%1://%2\"", scheme, machine.address());
    return filled("%1 = [%2]", key, urls.join(", "_L1));
}

QString membersLine(const Machines& all)
{
    return urlsLine(all.size() > 1 ? "join" : "peers", "http", all);
}

QString nodeConfiguration(const Machine& machine, const Machines& all, const QString& firstTokens)
{
    const auto onDisk = std::ranges::count_if(
        all, [&](const Machine& other) { return machineParts::shareHost(machine, other); });
    // Every address, because the public one of a cloud machine or a container is on none of its interfaces.
    return filled(machineParts::configuration, machine.id, machine.isLocal ? machine.names.first() : u"::"_s,
                  machine.port, machine.address(), membersLine(all),
                  filled(onDisk > 1 ? "auto/%1" : "auto", onDisk), firstTokens);
}

QString backupEnvironment(const Machine& machine)
{
    return filled("# For dsmsg-backup@%1.service. KEEP is the number of daily backups.\n"
                  "DSMSG_NODES=https://%2:%3\nKEEP=7\n",
                  machine.id, machine.isLocal ? machine.host() : u"127.0.0.1"_s, machine.port);
}

} // namespace dsmsg::cli
