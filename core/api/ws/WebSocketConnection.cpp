// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/ws/WebSocketConnection.h"

#include <QPointer>

#include "core/base/PlainText.h"

namespace dsmsg::api {

namespace {

constexpr std::size_t resultBytesPerFrame = 256 * 1024; ///< gathered longer, a client would wait too long

replica::Unavailable rejectedFor(std::string reason, Code code = Code::Unavailable)
{
    return {replica::Unavailable::Fate::Rejected, std::move(reason), false, {}, {}, false, code};
}

std::chrono::steady_clock::time_point webSocketNow()
{
    return std::chrono::steady_clock::now();
}

} // namespace

WebSocketConnection::WebSocketConnection(std::uint64_t id, std::unique_ptr<ServerFrames> frames,
                                         std::string hello, Parts parts)
    : id_(id)
    , parts_(parts)
    , frames_(std::move(frames))
    , hello_(std::move(hello))
    , reader_(parts_.limits.wsFrameBytesMax)
{
}

void WebSocketConnection::begin(http::StreamWriter& writer)
{
    writer_ = &writer;
    heard_ = pinged_ = webSocketNow();
    parts_.owner.opened(*this);
    transmit(hello_);
}

// --- from the client ---

void WebSocketConnection::received(std::string_view bytes)
{
    heard_ = webSocketNow();
    while (!closing_ && writer_ != nullptr) {
        if (isSubscribing_) {
            unread_ = unread_.value_or("").append(bytes);
            return writer_->hold(true);
        }
        const auto piece = reader_.next(bytes);
        if (!piece)
            break;
        take(*piece);
    }
    if (reader_.violation() && !closing_)
        close(reader_.violation()->code, reader_.violation()->reason);
    if (!reader_.inPiece())
        messageSince_.reset();
    else if (!messageSince_)
        messageSince_ = heard_;
}

void WebSocketConnection::take(const http::WireReader::Piece& piece)
{
    switch (piece.kind) {
    case http::WireKind::Ping:
        return transmit(http::WireKind::Pong, piece.payload);
    case http::WireKind::Pong:
    case http::WireKind::Continuation: // the reader never reports this kind
        return;
    case http::WireKind::Close:
        return close(http::closeAnswer(piece.payload));
    case http::WireKind::Text:
    case http::WireKind::Binary:
        messageSince_.reset();
        return takeMessage(piece.payload, piece.kind == http::WireKind::Binary);
    }
}

void WebSocketConnection::takeMessage(std::string_view message, bool binary)
{
    if (binary != frames_->binary())
        return close(http::CloseCode::WrongKind, binary ? "binary frames need the subprotocol dsmsg.cbor"
                                                        : "the subprotocol dsmsg.cbor needs binary frames");
    ClientFrame read =
        binary ? readCborFrame(message, parts_.limits) : readJsonFrame(withoutMark(message), parts_.limits);
    std::visit([this](auto& one) { take(one); }, read);
}

std::optional<front::Failure> WebSocketConnection::pace(std::size_t messages)
{
    auto overLimit = client().pace();
    if (overLimit)
        writer_->rest(messages);
    return overLimit;
}

void WebSocketConnection::take(PubFrame& frame)
{
    std::uint64_t ref = frame.ref;
    const auto overLimit = pace(frame.messages.size());
    for (DraftOrRefusal& message : frame.messages) {
        if (overLimit) {
            frames_->addResult(results_, ref,
                               replica::SendResult(rejectedFor(overLimit->text, overLimit->code)));
            resultAdded();
        } else if (auto* draft = std::get_if<replica::Draft>(&message)) {
            publish(ref, std::move(*draft), frame.ack);
        } else {
            frames_->addBadRequest(results_, ref, std::get<Refusal>(message));
            resultAdded();
        }
        ++ref;
    }
}

void WebSocketConnection::publish(std::uint64_t ref, replica::Draft&& draft, replica::AckLevel ack)
{
    const std::size_t bytes = messaging::carriedBytes(draft);
    if (unanswered_ >= parts_.limits.wsWindow ||
        (unanswered_ != 0 && unansweredBytes_ + bytes > parts_.limits.wsWindowBytesMax)) {
        frames_->addResult(results_, ref,
                           replica::SendResult(rejectedFor(
                               "this connection has more unanswered messages than its window allows")));
        return resultAdded();
    }
    ++unanswered_;
    unansweredBytes_ += bytes;
    if (const auto refusal = parts_.owner.publish(*this, ref, std::move(draft), ack)) {
        --unanswered_;
        unansweredBytes_ -= bytes;
        frames_->addBadRequest(results_, ref, *refusal);
        resultAdded();
    }
}

void WebSocketConnection::take(SubFrame& frame)
{
    const auto refuse = [&](Code code, std::string_view reason) {
        transmit(frames_->error({code, reason, std::nullopt, frame.sub}));
    };
    if (const auto overLimit = pace(1))
        return refuse(overLimit->code, overLimit->text);
    if (subscriptions_.contains(frame.sub))
        return refuse(Code::Conflict, "this sub is in use; unsub it first or choose another number");
    if (subscriptions_.size() >= parts_.limits.wsSubscriptionsMax)
        return refuse(Code::LimitReached,
                      "this connection has reached its limit of subscriptions; unsub one first");
    isSubscribing_ = true;
    client().catchUpToRead(frame.barrier, [self = QPointer(this), frame](const auto& fresh) {
        if (!self || self->closing_ || self->writer_ == nullptr)
            return;
        self->isSubscribing_ = false;
        self->subscribe(frame, fresh);
        if (const auto unread = std::exchange(self->unread_, {}); unread && self->writer_ != nullptr) {
            self->writer_->hold(false);
            self->received(*unread);
        }
    });
}

void WebSocketConnection::subscribe(const SubFrame& frame, const front::Outcome<front::Done>& fresh)
{
    auto subscription =
        std::make_unique<Subscription>(frame.sub, static_cast<Subscription::Wire&>(*this), *frames_);
    const auto* stale = std::get_if<front::Failure>(&fresh);
    const std::optional<front::Failure> failure =
        stale != nullptr
            ? *stale
            : subscription->start(client(), frame.wish, std::min(frame.credit, parts_.limits.wsCreditMax));
    if (failure)
        return transmit(frames_->error({failure->code, failure->text, std::nullopt, frame.sub}));
    transmit(frames_->subscribed(subscription->begun()));
    subscriptions_.emplace(frame.sub, std::move(subscription));
}

void WebSocketConnection::take(const UnsubFrame& frame)
{
    if (subscriptions_.erase(frame.sub) == 0)
        transmit(frames_->error({Code::NotFound, "there is no such sub", std::nullopt, frame.sub}));
    else
        transmit(frames_->unsubscribed(frame.sub));
}

void WebSocketConnection::take(const CreditFrame& frame)
{
    const auto found = subscriptions_.find(frame.sub);
    if (found == subscriptions_.end())
        transmit(frames_->error({Code::NotFound, "there is no such sub", std::nullopt, frame.sub}));
    else
        found->second->give(frame.more, parts_.limits.wsCreditMax);
}

void WebSocketConnection::take(const BadFrame& frame)
{
    if (frame.garbage)
        close(http::CloseCode::BadData, frame.reason);
    else
        transmit(frames_->error({frame.code, frame.reason, frame.ref, frame.sub}));
}

// --- to the client ---

void WebSocketConnection::settled(const front::Settled& one)
{
    --unanswered_;
    unansweredBytes_ -= one.bytes;
    frames_->addResult(results_, one.tag.number, one.result);
    resultAdded();
}

/// What comes in one turn leaves in one frame, at its end.
void WebSocketConnection::resultAdded()
{
    if (results_.size() >= resultBytesPerFrame)
        return flushResults();
    if (!std::exchange(flushPosted_, true)) {
        QMetaObject::invokeMethod(
            this,
            [this] {
                flushPosted_ = false;
                flushResults();
            },
            Qt::QueuedConnection);
    }
}

void WebSocketConnection::flushResults()
{
    if (!results_.empty())
        transmit(frames_->ack(std::exchange(results_, {})));
}

void WebSocketConnection::transmit(const std::string& frame)
{
    transmit(frames_->binary() ? http::WireKind::Binary : http::WireKind::Text, frame);
}

void WebSocketConnection::transmit(http::WireKind kind, std::string_view payload)
{
    if (closing_ || writer_ == nullptr)
        return;
    std::string bytes;
    http::appendWire(bytes, kind, payload);
    writer_->write(bytes);
    if (writer_ != nullptr && writer_->unsent() > parts_.limits.wsWriteBufferBytesMax + deliveryBytes_)
        writer_->abort(); // the client is not reading, so a close frame would never reach it
}

bool WebSocketConnection::takesMore(std::size_t gathered) const
{
    full_ = writer_ == nullptr || gathered + writer_->unsent() >= parts_.limits.streamBufferBytesMax;
    return !full_;
}

void WebSocketConnection::drained()
{
    if (!full_ || !takesMore(0))
        return;
    for (const auto& [sub, subscription] : subscriptions_)
        subscription->resume();
}

void WebSocketConnection::send(const std::string& frame)
{
    deliveryBytes_ = frame.size();
    transmit(frame);
}

void WebSocketConnection::ended(std::uint64_t sub, const front::Failure& why)
{
    transmit(frames_->error({why.code, why.text, std::nullopt, sub}));
    subscriptions_.erase(sub);
}

// --- the end ---

void WebSocketConnection::keepAlive(Now now)
{
    const HttpLimits& limits = parts_.limits;
    if (closing_ || writer_ == nullptr)
        return;
    if (now - heard_ > limits.wsSilenceMax) {
        writer_->abort();
    } else if (messageSince_ && now - *messageSince_ > limits.bodyTimeMax) {
        close(http::CloseCode::Policy, "the message did not arrive in time");
    } else if (now - std::max(heard_, pinged_) >= limits.wsPingInterval) {
        pinged_ = now;
        transmit(http::WireKind::Ping, {});
    }
}

/// Sends the close frame. The connection ends when the client has read all and closes, or lingers too long.
void WebSocketConnection::close(const std::string& payload)
{
    flushResults();
    transmit(http::WireKind::Close, payload);
    closing_ = true;
    subscriptions_.clear();
    if (writer_ != nullptr)
        writer_->finish();
}

void WebSocketConnection::goAway()
{
    close(http::CloseCode::GoingAway, "the node is shutting down");
}

/// May be called while a subscription writes, so the subscriptions are destroyed only with this object.
void WebSocketConnection::ended()
{
    writer_ = nullptr;
    parts_.owner.closed(*this);
}

} // namespace dsmsg::api

#include "moc_WebSocketConnection.cpp"
