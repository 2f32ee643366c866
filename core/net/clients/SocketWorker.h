// SPDX-License-Identifier: GPL-3.0-or-later
//
// The half of a SocketThread that lives in that thread: it carries out the calls of each socket, and reports
// what happens to it.
#pragma once

#include <QObject>
#include <memory>
#include <unordered_map>

#include "core/net/Acceptor.h"
#include "core/net/clients/Outbound.h"

namespace dsmsg::net {

/// These match the functions of ClientSocket, except where commented.
enum class SocketCall : std::uint8_t
{
    Start,
    Read, ///< the listener has consumed `number` bytes, so as many more may be read
    AcknowledgeNow,
    Write,
    SetStallTime,
    EndWriting,
    Close,
    Abort,
    ResetWhenClosed,
    Destroy,
};

enum class SocketEvent : std::uint8_t
{
    Arrived,
    Written, ///< the kernel has taken `number` more bytes
    Disconnected,
};

class SocketWorker final : public QObject
{
public:
    /// Reading from a socket pauses while its listener has this many unconsumed bytes.
    static constexpr std::size_t unreadBytesMax = 256 * std::size_t{1024};

    SocketWorker(QObject& receiver, Outbound<SocketEvent>::Take take);
    ~SocketWorker() override;

    /// Takes `socket`, which lives in this thread.
    void adopt(std::uint64_t id, QTcpSocket* socket);
    void carryOut(const Outbound<SocketCall>::Note& call, std::string_view bytes);
    void passOn(std::uint64_t id, const std::string& head, const Acceptor::Destination& destination);

private:
    class Served;

    Outbound<SocketEvent> events_;
    std::unordered_map<std::uint64_t, std::unique_ptr<Served>> sockets_;
};

} // namespace dsmsg::net
