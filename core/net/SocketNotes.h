// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the acceptor has learned about a connection. The notes are dynamic properties, because sockets of
// three classes carry them from thread to thread.
#pragma once

#include <QHostAddress>
#include <QTcpSocket>
#include <QVariant>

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

} // namespace dsmsg::net
