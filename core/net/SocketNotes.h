// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the acceptor has learned about a connection. The notes are dynamic properties, because sockets of
// three classes carry them from thread to thread.
#pragma once

#include <QTcpSocket>
#include <QVariant>

namespace dsmsg::net {

/// True if the client came to a port that serves only MQTT.
inline constexpr const char* mqttPortNote = "mqttPort";

inline bool isAtMqttPort(const QTcpSocket& socket)
{
    return socket.property(mqttPortNote).toBool();
}

} // namespace dsmsg::net
