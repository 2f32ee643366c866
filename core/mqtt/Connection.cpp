// SPDX-License-Identifier: GPL-3.0-or-later
//
// The life of a connection: its input, its steps, its output and its end.
#include "core/mqtt/Connection.h"

#include "core/base/Json.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::chrono::seconds connectTimeMax{10};
/// How long a large packet may hold its share of the buffers without a further byte.
constexpr std::chrono::seconds packetSilenceMax{30};
constexpr std::size_t besidePayload = std::size_t{128} * 1024; ///< room for a packet's topic and properties
constexpr std::size_t connectBytesMax = 2 * besidePayload;
/// The limit for replies that a client has not read; deliveries do not count.
constexpr std::size_t unreadBytesMax = std::size_t{1} << 20;

} // namespace

Connection::Connection(Broker& broker, front::Connection carrier, Carrier kind,
                       std::string_view foreignOrigin)
    : broker_(broker)
    , carrier_(std::move(carrier))
    , foreignOrigin_(isUtf8(foreignOrigin) ? foreignOrigin : "")
    , framing_(kind)
    , inputShare_(broker.inputBudget_)
    , output_(broker.outputBudget_)
    , heard_(broker.front_.clock().now())
    , deliverer_(broker, client_, output_)
{
}

ClientView Connection::view() const
{
    return {client_.clientId,    session_->owner().token,        client_.version,    framing_.isWebSocket(),
            client_.isLasting(), deliverer_.subscriptionCount(), deliverer_.cursor()};
}

/// Notes why the input has ended without a DISCONNECT.
void Connection::noteEnd()
{
    if (!session_->client().isStillValid())
        return broker_.note(client_, "closed", "its password, rights or token have changed or expired");
    if (framing_.isBroken())
        return broker_.note(client_, "closed",
                            "it has sent a WebSocket frame that is malformed or not binary");
    broker_.note(client_, "left",
                 wasBlockedAtEnd_
                     ? "its connection ended while it was not reading its messages; the node closes such a "
                       "connection after --stream-stall-timeout"
                     : "its connection has ended without a DISCONNECT",
                 !client_.hasAssignedId); // clients without an id cannot be told apart
}

void Connection::report(std::string_view what, const Refusal& refusal)
{
    const std::string text = std::string(what) + " is refused: " + refusal.why;
    broker_.note(client_, refusal.isUnfit ? Incident::rejected : "dropped", text);
    broker_.warn(std::string(what) + std::to_string(int(refusal.reason)), client_.name() + ": " + text + ".");
}

void Connection::begin(http::StreamWriter& writer)
{
    output_.writer = &writer;
    client_.address = carrier_.address();
    broker_.connections_.emplace(id(), shared_from_this());
    if (!broker_.sweeper_.isActive())
        broker_.sweeper_.start();
}

void Connection::received(std::string_view bytes)
{
    if (state_ == State::Fresh && broker_.drainsSince_)
        return shutDown();
    if (state_ == State::Closed || inputEnded_ || isDraining_)
        return;
    if (state_ != State::Fresh)
        heard_ = broker_.front_.clock().now();
    broker_.counts_.bytesReceived += bytes.size();
    inputEnded_ = !framing_.unwrap(bytes, input_);
    readPackets();
    broker_.serveSoon(*this);
}

void Connection::drained()
{
    if (isBlocked_ && state_ != State::Closed)
        broker_.serveSoon(*this);
}

/// The socket has closed. Its unprocessed input is still handled, unless the token has become invalid.
void Connection::ended()
{
    output_.writer = nullptr;
    output_.releaseIfRead();
    wasBlockedAtEnd_ = isBlocked_;
    inputEnded_ = true;
    if (session_ && !session_->client().isStillValid())
        input_.consume(input_.size());
    if (state_ != State::Closed)
        broker_.serveSoon(*this);
}

std::size_t Connection::packetBytesMax() const
{
    return state_ == State::Fresh ? connectBytesMax : broker_.front_.limits().payloadBytesMax + besidePayload;
}

bool Connection::takesPackets() const
{
    if (state_ != State::Connected)
        return state_ == State::Fresh;
    const std::size_t unread =
        output_.bytes.size() + (output_.writer != nullptr ? output_.writer->unsent() : 0);
    return !isPausing_ && !steps_.isFull() && (steps_.isEmpty() || !session_->isCongested()) &&
           unread < unreadBytesMax + packetBytesMax();
}

void Connection::readPackets()
{
    const auto keep = shared_from_this();
    const auto consume = [this](std::size_t bytes) {
        const std::size_t present = std::min(input_.size(), bytes + bytesToSkip_);
        bytesToSkip_ = bytes + bytesToSkip_ - present;
        input_.consume(present);
    };
    consume(0);
    bool needsMore = input_.empty();
    while (!needsMore && takesPackets()) {
        const Decoded decoded = decode(input_.view(), client_.version, packetBytesMax());
        client_.version = decoded.version;
        if (const auto* violation = std::get_if<Violation>(&decoded.content))
            return close(violation->reason, "a packet is refused, because " + std::string(violation->text));
        const auto* packet = std::get_if<Packet>(&decoded.content);
        if (isHeldUp_ = packet != nullptr && session_ && mustWait(*packet); isHeldUp_)
            break;
        // The whole packet is reserved, because halves of many packets could wait for each other for ever.
        if (!inputShare_.resize(decoded.awaitedBytes) && !inputEnded_) {
            isPausing_ = true;
            break;
        }
        if (packet != nullptr)
            std::visit([this](const auto& one) { handle(one); }, *packet);
        consume(decoded.bytes);
        needsMore = packet == nullptr || input_.empty();
    }
    if (needsMore && inputEnded_ && state_ == State::Connected)
        noteEnd();
    if (needsMore && inputEnded_)
        leave({});
    else if (output_.writer != nullptr)
        output_.writer->hold(!needsMore);
}

void Connection::confirmed(const Confirmation& confirmation)
{
    steps_.finishFirst(confirmation);
    while (state_ != State::Closed && steps_.isAnswerNext())
        steps_.finishFirst({});
    broker_.serveSoon(*this);
}

void Connection::superseded()
{
    close(Reason::SessionTakenOver, "another connection has its client id, or its session was deleted");
}

void Connection::lost(const std::string& why)
{
    broker_.warn("run", "This node closes the connections of its MQTT clients: " + why + ".");
    close(Reason::ServerUnavailable, why + "; connect again, or to another node");
}

void Connection::sweep(Instant now)
{
    const bool wasPausing = std::exchange(isPausing_, false);
    if (state_ == State::Fresh && now - heard_ > connectTimeMax) {
        broker_.note(client_, "refused", "it has not sent a whole CONNECT within 10 s", false);
        return leave({});
    }
    if (state_ != State::Connected)
        return;
    // Time in which the node does not read from the client does not count against its keep-alive.
    if (wasPausing || isHeldUp_ || (!steps_.isEmpty() && !takesPackets()))
        heard_ = now;
    if (client_.keepAlive > 0 && now - heard_ > Milliseconds(1500) * client_.keepAlive)
        return close(Reason::KeepAliveTimeout, "it has been silent for one and a half times its keep-alive");
    if (inputShare_.bytes() > 0 && now - heard_ > packetSilenceMax)
        return close(Reason::Unspecified, "it has been silent for 30 s in the middle of a large packet");
    deliverer_.save(steps_, true);
    if (deliverer_.refreshSystemTopics(now))
        broker_.serveSoon(*this);
    deliverer_.extendLeases(now);
    if (deliverer_.shares().retry() || wasPausing)
        broker_.serveSoon(*this);
}

void Connection::drain(bool awaitsAcks)
{
    if (awaitsAcks && !deliverer_.outbox().isEmpty())
        return;
    isDraining_ = true;
    readPackets();
    deliverer_.save(steps_, true);
    broker_.serveSoon(*this);
    if (steps_.isEmpty())
        shutDown();
}

/// A client that is not connected yet gets no CONNACK: after a refusal some libraries never try again.
void Connection::shutDown()
{
    isShutDown_ = true;
    if (state_ == State::Connected)
        appendDisconnect(output_.bytes, client_.version, Reason::ShuttingDown,
                         client_.reasonProperties("this node is stopping; connect to another", true));
    leave({});
}

void Connection::write()
{
    std::string bytes = std::exchange(output_.bytes, {});
    broker_.counts_.bytesSent += bytes.size();
    if (output_.writer != nullptr && (!bytes.empty() || framing_.owesAnswer() || state_ == State::Closed))
        output_.writer->write(framing_.wrap(std::move(bytes), state_ == State::Closed));
}

void Connection::close(Reason reason, const std::string& why)
{
    if (state_ == State::Closed)
        return;
    // MQTT.js never retries after a CONNACK that refuses it, so a temporary failure sends none.
    const bool willPass = reason == Reason::ServerUnavailable || reason == Reason::ServerBusy;
    const bool isViolation =
        reason == Reason::Malformed || reason == Reason::ProtocolError || reason == Reason::PacketTooLarge;
    if (state_ == State::Connected)
        appendDisconnect(output_.bytes, client_.version, reason, client_.reasonProperties(why, true));
    else if (!willPass && (client_.version == Version::V5 || !isViolation))
        appendConnAck(output_.bytes, client_.version, reason, false, client_.reasonProperties(why, true));
    std::string cause = loginFlaw_ != nullptr ? loginFlaw_ : why;
    if (state_ == State::Authenticating && !foreignOrigin_.empty())
        cause.append(" (its origin is ").append(foreignOrigin_) += ')';
    broker_.note(client_, state_ == State::Connected ? "closed" : "refused", cause);
    ++broker_.counts_.refusedClients;
    broker_.warn(std::to_string(int(reason)), client_.name() + " is closed: " + cause + ".");
    leave({});
}

void Connection::leave(messaging::steps::Disconnect how)
{
    if (state_ == State::Closed)
        return;
    const auto keep = shared_from_this();
    if (state_ == State::Connected && client_.isLasting())
        session_->add(deliverer_.progress());
    if (hasJoined())
        session_->close(isShutDown_ ? std::nullopt : std::optional(how));
    state_ = State::Closed;
    deliverer_.end();
    inputShare_.release();
    broker_.connections_.erase(id());
    write();
    if (output_.writer != nullptr)
        output_.writer->finish();
}

Connection::Refusal Connection::refusalOf(const front::Failure& failure)
{
    switch (failure.code) {
    case front::Code::Unauthenticated:
        return {Reason::BadPassword,
                failure.text + " (an MQTT client logs in as a user, or with a token as its password)"};
    case front::Code::Forbidden:
        return {Reason::NotAuthorized, failure.text};
    case front::Code::OverLimit:
    case front::Code::LimitReached:
    case front::Code::DiskFull:
    case front::Code::NoRoom:
        return {Reason::QuotaExceeded, failure.text};
    case front::Code::TooLarge:
        return {Reason::QuotaExceeded, failure.text, true};
    case front::Code::Invalid:
        return {Reason::ImplementationSpecific, failure.text, true};
    default:
        return {Reason::ServerUnavailable, failure.text};
    }
}

} // namespace dsmsg::mqtt
