// SPDX-License-Identifier: GPL-3.0-or-later
//
// A thread that reads, writes and encrypts sockets for the thread of the front. That is most of the work on a
// request. The rest stays in one thread, because bounds and fair shares are those of the whole node.
#pragma once

#include <QThread>
#include <algorithm>
#include <memory>
#include <unordered_map>

#include "core/net/clients/ClientSocket.h"
#include "core/net/clients/SocketWorker.h"

namespace dsmsg::net {

/// How many socket threads are useful on a machine. The node's other threads need their cores first.
constexpr int usefulSocketThreads(int cores)
{
    return cores < 6 ? 0 : std::min(cores / 3, 4);
}

/// The object lives in the thread of the front.
class SocketThread final : public QObject
{
public:
    SocketThread();
    /// Runs the pending calls, and ends the thread. All its sockets must be destroyed first.
    ~SocketThread() override;

    /// Takes `socket`, which lives in the calling thread, has no parent, and may hold bytes.
    std::unique_ptr<ClientSocket> adopt(QTcpSocket* socket);
    std::size_t socketCount() const { return sockets_.size(); }

private:
    class Remote;

    void happened(const Outbound<SocketEvent>::Note& event, std::string_view bytes);

    QThread thread_;
    SocketWorker* const worker_; ///< lives and ends with thread_
    Outbound<SocketCall> calls_;
    std::unordered_map<std::uint64_t, Remote*> sockets_;
    std::uint64_t lastId_ = 0;
};

/// The socket threads that all protocols share. It outlives their sockets.
class SocketThreads
{
public:
    /// With a count of 0, the calling thread reads and writes the sockets.
    explicit SocketThreads(int count);
    /// As SocketThread::adopt(), in the thread that has the fewest sockets.
    std::unique_ptr<ClientSocket> adopt(QTcpSocket* socket);

private:
    std::vector<std::unique_ptr<SocketThread>> threads_;
};

} // namespace dsmsg::net
