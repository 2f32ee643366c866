// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the acceptor has learned about a connection. The notes are dynamic properties, because sockets of
// three classes carry them from thread to thread.
#pragma once

#include <QHostAddress>
#include <QTcpSocket>
#include <QVariant>

#include "core/net/Arrival.h"

namespace dsmsg::net {

/// True if the client came to a port that serves only MQTT.
inline constexpr const char* mqttPortNote = "mqttPort";
/// Set when a PROXY header was read: the client's address as text, or empty if the header names none.
inline constexpr const char* proxiedClientNote = "proxiedClient";

inline bool isAtMqttPort(const QTcpSocket& socket)
{
    return socket.property(mqttPortNote).toBool();
}

inline QHostAddress clientAddressOf(const QTcpSocket& socket)
{
    const QString proxied = socket.property(proxiedClientNote).toString();
    return proxied.isEmpty() ? socket.peerAddress() : QHostAddress(proxied);
}

/// A forwarding header can still make a request on this socket Proxied.
inline Arrival arrivalOf(const QTcpSocket& socket)
{
    if (socket.property(proxiedClientNote).isValid())
        return Arrival::Proxied;
    return socket.peerAddress().isLoopback() ? Arrival::Loopback : Arrival::Network;
}

} // namespace dsmsg::net
