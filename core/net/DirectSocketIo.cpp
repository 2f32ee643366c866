// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/DirectSocketIo.h"

#include <QEvent>
#include <QTcpSocket>
#include <array>

#include <sys/socket.h>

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

void DirectSocketIo::end()
{
    if (readable_)
        readable_->removeEventFilter(this);
    readable_.clear();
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

} // namespace dsmsg::net
