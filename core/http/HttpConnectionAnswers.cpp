// SPDX-License-Identifier: GPL-3.0-or-later
//
// How an HTTP connection writes its answers: in the order of the requests, and long ones in portions.
#include "core/http/HttpConnection.h"

namespace dsmsg::http {

namespace {

/// The most that is written of an answer at once: copying a page of large messages into the socket in one go
/// would block the other clients.
constexpr std::size_t portionBytes = 256 * 1024;

} // namespace

void HttpConnection::answer(std::uint64_t number, Response response)
{
    if (number < firstNumber_ || number - firstNumber_ >= exchanges_.size() || state_ == State::Closed)
        return;
    Exchange& exchange = exchanges_[number - firstNumber_];
    if (exchange.answer)
        return;
    exchange.answer.emplace();
    owner_.admission().end(exchange.party, std::exchange(exchange.cost, 0), exchange.since);
    if (response.status == 429)
        rest(1);
    refused_ = refused_ || response.endsConnection;
    if (response.stream || response.endsConnection) {
        exchange.framing.keepAlive = false;
        if (!exchange.framing.head)
            exchange.stream = response.stream;
        if (state_ == State::Open)
            state_ = State::Finishing;
    }
    // Reading pauses after an upgrade request, so the last exchange is that request.
    if (upgrading_ && !response.webSocket && number - firstNumber_ == exchanges_.size() - 1) {
        upgrading_ = false;
        resumeLater();
    }
    exchange.framing.bodyApart =
        !response.stream && !exchange.framing.head && response.body.size() > portionBytes;
    owner_.format(*exchange.answer, response, exchange.framing);
    if (exchange.framing.bodyApart)
        exchange.body = std::move(response.body);
    heldBytes_ += exchange.answer->size() + exchange.body.size();
    writeReady();
}

void HttpConnection::idles(std::uint64_t number)
{
    if (number < firstNumber_ || number - firstNumber_ >= exchanges_.size())
        return;
    Exchange& exchange = exchanges_[number - firstNumber_];
    exchange.isDispensable = true;
    exchange.bodyShare.emplace(std::move(bodyShare_));
    owner_.admission().drop(exchange.party, std::exchange(exchange.cost, 0));
}

void HttpConnection::writeReady()
{
    bool wrote = false;
    while (writeFirst())
        wrote = true;
    if (!wrote || state_ == State::Closed)
        return;
    continueIfExpected();
    finishIfDone();
    if (paused_ && !full())
        resumeLater();
}

/// False: the first answer is not there yet, or none is due.
bool HttpConnection::writeFirst()
{
    if (state_ == State::Closed || state_ == State::Streaming || !body_.empty() || exchanges_.empty() ||
        !exchanges_.front().answer)
        return false;
    const std::string bytes = std::move(*exchanges_.front().answer);
    // Write before removing the exchange: written() may be called at once, and would close before the stream.
    socket_->write(bytes);
    if (state_ == State::Closed)
        return false;
    body_ = std::move(exchanges_.front().body);
    auto stream = std::move(exchanges_.front().stream);
    exchanges_.pop_front();
    ++firstNumber_;
    heldBytes_ -= bytes.size();
    if (unsent() == 0)
        lastActivity_ = std::chrono::steady_clock::now();
    if (stream)
        beginStream(std::move(stream));
    writeOnLater();
    return true;
}

/// Writes a portion of a long answer, once the client has read the previous one.
void HttpConnection::writeOn()
{
    writePosted_ = false;
    if (state_ == State::Closed || body_.empty() || unsent() != 0)
        return; // unsent bytes lead to a call of written()
    const std::string_view portion = std::string_view(body_).substr(written_, portionBytes);
    written_ += portion.size();
    heldBytes_ -= portion.size();
    socket_->write(portion);
    if (unsent() == 0)
        lastActivity_ = std::chrono::steady_clock::now();
    if (written_ < body_.size())
        return writeOnLater();
    written_ = 0;
    body_ = {};
    writeReady();
    written();
}

void HttpConnection::writeOnLater()
{
    if (!body_.empty() && !std::exchange(writePosted_, true))
        QMetaObject::invokeMethod(this, &HttpConnection::writeOn, Qt::QueuedConnection);
}

/// `100 Continue` waits for its turn like any answer, or it would be taken for the answer to an earlier
/// request.
void HttpConnection::continueIfExpected()
{
    if (state_ != State::Open || !framer_.readingBody() || !framer_.expectsContinue() || continueSent_ ||
        !exchanges_.empty() || !body_.empty())
        return;
    continueSent_ = true;
    socket_->write("HTTP/1.1 100 Continue\r\n\r\n");
}

void HttpConnection::finishIfDone()
{
    if (state_ != State::Finishing || !exchanges_.empty() || !body_.empty() || unsent() != 0)
        return;
    if (refused_ || stream_ || isStopping_)
        return linger();
    socket_->close();
}

} // namespace dsmsg::http
