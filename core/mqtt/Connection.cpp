// SPDX-License-Identifier: GPL-3.0-or-later
//
// The life of a connection: its input, its steps, its output and its end.
#include "core/mqtt/Connection.h"

#include "core/base/Utf8Prefix.h"
#include "core/mqtt/SystemTopics.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::chrono::seconds connectTimeMax{10};
constexpr std::chrono::seconds systemInterval{10};
constexpr std::chrono::seconds extensionInterval{5};
constexpr std::size_t besidePayload = std::size_t{128} * 1024; ///< the topic and the properties
constexpr std::size_t connectBytesMax = 2 * besidePayload;
constexpr std::size_t awaitedMax = 2048;
constexpr std::size_t awaitedBytesMax = std::size_t{1} << 20;
constexpr std::size_t writableBytes = std::size_t{64} * 1024;
/// The limit for replies that a client has not read; deliveries do not count.
constexpr std::size_t unreadBytesMax = std::size_t{1} << 20;

} // namespace

Connection::Connection(Broker& broker, front::Connection carrier, Carrier kind)
    : broker_(broker)
    , carrier_(std::move(carrier))
    , framing_(kind)
    , heard_(broker.front_.clock().now())
{
}

ClientView Connection::view() const
{
    return {clientId_,
            session_->owner().token,
            version_,
            framing_.isWebSocket(),
            expiry_ > Duration::zero(),
            inflow_.interests().size() + shares_.size(),
            inflow_.cursor(broker_.tail())};
}

std::vector<std::string> Connection::subscriptions(std::size_t most) const
{
    std::vector<std::string> names = shares_.names();
    names.resize(std::min(names.size(), most));
    for (auto one = inflow_.interests().begin(); one != inflow_.interests().end() && names.size() < most;
         ++one)
        names.push_back(one->first);
    return names;
}

std::string Connection::name() const
{
    return (clientId_.empty() ? "An MQTT client" : "The MQTT client \"" + clientId_ + '"') +
           (address_.empty() ? "" : " at " + address_);
}

void Connection::note(std::string_view kind, const std::string& reason, bool isFault)
{
    constexpr std::size_t reasonBytesMax = 1024;
    // Some programs give their token as the user name.
    broker_.incidents_.add({hasAssignedId_ ? "" : clientId_, kind,
                            user_.starts_with("dsmsg_") ? "dsmsg_..." : user_, address_,
                            std::string(utf8Prefix(reason, reasonBytesMax)), broker_.front_.clock().wall(),
                            broker_.front_.clock().now(), isFault ? 1U : 0U});
}

void Connection::report(std::string_view what, const Refusal& refusal)
{
    const std::string text = std::string(what) + " is refused: " + refusal.why;
    note("dropped", text);
    broker_.warn(std::string(what) + std::to_string(int(refusal.reason)), name() + ": " + text + ".");
}

void Connection::begin(http::StreamWriter& writer)
{
    writer_ = &writer;
    address_ = carrier_.address();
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

/// A socket is also closed when its token becomes invalid. Its unprocessed input is then discarded.
void Connection::ended()
{
    writer_ = nullptr;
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
    const std::size_t unread = out_.size() + (writer_ != nullptr ? writer_->unsent() : 0);
    return !isPausing_ && awaited_.size() < awaitedMax && awaitedBytes_ < awaitedBytesMax &&
           (awaited_.empty() || !session_->isCongested()) && unread < unreadBytesMax + packetBytesMax();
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
        const Decoded decoded = decode(input_.view(), version_, packetBytesMax());
        version_ = decoded.version;
        if (const auto* violation = std::get_if<Violation>(&decoded.content))
            return close(violation->reason, "a packet is refused, because " + std::string(violation->text));
        const auto* packet = std::get_if<Packet>(&decoded.content);
        if (isHeldUp_ = packet != nullptr && session_ && mustWait(*packet); isHeldUp_)
            break;
        if (packet != nullptr)
            std::visit([this](const auto& one) { handle(one); }, *packet);
        consume(decoded.bytes);
        needsMore = packet == nullptr || input_.empty();
    }
    if (needsMore && inputEnded_ && state_ == State::Connected)
        session_->client().isStillValid()
            ? note("left", "its connection has ended without a DISCONNECT",
                   !hasAssignedId_) // clients without an id cannot be told apart
            : note("closed", "its password, rights or token have changed or ended");
    if (needsMore && inputEnded_)
        leave({});
    else if (writer_ != nullptr)
        writer_->hold(!needsMore);
}

void Connection::awaitStep(std::size_t bytes, Then then)
{
    awaitedBytes_ += bytes;
    awaited_.push_back({std::move(then), bytes});
}

void Connection::afterSteps(Then then)
{
    if (awaited_.empty())
        then({});
    else
        awaited_.push_back({std::move(then), std::nullopt});
}

void Connection::confirmed(const Confirmation& confirmation)
{
    do {
        const Awaited first = std::move(awaited_.front());
        awaited_.pop_front();
        awaitedBytes_ -= first.bytes.value_or(0);
        first.then(first.bytes ? confirmation : Confirmation());
    } while (state_ != State::Closed && !awaited_.empty() && !awaited_.front().bytes);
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
    if (state_ == State::Fresh && now - heard_ > connectTimeMax)
        return leave({});
    if (state_ != State::Connected)
        return;
    // Time in which the node does not read from the client does not count against its keep-alive.
    if (wasPausing || isHeldUp_ || (!awaited_.empty() && !takesPackets()))
        heard_ = now;
    if (keepAlive_ > 0 && now - heard_ > Milliseconds(1500) * keepAlive_)
        return close(Reason::KeepAliveTimeout, "it has been silent for one and a half times its keep-alive");
    save(true);
    if (now - informed_ >= systemInterval) {
        informed_ = now;
        const auto first = inflow_.interests().lower_bound(systemPrefix);
        if (first != inflow_.interests().end() && first->first.starts_with(systemPrefix))
            offerSystemTopics("$SYS/#", broker_.tail(), false);
    }
    if (now - extended_ >= extensionInterval) {
        extended_ = now;
        for (const Job& job : jobs())
            settle(job, replica::SettleAction::Extend);
    }
    if (shares_.retry() || wasPausing)
        broker_.serveSoon(*this);
}

void Connection::drain(bool awaitsAcks)
{
    if (awaitsAcks && !outbox_.isEmpty())
        return;
    isDraining_ = true;
    readPackets();
    save(true);
    broker_.serveSoon(*this);
    if (awaited_.empty())
        shutDown();
}

/// A client that is not connected yet gets no CONNACK: after a refusal some libraries never try again.
void Connection::shutDown()
{
    isShutDown_ = true;
    if (state_ == State::Connected)
        appendDisconnect(out_, version_, Reason::ShuttingDown,
                         reasonProperties("this node ends; connect to another", true));
    leave({});
}

bool Connection::isWritable() const
{
    return writer_ != nullptr && out_.size() + writer_->unsent() < writableBytes;
}

void Connection::write()
{
    std::string bytes = std::exchange(out_, {});
    broker_.counts_.bytesSent += bytes.size();
    if (writer_ != nullptr && (!bytes.empty() || framing_.owesAnswer() || state_ == State::Closed))
        writer_->write(framing_.wrap(std::move(bytes), state_ == State::Closed));
}

std::string Connection::reasonProperties(const std::string& why, bool always) const
{
    constexpr std::size_t textMax = 512;
    std::string properties;
    const std::string_view text = utf8Prefix(why, textMax);
    if (!text.empty() && (always || wantsReasons_) && clientPacketMax_ >= 4 * textMax && isMqttText(text))
        appendProperty(properties, {PropertyId::ReasonString, 0, text});
    return properties;
}

void Connection::close(Reason reason, const std::string& why)
{
    if (state_ == State::Closed)
        return;
    // MQTT.js never tries again after a CONNACK that refuses it, so a passing trouble only closes.
    const bool willPass = reason == Reason::ServerUnavailable || reason == Reason::ServerBusy;
    const bool isViolation =
        reason == Reason::Malformed || reason == Reason::ProtocolError || reason == Reason::PacketTooLarge;
    if (state_ == State::Connected)
        appendDisconnect(out_, version_, reason, reasonProperties(why, true));
    else if (!willPass && (version_ == Version::V5 || !isViolation))
        appendConnAck(out_, version_, reason, false, reasonProperties(why, true));
    note(state_ == State::Connected ? "closed" : "refused", why);
    ++broker_.counts_.refusedClients;
    broker_.warn(std::to_string(int(reason)), name() + " is closed: " + why + ".");
    leave({});
}

void Connection::leave(messaging::steps::Disconnect how)
{
    if (state_ == State::Closed)
        return;
    const auto keep = shared_from_this();
    if (state_ == State::Connected && expiry_ > Duration::zero())
        session_->add(outbox_.progress(inflow_.cursor(broker_.tail())));
    if (hasJoined())
        session_->close(isShutDown_ ? std::nullopt : std::optional(how));
    state_ = State::Closed;
    shares_.end();
    for (const Job& job : outbox_.jobs())
        settle(job, replica::SettleAction::Retry);
    for (const Job& job : shares_.jobs())
        settle(job, replica::SettleAction::Return);
    broker_.connections_.erase(id());
    write();
    if (writer_ != nullptr)
        writer_->finish();
}

Connection::Refusal Connection::refusalOf(const front::Failure& failure)
{
    switch (failure.code) {
    case front::Code::Unauthenticated:
        return {Reason::BadPassword,
                failure.text + " (an MQTT client logs in as a user, or with a token as its password)"};
    case front::Code::Forbidden:
        return {Reason::NotAuthorized, failure.text, true};
    case front::Code::OverLimit:
    case front::Code::LimitReached:
    case front::Code::DiskFull:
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
