// SPDX-License-Identifier: GPL-3.0-or-later
//
// Detects TLS connections and starts their handshakes. A client's connection continues as a SecureSocket in
// the TLS thread; a node's connection stays a QSslSocket.
#include <QNetworkProxy>
#include <QSslSocket>
#include <algorithm>
#include <fcntl.h>
#include <unistd.h>

#include "core/net/Acceptor.h"
#include "core/net/SocketNotes.h"

namespace dsmsg::net {

namespace {

/// Limits the TLS connections that claim to come from a node. Each takes 350 kB, and any client can make that
/// claim.
constexpr std::size_t nodesMax = 256;

/// Whether `seen` holds the whole first TLS record, or at least `most` bytes of it.
bool isWholeRecord(const QByteArray& seen, qsizetype most)
{
    constexpr qsizetype header = 5;
    if (seen.size() < header)
        return false;
    const auto length = static_cast<quint8>(seen[3]) * 256 + static_cast<quint8>(seen[4]);
    return seen.size() >= std::min<qsizetype>(header + length, most);
}

} // namespace

/// True if nothing can be read yet, because the other end speaks TLS and the handshake is not complete.
bool Acceptor::awaitsHandshake(QTcpSocket* socket)
{
    auto* either = qobject_cast<QSslSocket*>(socket);
    if (either == nullptr || either->isEncrypted())
        return false;
    if (either->mode() != QSslSocket::UnencryptedMode)
        return true;
    const QByteArray hello = either->peek(headBytesMax);
    if (!hello.startsWith(handshakeByte))
        return false;
    if (!isWholeRecord(hello, headBytesMax))
        return true;
    // Queued: this may run inside the socket's own readyRead.
    QMetaObject::invokeMethod(
        either, [this, either, hello] { beginHandshake(either, hello); }, Qt::QueuedConnection);
    return true;
}

void Acceptor::beginHandshake(QSslSocket* socket, const QByteArray& hello)
{
    const auto found = waiting_.find(socket);
    if (found == waiting_.end() || socket->mode() != QSslSocket::UnencryptedMode)
        return;
    if (!isAtMqttPort(*socket) && options_.tls->isNode(hello)) {
        if (counters_->nodes >= nodesMax) {
            ++counters_->refused;
            return socket->abort();
        }
        ++counters_->nodes;
        connect(socket, &QObject::destroyed, [counters = counters_] { --counters->nodes; });
        socket->setSslConfiguration(options_.tls->towardsNode());
        return socket->startServerEncryption();
    }
    const auto since = found->second;
    waiting_.erase(found);
    const auto context =
        isAtMqttPort(*socket) ? options_.tls->towardsClientAtMqttPort() : options_.tls->towardsClient();
    auto* secure = new SecureSocket(*context);
    if (goOnAs(socket, secure))
        pass(secure, {handshakes_, [this, since](QTcpSocket* taken) {
                          handshakes_->begin(static_cast<SecureSocket*>(taken), since);
                      }});
}

/// Moves the connection, its notes and its buffered bytes from `old` to `fresh`. False if the connection is
/// lost.
bool Acceptor::goOnAs(QTcpSocket* old, QTcpSocket* fresh)
{
    old->disconnect(this);
    for (const QByteArray& note : old->dynamicPropertyNames())
        fresh->setProperty(note.constData(), old->property(note.constData()));
    const QByteArray read = old->readAll();
    const int descriptor = ::fcntl(static_cast<int>(old->socketDescriptor()), F_DUPFD_CLOEXEC, 0);
    old->abort();
    old->deleteLater();
    fresh->setProxy(QNetworkProxy::NoProxy);
    if (descriptor < 0 || !fresh->setSocketDescriptor(descriptor)) {
        if (descriptor >= 0)
            ::close(descriptor);
        delete fresh;
        return false;
    }
    count(*fresh);
    fresh->setReadBufferSize(headBytesMax);
    for (auto byte = read.crbegin(); byte != read.crend(); ++byte)
        fresh->ungetChar(*byte);
    return true;
}

} // namespace dsmsg::net
