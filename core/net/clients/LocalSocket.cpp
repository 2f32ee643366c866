// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/clients/LocalSocket.h"

#include <QNetworkProxy>
#include <array>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "core/net/MaybeTls.h"
#include "core/net/Reset.h"
#include "core/net/SocketNotes.h"
#include "core/net/TlsIdentity.h"

namespace dsmsg::net {

ClientOrigin ClientOrigin::of(const QTcpSocket& socket)
{
    const auto* tls = qobject_cast<const SecureSocket*>(&socket);
    ClientOrigin origin{clientAddressOf(socket), isEncrypted(socket), provesNode(socket), tls == nullptr,
                        net::isAtMqttPort(socket)};
    origin.arrival = arrivalOf(socket);
    if (tls != nullptr && origin.isAtMqttPort)
        origin.certifiedName = tls->certifiedName();
    return origin;
}

LocalSocket::LocalSocket(QTcpSocket* socket)
    : socket_(socket)
    , tls_(qobject_cast<SecureSocket*>(socket))
{
    socket_->setParent(this);
    socket_->setProxy(QNetworkProxy::NoProxy);
    socket_->setReadBufferSize(readBufferBytes);
}

LocalSocket::~LocalSocket()
{
    if (socket_ != nullptr)
        socket_->disconnect(this);
}

void LocalSocket::start(Listener& listener)
{
    direct_.emplace(*socket_, DirectSocketIo::Reader{
                                  [&listener] { return listener.takesBytes(); },
                                  [&listener](std::string_view bytes) { listener.bytesArrived(bytes); }});
    const auto written = [&listener] { listener.written(); };
    connect(socket_, &QTcpSocket::readyRead, this, [&listener] { listener.readable(); });
    connect(socket_, &QTcpSocket::disconnected, this, [&listener] { listener.disconnected(); });
    connect(socket_, &QTcpSocket::bytesWritten, this, written);
    if (const auto* secure = qobject_cast<QSslSocket*>(socket_))
        connect(secure, &QSslSocket::encryptedBytesWritten, this, written);
    if (isOpen())
        listener.readable();
    else
        listener.disconnected();
}

bool LocalSocket::isOpen() const
{
    return socket_ != nullptr && socket_->state() == QAbstractSocket::ConnectedState;
}

std::size_t LocalSocket::read(std::span<char> to)
{
    if (socket_ == nullptr || !socket_->isOpen())
        return 0;
    const auto most = static_cast<qint64>(to.size());
    const qint64 count = tls_ != nullptr ? tls_->readPlain(to.data(), most) : socket_->read(to.data(), most);
    return static_cast<std::size_t>(std::max<qint64>(count, 0));
}

void LocalSocket::dropInput()
{
    std::array<char, readBufferBytes> chunk; // NOLINT(cppcoreguidelines-pro-type-member-init)
    while (isOpen() && socket_->read(chunk.data(), chunk.size()) > 0) {
    }
}

void LocalSocket::setOption(int name, int value)
{
    if (isOpen())
        ::setsockopt(static_cast<int>(socket_->socketDescriptor()), IPPROTO_TCP, name, &value, sizeof value);
}

void LocalSocket::acknowledgeNow()
{
    setOption(TCP_QUICKACK, 1);
}

void LocalSocket::setStallTime(Milliseconds time)
{
    setOption(TCP_USER_TIMEOUT, static_cast<int>(time.count()));
}

void LocalSocket::write(std::string_view bytes)
{
    if (!isOpen())
        return;
    bytes = direct_->send(bytes);
    if (bytes.empty())
        return;
    if (tls_ != nullptr)
        tls_->writePlain(bytes);
    else
        socket_->write(bytes.data(), static_cast<qint64>(bytes.size()));
    socket_->flush(); // waiting for the write notifier would cost a turn of the event loop
}

std::size_t LocalSocket::unsent() const
{
    return socket_ != nullptr ? static_cast<std::size_t>(net::unsent(*socket_)) : 0;
}

/// Sends close_notify. Without it, a TLS client treats the close as a truncation.
void LocalSocket::endTls()
{
    if (tls_ == nullptr || !isOpen())
        return;
    tls_->endWriting();
    socket_->flush();
}

void LocalSocket::endWriting()
{
    endTls();
    if (isOpen())
        ::shutdown(static_cast<int>(socket_->socketDescriptor()), SHUT_WR);
}

void LocalSocket::close()
{
    endTls();
    if (isOpen())
        socket_->disconnectFromHost();
}

void LocalSocket::abort()
{
    if (socket_ != nullptr)
        socket_->abort();
}

void LocalSocket::resetWhenClosed()
{
    if (socket_ != nullptr)
        net::resetWhenClosed(*socket_);
}

void LocalSocket::passOn(std::string head, const Acceptor::Destination& destination)
{
    if (!isOpen())
        return;
    for (std::size_t i = head.size(); i > 0; --i)
        socket_->ungetChar(head[i - 1]);
    direct_.reset();
    socket_->disconnect(this);
    Acceptor::pass(std::exchange(socket_, nullptr), destination);
}

} // namespace dsmsg::net
