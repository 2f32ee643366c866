// SPDX-License-Identifier: GPL-3.0-or-later
//
// The end of an HTTP connection: after its last request it becomes a stream, hands over its socket, or
// closes.
#include <array>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "core/http/HttpConnection.h"

namespace dsmsg::http {

/// Requests that the client has sent after this one are never answered: their answers would come after an
/// end that there is not.
void HttpConnection::beginStream(std::shared_ptr<ResponseStream> stream)
{
    dropExchanges();
    heldBytes_ = 0;
    paused_ = false;
    requestSince_.reset();
    state_ = State::Streaming;
    stream_ = std::move(stream);
    // Or a small event waits for the acknowledgement of the one before, which the client delays.
    socket_->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    // A machine that vanished sends no end: the kernel gives up on what it does not acknowledge.
    const auto patience = static_cast<unsigned>(limits_.stallTimeMax.count());
    ::setsockopt(static_cast<int>(socket_->socketDescriptor()), IPPROTO_TCP, TCP_USER_TIMEOUT, &patience,
                 sizeof patience);
    const auto begun = stream_; // may end within the call
    begun->begin(*this);
    if (std::exchange(upgrading_, false))
        resumeLater();
}

/// Passes the client's bytes to the stream.
void HttpConnection::hear()
{
    if (resting_)
        return;
    do {
        const std::string bytes(input_.view());
        input_.consume(input_.size());
        if (!bytes.empty())
            stream_->received(bytes);
    } while (state_ == State::Streaming && !resting_ && readSome());
}

void HttpConnection::write(std::string_view bytes)
{
    if (state_ != State::Streaming || bytes.empty())
        return;
    if (unsent() == 0)
        lastActivity_ = std::chrono::steady_clock::now(); // from here on the client can be blamed
    put(bytes);
    socket_->flush();
}

std::size_t HttpConnection::unsent() const
{
    return static_cast<std::size_t>(net::unsent(*socket_));
}

void HttpConnection::finish()
{
    if (state_ != State::Streaming)
        return;
    state_ = State::Finishing;
    finishIfDone();
}

/// Without this, a TLS client takes the end for a truncation.
void HttpConnection::endWriting()
{
    if (tls_ == nullptr)
        return;
    tls_->endWriting();
    socket_->flush();
}

/// Closing with unread input makes the kernel send a reset, which can overtake the answer (RFC 9112
/// section 9.6).
void HttpConnection::linger()
{
    endWriting();
    state_ = State::Lingering;
    lastActivity_ = std::chrono::steady_clock::now();
    ::shutdown(static_cast<int>(socket_->socketDescriptor()), SHUT_WR);
    dropInput();
}

void HttpConnection::dropInput()
{
    input_.consume(input_.size());
    std::array<char, 16 * 1024> chunk;
    while (state_ != State::Closed && socket_->read(chunk.data(), chunk.size()) > 0) {
    }
}

void HttpConnection::shutDown()
{
    dropInput(); // or closing would reset the connection
    if (state_ == State::Streaming && unsent() == 0) {
        endWriting();
        socket_->disconnectFromHost();
    }
    abort();
}

QTcpSocket* HttpConnection::release(std::string_view head)
{
    if (state_ == State::Closed || exchanges_.size() != 1 || !body_.empty() || tls_ != nullptr)
        return nullptr;
    for (std::size_t i = head.size(); i > 0; --i)
        socket_->ungetChar(head[i - 1]);
    direct_.end();
    socket_->disconnect(this);
    socket_->setParent(nullptr);
    disconnected();
    return socket_;
}

} // namespace dsmsg::http
