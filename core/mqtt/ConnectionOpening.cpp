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
    state_ = State::Authenticating;
    client_.negotiate(packet, broker_.settings_.keepAliveMax);
    if (packet.properties.find(PropertyId::AuthenticationMethod) != nullptr)
        return close(Reason::BadAuthenticationMethod,
                     "this node supports no enhanced authentication; give a user name and a password, or a "
                     "token");
    if (packet.client.size() > broker_.front_.limits().nameBytesMax ||
        (packet.client.empty() && client_.version != Version::V5 && !packet.clean))
        return close(Reason::ClientIdInvalid, "a client id has at most " +
                                                  std::to_string(broker_.front_.limits().nameBytesMax) +
                                                  " bytes, and a persistent session needs one");
    client_.hasAssignedId = packet.client.empty();
    client_.clientId = client_.hasAssignedId ? "auto-" + newUuid() : std::string(packet.client);

    messaging::steps::Connect connect{client_.clientId, {}, packet.clean, client_.expiry};
    std::optional<replica::Draft> will;
    if (packet.will) {
        will = draftOf(*packet.will, packet.will->topic, client_.clientId);
        connect.will = messaging::Will{
            {},
            packet.will->retain,
            std::chrono::seconds(packet.will->properties.number(PropertyId::WillDelay).value_or(0))};
    }
    client_.user = utf8Prefix(packet.user, broker_.front_.limits().nameBytesMax);
    const auto decided = [weak = weak_from_this()](const front::Outcome<front::Client>& decision) {
        const auto self = weak.lock();
        if (!self || self->state_ != State::Authenticating)
            return;
        const std::unique_ptr<Opening> opening = std::move(self->opening_);
        self->loginFlaw_ = opening->login->flaw;
        if (const auto* failure = std::get_if<front::Failure>(&decision))
            return self->close(refusalOf(*failure).reason, failure->text);
        // A device that has given up may be connected anew, and must not lose its session to this connection.
        if (self->output_.writer == nullptr && self->input_.empty())
            return self->leave({});
        self->authenticated(std::get<front::Client>(decision), std::move(opening->connect),
                            std::move(opening->will));
    };
    const auto login = std::make_shared<front::Login>(
        front::Login{carrier_, client_.user, std::string(packet.password), client_.clientId, decided});
    opening_ = std::make_unique<Opening>(Opening{login, std::move(connect), std::move(will)});
    broker_.front_.logIn(login);
}

std::optional<Connection::Refusal> Connection::checkTopic(std::string_view topic) const
{
    constexpr std::size_t shownBytes = 60;
    if (topic == messaging::everybody)
        return Refusal{Reason::TopicInvalid, "the topic \"all\" would be in every inbox; choose another",
                       true};
    if (topic.size() > messaging::topicBytesMax)
        return Refusal{Reason::TopicInvalid,
                       std::string("a topic has at most 1024 bytes; shorten the one that begins with ")
                           .append(utf8Prefix(topic, shownBytes)),
                       true};
    return std::nullopt;
}

void Connection::authenticated(const front::Client& client, messaging::steps::Connect connect,
                               std::optional<replica::Draft> will)
{
    front::Client admitted = client.forwarded();
    if (const auto failure = admitted.admitSession({"MQTT", "CONNECT", auditStatusOf}, client_.clientId))
        return close(refusalOf(*failure).reason, refusalOf(*failure).why);
    if (const auto refusal = will ? checkTopic(will->recipient) : std::nullopt)
        return close(refusal->reason, refusal->why);
    // A user's forbidden will is only dropped: Mosquitto admits such a device, so it must connect here too.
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
    inputShare_.setAccount(session_->client().account());
    output_.share.setAccount(session_->client().account());
    loginFlaw_ = nullptr;
    if (const messaging::TokenPtr& token = client.principal().token())
        client_.user = token->userName();
    if (output_.writer != nullptr)
        admitted.guard(weak_from_this());
    steps_.add(0, [this](const Confirmation& confirmation) {
        connectedAt_ = confirmation.base;
        if (const auto& failure = confirmation.failure)
            close(statusOf(failure->code) == statusOf(Code::Unavailable) ? Reason::ServerBusy
                                                                         : refusalOf(*failure).reason,
                  failure->text);
    });
}

void Connection::opened(const messaging::FoundSession& session, Duration keep)
{
    if (state_ != State::Joining)
        return;
    state_ = State::Connected;
    broker_.incidents_.admitted(client_.hasAssignedId ? "" : client_.clientId, client_.address);
    heard_ = broker_.front_.clock().now();
    appendConnAck(output_.bytes, client_.version, Reason::Success, session.resumed,
                  client_.connAckProperties(packetBytesMax(), keep));
    for (const std::uint32_t packetId : session.unreleased)
        unreleased_.insert(static_cast<std::uint16_t>(packetId));
    deliverer_.begin(*session_, session, connectedAt_);
    broker_.serveSoon(*this);
}

} // namespace dsmsg::mqtt
