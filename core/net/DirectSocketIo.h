// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads and writes a QTcpSocket directly, bypassing its buffers while they are empty. For each request Qt
// asks the kernel how much has arrived, allocates a buffer for each direction and switches a notifier on and
// off: together a quarter of the cost of a small request. Qt still handles disconnects, errors and bytes that
// must wait.
#pragma once

#include <QObject>
#include <QPointer>
#include <QSocketNotifier>
#include <functional>
#include <span>
#include <string_view>

class QTcpSocket;

namespace dsmsg::net {

class DirectSocketIo final : public QObject
{
public:
    struct Reader
    {
        std::function<bool()> ready;                ///< false: input goes to the socket's buffer
        std::function<void(std::string_view)> take; ///< gets the input, in place of a readyRead() signal
    };

    /// `socket` outlives this, and lives in this thread. A TLS socket is never accessed directly.
    DirectSocketIo(QTcpSocket& socket, Reader reader);

    /// Writes what the kernel accepts at once, without bytesWritten(). Returns the rest, which the caller
    /// writes to the socket.
    std::string_view send(std::string_view bytes) const;

private:
    bool eventFilter(QObject* notifier, QEvent* event) override;
    bool isOpen() const;

    QTcpSocket& socket_;
    QPointer<QSocketNotifier> readable_; ///< the socket's own; null: no direct access
    const Reader reader_;
};

/// Writes the pieces in one call. Only what the kernel does not take at once is copied into the socket's
/// buffer, and brings a bytesWritten().
/// `isReading`: the caller handles the socket's readyRead(). Then the event loop flushes the buffer, because
/// QSslSocket::flush() also reads, and would enter that handler a second time.
void writeGathered(QTcpSocket& socket, std::span<const std::string_view> pieces, bool isReading = false);

} // namespace dsmsg::net
