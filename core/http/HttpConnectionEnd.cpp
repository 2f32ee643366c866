// SPDX-License-Identifier: GPL-3.0-or-later
//
// The end of an HTTP connection: after its last request it becomes a stream, hands over its socket, or
// closes.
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
    socket_->setStallTime(limits_.stallTimeMax);
    const auto begun = stream_; // may end within the call
    begun->begin(*this);
    if (std::exchange(upgrading_, false))
        resumeLater();
}

void HttpConnection::hold(bool held)
{
    if (std::exchange(held_, held) && !held)
        resumeLater();
}

/// Passes the client's bytes to the stream.
void HttpConnection::hear()
{
    if (resting_ || held_)
        return;
    do {
        const std::string bytes(input_.view());
        input_.consume(input_.size());
        if (!bytes.empty())
            stream_->received(bytes);
    } while (state_ == State::Streaming && !resting_ && !held_ && readSome());
}

void HttpConnection::write(std::string_view bytes)
{
    if (state_ != State::Streaming || bytes.empty())
        return;
    if (unsent() == 0)
        lastActivity_ = std::chrono::steady_clock::now(); // the client's time to read starts now
    socket_->write(bytes);
    if (unsent() == 0 && state_ == State::Streaming)
        stream_->drained();
}

std::size_t HttpConnection::unsent() const
{
    return socket_->unsent();
}

void HttpConnection::finish()
{
    if (state_ != State::Streaming)
        return;
    state_ = State::Finishing;
    finishIfDone();
}

/// Closing with unread input makes the kernel send a reset, which can overtake the answer (RFC 9112
/// section 9.6).
void HttpConnection::linger()
{
    state_ = State::Lingering;
    lastActivity_ = std::chrono::steady_clock::now();
    socket_->endWriting();
    dropInput();
}

void HttpConnection::dropInput()
{
    input_.consume(input_.size());
    socket_->dropInput();
}

void HttpConnection::beginStop()
{
    if (state_ == State::Open)
        readable();
    isStopping_ = true;
}

void HttpConnection::endRequests()
{
    if (streams())
        held_ = true;
    if (state_ == State::Open)
        readable();
    // A connection is adopted when it has sent something, which a socket thread may not have passed on yet.
    const bool hadRequest = firstNumber_ > 1 || !exchanges_.empty();
    if (state_ == State::Open && input_.empty() && hadRequest) {
        state_ = State::Finishing;
        if (!exchanges_.empty())
            exchanges_.back().framing.keepAlive = false;
        finishIfDone();
    }
}

void HttpConnection::endWaits()
{
    std::vector<std::function<void()>> ends; // an answer may remove exchanges
    for (Exchange& exchange : exchanges_) {
        if (exchange.endWait && !exchange.answer)
            ends.push_back(std::exchange(exchange.endWait, nullptr));
    }
    for (const auto& end : ends)
        end();
}

void HttpConnection::onStop(std::uint64_t number, std::function<void()> endWait)
{
    if (number >= firstNumber_ && number - firstNumber_ < exchanges_.size())
        exchanges_[number - firstNumber_].endWait = std::move(endWait);
}

void HttpConnection::refuseDispensable(const Response& refusal)
{
    refuseIf(refusal, [](const Exchange& exchange) { return exchange.isDispensable; });
}

void HttpConnection::refuseAll(const Response& refusal)
{
    if (std::exchange(awaitsTurn_, std::nullopt)) {
        takeRequest();
        endRequest();
    }
    refuseIf(refusal, [](const Exchange&) { return true; });
}

/// Refuses the requests that `applies` selects. Iterates by number, because answer() may remove exchanges.
void HttpConnection::refuseIf(const Response& refusal, bool (*applies)(const Exchange&))
{
    for (std::uint64_t number = firstNumber_; number < firstNumber_ + exchanges_.size();
         number = std::max(number + 1, firstNumber_)) {
        if (applies(exchanges_[number - firstNumber_]))
            answer(number, refusal);
    }
}

bool HttpConnection::owesAnswer() const
{
    if (state_ == State::Open && firstNumber_ == 1)
        return true;
    return (state_ == State::Open || state_ == State::Finishing) &&
           (!exchanges_.empty() || !input_.empty() || !body_.empty() || unsent() != 0);
}

void HttpConnection::shutDown()
{
    dropInput(); // or closing would reset the connection
    if (state_ == State::Streaming && unsent() == 0)
        socket_->close();
    abort();
}

void HttpConnection::reset()
{
    socket_->resetWhenClosed();
    abort();
}

bool HttpConnection::passOn(std::string head, const net::Acceptor::Destination& destination)
{
    if (state_ == State::Closed || exchanges_.size() != 1 || !body_.empty() || !origin_.mayBePassedOn)
        return false;
    socket_->passOn(std::move(head), destination);
    disconnected();
    return true;
}

} // namespace dsmsg::http
