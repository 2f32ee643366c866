// SPDX-License-Identifier: GPL-3.0-or-later
//
// What both ends of a peer link do with their WebSocket: its limits, and how a frame leaves. Only the two
// links include this.
#pragma once

#include <QHostAddress>
#include <QNetworkProxy>
#include <QTcpSocket>
#include <QUrl>
#include <QWebSocket>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "core/base/WebSocketHead.h"
#include "core/net/DirectSocketIo.h"
#include "core/net/MaybeTls.h"
#include "core/net/ScatteredBytes.h"
#include "core/net/Sizes.h"

namespace dsmsg::net {

/// Beyond this the peer does not read: frames are dropped, and Raft sends again when it does.
inline constexpr qint64 backlogBytesMax = 8 << 20;

#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
inline constexpr auto failureSignal = &QWebSocket::errorOccurred;
#else
inline constexpr auto failureSignal = qOverload<QAbstractSocket::SocketError>(&QWebSocket::error);
#endif

/// LowDelayOption on the TCP socket below: without it small frames wait for the other side's delayed
/// acknowledgement. TCP_NOTSENT_LOWAT keeps the kernel's send queue short, because a heartbeat cannot
/// overtake bytes that are queued there.
inline void setLowDelay(QWebSocket& socket)
{
    auto* tcp = socket.findChild<QTcpSocket*>();
    if (tcp == nullptr)
        return;
    tcp->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    const int unsentMax = 128 * 1024;
    ::setsockopt(static_cast<int>(tcp->socketDescriptor()), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsentMax,
                 sizeof unsentMax);
}

/// Opens `url` at one address of its host; the request still names the host of the URL. QWebSocket dials by
/// name only, through Qt's DNS cache. So a proxy that cannot tunnel makes its own dial fail, and its TCP
/// socket is then connected to `address`.
inline void openAt(QWebSocket& socket, const QUrl& url, const QHostAddress& address)
{
    socket.setProxy(QNetworkProxy(QNetworkProxy::HttpCachingProxy));
    socket.open(url);
    auto* tcp = socket.findChild<QTcpSocket*>();
    if (tcp == nullptr)
        return;
    tcp->setProxy(QNetworkProxy::NoProxy);
    const auto port = static_cast<quint16>(url.port(80));
    if (auto* secure = qobject_cast<QSslSocket*>(tcp))
        secure->connectToHostEncrypted(address.toString(), port, url.host(QUrl::FullyEncoded));
    else
        tcp->connectToHost(address, port);
}

inline qint64 unsent(const QWebSocket& socket)
{
    const auto* tcp = socket.findChild<QTcpSocket*>();
    return tcp != nullptr ? unsent(*tcp) : 0;
}

enum class End
{
    Client, ///< the end that opened the link
    Server
};

/// Sends an encoded frame. QWebSocket would mask a client's frames and unmask them at the other end, byte by
/// byte, which costs a follower as much as all its other work on an entry. Masking only keeps proxies from
/// taking a web page's data for HTTP, so nodes do not need it. `isReading`: see writeGathered().
inline void transmit(QWebSocket& socket, End end, const ScatteredBytes& bytes, bool isReading)
{
    constexpr unsigned char wholeBinaryMessage = 0x82;
    auto* tcp = socket.findChild<QTcpSocket*>();
    if (tcp == nullptr || !socket.isValid())
        return;
    std::string head;
    appendWebSocketHead(head, wholeBinaryMessage, bytes.size(), end == End::Client);
    std::vector<std::string_view> pieces{head};
    pieces.insert(pieces.end(), bytes.pieces().begin(), bytes.pieces().end());
    writeGathered(*tcp, pieces, isReading);
}

} // namespace dsmsg::net
