// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/DirectSocketIo.h"

#include <QEvent>
#include <QTcpSocket>
#include <algorithm>
#include <array>
#include <vector>

#include <sys/socket.h>

#include "core/net/MaybeTls.h"

namespace dsmsg::net {

DirectSocketIo::DirectSocketIo(QTcpSocket& socket, Reader reader)
    : socket_(socket)
    , reader_(std::move(reader))
{
    if (socket.metaObject() != &QTcpSocket::staticMetaObject)
        return;
    for (QSocketNotifier* notifier : socket.findChildren<QSocketNotifier*>()) {
        if (notifier->type() == QSocketNotifier::Read)
            readable_ = notifier;
    }
    if (readable_)
        readable_->installEventFilter(this);
}

bool DirectSocketIo::isOpen() const
{
    return readable_ && socket_.state() == QAbstractSocket::ConnectedState;
}

bool DirectSocketIo::eventFilter(QObject* /*notifier*/, QEvent* event)
{
    if (event->type() != QEvent::SockAct || !isOpen() || socket_.bytesAvailable() != 0 || !reader_.ready())
        return false;
    std::array<char, 16 * 1024> chunk; // NOLINT(cppcoreguidelines-pro-type-member-init)
    const ssize_t count =
        ::recv(static_cast<int>(socket_.socketDescriptor()), chunk.data(), chunk.size(), MSG_DONTWAIT);
    if (count <= 0)
        return false;
    reader_.take({chunk.data(), static_cast<std::size_t>(count)});
    return true;
}

std::string_view DirectSocketIo::send(std::string_view bytes) const
{
    if (!isOpen() || socket_.bytesToWrite() != 0)
        return bytes;
    const ssize_t count = ::send(static_cast<int>(socket_.socketDescriptor()), bytes.data(), bytes.size(),
                                 MSG_DONTWAIT | MSG_NOSIGNAL);
    return count > 0 ? bytes.substr(static_cast<std::size_t>(count)) : bytes;
}

void writeGathered(QTcpSocket& socket, std::span<const std::string_view> pieces, bool isReading)
{
    std::vector<iovec> vectors;
    std::size_t bytes = 0;
    for (const std::string_view piece : pieces) {
        // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): iovec serves reading, too
        vectors.push_back({const_cast<char*>(piece.data()), piece.size()});
        bytes += piece.size();
    }
    std::size_t sent = 0;
    if (!isEncrypted(socket) && socket.bytesToWrite() == 0) {
        msghdr message{};
        message.msg_iov = vectors.data();
        message.msg_iovlen = vectors.size();
        const ssize_t count =
            ::sendmsg(static_cast<int>(socket.socketDescriptor()), &message, MSG_DONTWAIT | MSG_NOSIGNAL);
        sent = static_cast<std::size_t>(std::max<ssize_t>(count, 0));
    }
    if (sent == bytes)
        return;
    QByteArray rest; // the socket shares a QByteArray instead of copying it
    rest.reserve(static_cast<qsizetype>(bytes - sent));
    for (const std::string_view piece : pieces) {
        const std::size_t gone = std::min(sent, piece.size());
        sent -= gone;
        rest.append(piece.substr(gone));
    }
    socket.write(rest);
    if (!isReading)
        socket.flush();
}

} // namespace dsmsg::net
