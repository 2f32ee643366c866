// SPDX-License-Identifier: GPL-3.0-or-later
//
// The connection of a client as a protocol sees it: plain bytes, with or without TLS, and whichever thread
// reads and writes the socket.
#pragma once

#include <QHostAddress>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/Clock.h"
#include "core/base/Constant.h"
#include "core/net/Acceptor.h"
#include "core/net/Arrival.h"

namespace dsmsg::net {

struct ClientOrigin
{
    QHostAddress address;
    bool secure = false;        ///< the client speaks TLS
    bool isNode = false;        ///< its certificate is that of another node
    bool mayBePassedOn = false; ///< false for the TLS of a SecureSocket, which QWebSocket does not speak
    bool isAtMqttPort = false;  ///< it may use nothing but MQTT
    /// The common name of its verified client certificate; empty: none.
    Constant<std::string> certifiedName{};
    Arrival arrival = Arrival::Network;

    static ClientOrigin of(const QTcpSocket& socket);
};

class ClientSocket
{
public:
    /// The socket's callbacks. They may run inside any call of the socket, and must not destroy it.
    class Listener
    {
    public:
        virtual ~Listener() = default;
        /// Whether input goes straight to bytesArrived(). Otherwise it waits for read().
        virtual bool takesBytes() const = 0;
        virtual void bytesArrived(std::string_view bytes) = 0;
        /// Bytes wait for read().
        virtual void readable() = 0;
        /// unsent() has shrunk.
        virtual void written() = 0;
        virtual void disconnected() = 0;
    };

    virtual ~ClientSocket() = default;

    /// Call this once, before any other function. `listener` outlives the socket.
    virtual void start(Listener& listener) = 0;
    /// Returns 0 if no bytes are available.
    virtual std::size_t read(std::span<char> to) = 0;
    virtual void dropInput() = 0;
    /// Sends the TCP acknowledgement now, which the kernel would delay by 40 ms. A client may hold back the
    /// end of its request until then, as Qt's does.
    virtual void acknowledgeNow() = 0;

    virtual void write(std::string_view bytes) = 0;
    /// The number of written bytes that the kernel has not taken yet.
    virtual std::size_t unsent() const = 0;
    /// Breaks the connection when written bytes stay unacknowledged for this long: a machine that has
    /// vanished sends no FIN.
    virtual void setStallTime(Milliseconds time) = 0;

    /// Half-closes the connection; the client may go on sending.
    virtual void endWriting() = 0;
    /// Closes when everything is written.
    virtual void close() = 0;
    /// Closes now. The listener may not be notified.
    virtual void abort() = 0;
    /// Makes the connection end with a TCP reset, as when the process is killed.
    virtual void resetWhenClosed() = 0;
    /// Gives the socket to `destination`, which reads `head` first, and outlives the socket. Do not call it
    /// from a listener callback. The listener may get no further calls.
    virtual void passOn(std::string head, const Acceptor::Destination& destination) = 0;
};

} // namespace dsmsg::net
