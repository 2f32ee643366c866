// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/TrustedProxies.h"

#include <algorithm>

namespace dsmsg::http {

namespace {

/// Turns an IPv4-mapped IPv6 address, as a dual-stack socket reports it, back into an IPv4 address.
QHostAddress unmapped(const QHostAddress& address)
{
    bool isV4 = false;
    const quint32 v4 = address.toIPv4Address(&isV4);
    return isV4 && v4 != 0 ? QHostAddress(v4) : address;
}

/// The address in an entry of X-Forwarded-For, which may have a port: "192.0.2.1:4711", "[2001:db8::1]:4711".
QHostAddress addressIn(const QString& hop)
{
    if (hop.startsWith(u'['))
        return QHostAddress(hop.mid(1, hop.indexOf(u']') - 1));
    return QHostAddress(hop.count(u':') == 1 ? hop.left(hop.indexOf(u':')) : hop);
}

} // namespace

bool TrustedProxies::add(const QString& network)
{
    // Qt would accept an incomplete address such as "10.1" as a network.
    const QString host = network.section(u'/', 0, 0);
    const auto parsed = QHostAddress::parseSubnet(network);
    if (parsed.first.isNull() || (!host.contains(u':') && (host.count(u'.') != 3 || host.endsWith(u'.'))))
        return false;
    networks_.emplace_back(parsed.first, parsed.second);
    return true;
}

bool TrustedProxies::contains(const QHostAddress& address) const
{
    return std::ranges::any_of(networks_, [plain = unmapped(address)](const auto& network) {
        return plain.isInSubnet(network.first, network.second);
    });
}

/// Each proxy appends the address that it saw. Entries before the last untrusted address may be forged.
std::string TrustedProxies::clientOf(const Request& request) const
{
    QStringList hops;
    for (const auto& [name, text] : request.headers) {
        if (name == "x-forwarded-for")
            hops += QString::fromStdString(text).split(u',');
    }
    QHostAddress client;
    while (!hops.isEmpty() && (client.isNull() || contains(client))) {
        const QHostAddress hop = addressIn(hops.takeLast().trimmed());
        if (hop.isNull())
            break;
        client = unmapped(hop);
    }
    client.setScopeId({});
    return client.toString().toStdString();
}

} // namespace dsmsg::http
