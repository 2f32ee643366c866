// SPDX-License-Identifier: GPL-3.0-or-later
//
// From CONNECT to CONNACK, which is sent when the cluster has given the session to this connection.
#include "core/base/NewUuid.h"
#include "core/base/Utf8Prefix.h"
#include "core/mqtt/Connection.h"
#include "core/mqtt/SystemTopics.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

namespace {

/// The status in the audit: the MQTT reason code for a refusal.
int auditStatusOf(front::Code code)
{
    return static_cast<int>(code == front::Code::Unauthenticated ? Reason::BadPassword
                            : code == front::Code::Forbidden     ? Reason::NotAuthorized
                                                                 : Reason::QuotaExceeded);
}

} // namespace

void Connection::handle(const Connect& packet)
{
    using enum PropertyId;
    const Properties& properties = packet.properties;
    const bool isFifth = version_ == Version::V5;
    state_ = State::Authenticating;
    isBridge_ = packet.isBridge;
    wantsReasons_ = properties.number(RequestProblemInformation) != 0U;
    clientPacketMax_ = properties.number(MaximumPacketSize).value_or(clientPacketMax_);
    clientReceiveMax_ = properties.number(ReceiveMaximum).value_or(clientReceiveMax_);
    clientAliasesMax_ = static_cast<std::uint16_t>(
        std::min<std::uint32_t>(properties.number(TopicAliasMaximum).value_or(0), aliasesMax));
    keepAlive_ = askedKeepAlive_ = packet.keepAlive;
    if (const std::uint16_t most = broker_.settings_.keepAliveMax;
        isFifth && most > 0 && (keepAlive_ == 0 || keepAlive_ > most))
        keepAlive_ = most;
    expiry_ = std::chrono::seconds(isFifth        ? properties.number(SessionExpiry).value_or(0)
                                   : packet.clean ? 0
                                                  : UINT32_MAX);
    if (properties.find(AuthenticationMethod) != nullptr)
        return close(
            Reason::BadAuthenticationMethod,
            "this node knows no method of authentication; give a user name and a password, or a token");
    if (packet.client.size() > broker_.front_.limits().nameBytesMax ||
        (packet.client.empty() && !isFifth && !packet.clean))
        return close(Reason::ClientIdInvalid, "a client id has at most " +
                                                  std::to_string(broker_.front_.limits().nameBytesMax) +
                                                  " bytes, and a lasting session needs one");
    hasAssignedId_ = packet.client.empty();
    clientId_ = hasAssignedId_ ? "auto-" + newUuid() : std::string(packet.client);

    messaging::steps::Connect connect{clientId_, {}, packet.clean, expiry_};
    std::optional<replica::Draft> will;
    if (packet.will) {
        will = draftOf(*packet.will, packet.will->topic, clientId_);
        connect.will =
            messaging::Will{{},
                            packet.will->retain,
                            std::chrono::seconds(packet.will->properties.number(WillDelay).value_or(0))};
    }
    user_ = utf8Prefix(packet.user, broker_.front_.limits().nameBytesMax);
    const auto decided = [weak = weak_from_this()](const front::Outcome<front::Client>& decision) {
        const auto self = weak.lock();
        if (!self || self->state_ != State::Authenticating)
            return;
        const std::unique_ptr<Opening> opening = std::move(self->opening_);
        if (const auto* failure = std::get_if<front::Failure>(&decision))
            return self->close(refusalOf(*failure).reason, failure->text);
        // A device that has given up may be connected anew, and must not lose its session to this connection.
        if (self->writer_ == nullptr && self->input_.empty())
            return self->leave({});
        self->authenticated(std::get<front::Client>(decision), std::move(opening->connect),
                            std::move(opening->will));
    };
    const auto login = std::make_shared<front::Login>(
        front::Login{carrier_, user_, std::string(packet.password), clientId_, decided});
    opening_ = std::make_unique<Opening>(Opening{login, std::move(connect), std::move(will)});
    broker_.front_.logIn(login);
}

std::optional<Connection::Refusal> Connection::checkTopic(std::string_view topic) const
{
    const std::size_t most = broker_.front_.limits().nameBytesMax;
    if (topic == messaging::everybody || topic.size() > most)
        return Refusal{Reason::TopicInvalid,
                       "a topic has at most " + std::to_string(most) +
                           " bytes, and is not \"all\", which is in every inbox",
                       true};
    if (topic.starts_with(systemPrefix) && !messaging::filterMatches(bridgeStates, topic))
        return Refusal{Reason::NotAuthorized, "the topics under $SYS are the broker's own; choose another",
                       true};
    return std::nullopt;
}

void Connection::authenticated(const front::Client& client, messaging::steps::Connect connect,
                               std::optional<replica::Draft> will)
{
    front::Client admitted = client.forwarded();
    if (const auto failure = admitted.admitSession({"MQTT", "CONNECT", auditStatusOf}, clientId_))
        return close(refusalOf(*failure).reason, refusalOf(*failure).why);
    if (const auto refusal = will ? checkTopic(will->recipient) : std::nullopt)
        return close(refusal->reason, refusal->why);
    // Under Mosquitto such a device connects, and so it must after a move.
    if (const messaging::TokenPtr& user = client.principal().token();
        will && user && user->isUser() && !user->may(messaging::Act::Send, will->recipient)) {
        report("its will", {Reason::NotAuthorized, user->lacks(messaging::Act::Send, will->recipient)});
        will.reset();
        connect.will.reset();
    }
    auto session = admitted.openSession(std::move(connect), std::move(will), shared_from_this());
    if (const auto* failure = std::get_if<front::Failure>(&session))
        return close(refusalOf(*failure).reason, refusalOf(*failure).why);
    session_ = std::get<0>(std::move(session));
    state_ = State::Joining;
    if (const messaging::TokenPtr& token = client.principal().token())
        user_ = token->userName();
    if (writer_ != nullptr)
        admitted.guard(weak_from_this());
    awaitStep(0, [this](const Confirmation& confirmation) {
        connectedAt_ = confirmation.base;
        if (const auto& failure = confirmation.failure)
            close(statusOf(failure->code) == statusOf(Code::Unavailable) ? Reason::ServerBusy
                                                                         : refusalOf(*failure).reason,
                  failure->text);
    });
}

/// The properties of CONNACK.
std::string Connection::terms(Duration keep) const
{
    using enum PropertyId;
    constexpr std::size_t packetMax = 268'435'455; // that the protocol can state
    std::string properties;
    appendProperty(properties, {ReceiveMaximum, receiveMax});
    appendProperty(properties, {TopicAliasMaximum, aliasesMax});
    appendProperty(properties,
                   {MaximumPacketSize, static_cast<std::uint32_t>(std::min(packetBytesMax(), packetMax))});
    if (hasAssignedId_)
        appendProperty(properties, {AssignedClientId, 0, clientId_});
    if (keepAlive_ != askedKeepAlive_)
        appendProperty(properties, {ServerKeepAlive, keepAlive_});
    if (expiry_ > keep)
        appendProperty(properties,
                       {SessionExpiry, static_cast<std::uint32_t>(keep / std::chrono::seconds(1))});
    return properties;
}

void Connection::opened(const messaging::FoundSession& session, Duration keep)
{
    if (state_ != State::Joining)
        return;
    state_ = State::Connected;
    broker_.incidents_.admitted(hasAssignedId_ ? "" : clientId_);
    heard_ = broker_.front_.clock().now();
    appendConnAck(out_, version_, Reason::Success, session.resumed, terms(keep));
    inflow_.begin(clientId_, connectedAt_,
                  session.resumed ? std::optional(session.progress.cursor) : std::nullopt);
    outbox_.begin(expiry_ > Duration::zero(), clientReceiveMax_, session.progress.open);
    for (const std::uint32_t packetId : session.unreleased)
        unreleased_.insert(static_cast<std::uint16_t>(packetId));
    // A subscription that the token no longer allows stays in the session, but delivers nothing.
    for (const messaging::Subscription& subscription : session.subscriptions) {
        if (session_->resume(subscription.name))
            continue;
        enter(subscription);
        shares_.confirm(subscription.name);
        inflow_.confirm(subscription.name, subscription.after, subscription.owesRetained);
    }
    broker_.serveSoon(*this);
}

} // namespace dsmsg::mqtt
