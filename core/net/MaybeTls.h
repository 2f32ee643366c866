// SPDX-License-Identifier: GPL-3.0-or-later
//
// Functions for code that handles both TLS sockets and plain ones.
#pragma once

#include <QSslSocket>

#include "core/net/SecureSocket.h"

namespace dsmsg::net {

inline bool isEncrypted(const QTcpSocket& socket)
{
    const auto* secure = qobject_cast<const QSslSocket*>(&socket);
    return secure != nullptr ? secure->isEncrypted() : qobject_cast<const SecureSocket*>(&socket) != nullptr;
}

/// The bytes that the kernel has not taken yet. QSslSocket keeps encrypted bytes in a second buffer, which
/// counts too.
inline qint64 unsent(const QTcpSocket& socket)
{
    const auto* secure = qobject_cast<const QSslSocket*>(&socket);
    return socket.bytesToWrite() + (secure != nullptr ? secure->encryptedBytesToWrite() : 0);
}

} // namespace dsmsg::net
