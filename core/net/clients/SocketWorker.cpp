// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/clients/SocketWorker.h"

#include <algorithm>
#include <array>

#include "core/net/clients/LocalSocket.h"

namespace dsmsg::net {

class SocketWorker::Served final : private ClientSocket::Listener
{
public:
    Served(std::uint64_t id, QTcpSocket* socket, Outbound<SocketEvent>& events)
        : id_(id)
        , events_(events)
        , socket_(socket)
    {
    }

    ClientSocket& socket() { return socket_; }

    void carryOut(SocketCall call, std::uint64_t number, std::string_view bytes)
    {
        switch (call) {
        case SocketCall::Start:
            return socket_.start(*this);
        case SocketCall::Read:
            unread_ -= number;
            return readable();
        case SocketCall::AcknowledgeNow:
            return socket_.acknowledgeNow();
        case SocketCall::Write:
            unreported_ += bytes.size();
            socket_.write(bytes);
            return written();
        case SocketCall::SetStallTime:
            return socket_.setStallTime(Milliseconds(number));
        case SocketCall::EndWriting:
            return socket_.endWriting();
        case SocketCall::Close:
            socket_.dropInput(); // or closing would reset the connection
            return socket_.close();
        case SocketCall::Abort:
            return socket_.abort();
        case SocketCall::ResetWhenClosed:
            return socket_.resetWhenClosed();
        case SocketCall::Destroy:
            return;
        }
    }

private:
    bool takesBytes() const override { return unread_ < unreadBytesMax; }

    void bytesArrived(std::string_view bytes) override
    {
        unread_ += bytes.size();
        events_.add(id_, SocketEvent::Arrived, 0, bytes);
    }

    /// Reads one buffer of input, and reports it. False: no bytes were waiting.
    bool readSome()
    {
        std::array<char, LocalSocket::readBufferBytes>
            chunk; // NOLINT(cppcoreguidelines-pro-type-member-init)
        const std::size_t count = socket_.read(chunk);
        if (count > 0)
            bytesArrived({chunk.data(), count});
        return count > 0;
    }

    void readable() override
    {
        while (takesBytes() && readSome()) {
        }
    }

    /// Reports the bytes that the kernel has taken. With TLS, unsent() may exceed what was written.
    void written() override
    {
        const std::size_t left = std::min(unreported_, socket_.unsent());
        if (left < unreported_)
            events_.add(id_, SocketEvent::Written, std::exchange(unreported_, left) - left);
    }

    /// Events after the disconnect are ignored, so the buffered bytes are reported first.
    void disconnected() override
    {
        while (readSome()) {
        }
        events_.add(id_, SocketEvent::Disconnected);
    }

    const std::uint64_t id_;
    Outbound<SocketEvent>& events_;
    LocalSocket socket_;
    std::size_t unread_ = 0;
    std::size_t unreported_ = 0; ///< given to write(), and not reported as written
};

SocketWorker::SocketWorker(QObject& receiver, Outbound<SocketEvent>::Take take)
    : events_(receiver, std::move(take))
{
    events_.setParent(this); // moves with it to the thread
}

SocketWorker::~SocketWorker() = default;

void SocketWorker::adopt(std::uint64_t id, QTcpSocket* socket)
{
    sockets_.emplace(id, std::make_unique<Served>(id, socket, events_));
}

void SocketWorker::carryOut(const Outbound<SocketCall>::Note& call, std::string_view bytes)
{
    if (call.kind == SocketCall::Destroy)
        sockets_.erase(call.socket);
    else
        sockets_.at(call.socket)->carryOut(call.kind, call.number, bytes);
}

void SocketWorker::passOn(std::uint64_t id, const std::string& head, const Acceptor::Destination& destination)
{
    sockets_.at(id)->socket().passOn(head, destination);
}

} // namespace dsmsg::net
