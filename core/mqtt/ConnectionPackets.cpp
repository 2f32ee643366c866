// SPDX-License-Identifier: GPL-3.0-or-later
//
// The packets of a client that is connected.
#include "core/mqtt/Connection.h"
#include "core/mqtt/SystemTopics.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

std::optional<std::string_view> Connection::topicOf(const Publish& packet)
{
    const auto alias = packet.properties.number(PropertyId::TopicAlias);
    if (!alias)
        return packet.topic;
    if (*alias == 0 || *alias > nodeAliasesMax) {
        close(Reason::TopicAliasInvalid, "a topic alias must be from 1 to " + std::to_string(nodeAliasesMax));
        return std::nullopt;
    }
    std::string& topic = topicsByAlias_[*alias];
    if (!packet.topic.empty())
        topic = packet.topic.substr(0, messaging::topicBytesMax + 1); // enough to be refused
    if (!topic.empty())
        return topic;
    close(Reason::ProtocolError, "it uses a topic alias that it has not set");
    return std::nullopt;
}

bool Connection::isUnstored(const Publish& packet) const
{
    if (packet.qos > 0 || packet.retain)
        return false;
    if (!packet.topic.empty())
        return session_->isUnstored(packet.topic);
    const auto known = topicsByAlias_.find(packet.properties.number(PropertyId::TopicAlias).value_or(0));
    return known != topicsByAlias_.end() && session_->isUnstored(known->second);
}

/// An unstored message must not overtake the steps before it. A token beyond its rate is read more slowly.
/// A large message stays in the input, whose size is bounded, while steps pile up.
bool Connection::mustWait(const Packet& packet)
{
    const auto* publish = std::get_if<Publish>(&packet);
    if (publish != nullptr && (!steps_.isEmpty() || !session_->hasRoomToRelay()) && isUnstored(*publish)) {
        broker_.awaitTail(*this);
        return true;
    }
    const bool isLarge = publish != nullptr && publish->payload.size() > front::smallBufferBytesMax;
    isPausing_ =
        (isLarge && session_->isCongested()) ||
        ((publish != nullptr || std::holds_alternative<Subscribe>(packet)) && session_->client().pace());
    return isPausing_;
}

void Connection::relay(const Publish& packet, std::string_view topic)
{
    std::string properties;
    for (const Property& property : packet.properties.all) {
        if (property.id != PropertyId::TopicAlias)
            appendProperty(properties, property);
    }
    const auto failure = session_->relay({topic, client_.clientId, properties, packet.payload});
    answerPublish(0, 0, failure ? std::optional(refusalOf(*failure)) : std::nullopt);
}

void Connection::handle(const Publish& packet)
{
    const auto topic = topicOf(packet);
    if (!topic)
        return;
    bytesToSkip_ = packet.bytesCut;
    const std::uint8_t qos = packet.qos;
    const std::uint16_t packetId = packet.packetId;
    if (qos == 2 && !unreleased_.insert(packetId).second)
        return steps_.afterAll([this, packetId](const Confirmation&) {
            appendAck(output_.bytes, client_.version, Type::PubRec, packetId);
        });
    if (client_.version == Version::V5 && unreleased_.size() > nodeReceiveMax)
        return close(Reason::ReceiveMaximumExceeded,
                     "it has more than " + std::to_string(nodeReceiveMax) + " messages of QoS 2 in flight");
    std::optional<Refusal> refusal = checkTopic(*topic);
    if (const std::size_t most = broker_.front_.limits().payloadBytesMax;
        !refusal && (packet.bytesCut > 0 || packet.payload.size() > most))
        refusal = {Reason::QuotaExceeded,
                   "the payload for " + std::string(*topic) + " is larger than " + std::to_string(most) +
                       " bytes; raise --max-payload-bytes on all nodes",
                   true};
    if (!refusal && isUnstored(packet))
        return relay(packet, *topic);
    const bool isStored = qos == 2 && client_.isLasting();
    const auto step = refusal ? std::size_t{0}
                              : session_->publish(draftOf(packet, *topic, client_.clientId),
                                                  {packet.retain, isStored ? packetId : std::uint16_t{0}});
    if (const auto* failure = std::get_if<front::Failure>(&step))
        refusal = refusalOf(*failure);
    if (refusal)
        return steps_.afterAll(
            [this, qos, packetId, refusal](const Confirmation&) { answerPublish(qos, packetId, refusal); });
    steps_.add(std::get<0>(step), [this, qos, packetId](const Confirmation& confirmation) {
        answerPublish(qos, packetId,
                      confirmation.failure ? std::optional(refusalOf(*confirmation.failure)) : std::nullopt);
    });
}

/// Acknowledges or refuses a PUBLISH. Only version 5 can signal a refusal, at QoS 1 or 2. An older client is
/// closed without an acknowledgement, unless its message is forbidden: Mosquitto drops those, and devices
/// rely on it.
void Connection::answerPublish(std::uint8_t qos, std::uint16_t packetId,
                               const std::optional<Refusal>& refusal)
{
    ++(refusal ? broker_.counts_.refusedMessages : broker_.counts_.published);
    const Type type = qos == 1 ? Type::PubAck : Type::PubRec;
    if (!refusal)
        return qos > 0 ? appendAck(output_.bytes, client_.version, type, packetId) : void();
    const bool closes = qos > 0 && client_.version != Version::V5 && refusal->reason != Reason::NotAuthorized;
    if (!closes || refusal->isUnfit)
        report("a message", *refusal);
    if (closes)
        return close(refusal->reason, refusal->why);
    if (qos == 2)
        unreleased_.erase(packetId);
    if (qos > 0)
        appendAck(output_.bytes, client_.version, type, packetId, refusal->reason,
                  client_.reasonProperties(refusal->why, false));
}

/// Handles PUBREL. After PUBCOMP the client may reuse the packet id, so the cluster must free it first.
void Connection::release(std::uint16_t packetId)
{
    const bool isKnown = unreleased_.erase(packetId) > 0;
    const auto complete = [this, packetId, isKnown](const Confirmation&) {
        appendAck(output_.bytes, client_.version, Type::PubComp, packetId,
                  isKnown ? Reason::Success : Reason::PacketIdNotFound);
    };
    if (isKnown && client_.isLasting())
        steps_.add(session_->add(messaging::steps::Release{packetId}), complete);
    else
        steps_.afterAll(complete);
}

void Connection::handle(const Ack& packet)
{
    if (packet.type == Type::PubRel)
        return release(packet.packetId);
    deliverer_.acknowledged(packet);
}

/// Subscribes to one filter. Matches are gathered at once, and count after the seq that the cluster confirms.
void Connection::subscribe(const Subscribe::Entry& entry, std::uint32_t id,
                           const std::shared_ptr<Grants>& grants)
{
    messaging::Subscription subscription{std::string(entry.filter), entry.qos, entry.noLocal,
                                         entry.keepsRetain,         id,        Seq(UINT64_MAX)};
    if (client_.isBridge && !subscription.isShared())
        subscription.noLocal = subscription.keepsRetain = true;
    // A job goes to another member when its client is gone, which QoS 2 forbids.
    subscription.qos = std::min<std::uint8_t>(entry.qos, subscription.isShared() ? 1 : 2);
    const auto before = deliverer_.lanes().interests().find(entry.filter);
    const bool isNew = before == deliverer_.lanes().interests().end();
    const bool withRetained = entry.retained == Subscribe::Retained::Always ||
                              (entry.retained == Subscribe::Retained::IfNew && isNew);
    subscription.owesRetained = client_.isLasting() && !subscription.isShared() &&
                                (withRetained || (!isNew && before->second.subscription.owesRetained));
    const auto refuse = [this, grants, place = grants->reasons.size()](const Refusal& refusal) {
        // Anonymous clients get Unspecified: Paho's conformance suite understands no other refusal.
        const bool isPlain =
            refusal.reason == Reason::NotAuthorized && session_->owner().token == messaging::anonymousUser;
        grants->reasons[place] = isPlain ? Reason::Unspecified : refusal.reason;
        grants->why = grants->why.empty() ? refusal.why : grants->why;
        report("a subscription", refusal);
    };
    grants->reasons.push_back(static_cast<Reason>(subscription.qos));
    if (isUnserved(subscription.name))
        return refuse({Reason::FilterInvalid, "this broker has no topic " + subscription.name +
                                                  "; subscribe to $SYS/# to see its topics"});
    const auto step = session_->subscribe(subscription);
    if (const auto* failure = std::get_if<front::Failure>(&step))
        return refuse(failure->code == front::Code::Invalid ? Refusal{Reason::FilterInvalid, failure->text}
                                                            : refusalOf(*failure));
    deliverer_.subscribe(subscription);
    steps_.add(std::get<0>(step),
               [this, name = subscription.name, withRetained, refuse](const Confirmation& confirmation) {
                   deliverer_.confirm(name, confirmation, withRetained);
                   if (confirmation.failure)
                       return refuse(refusalOf(*confirmation.failure));
                   if (withRetained && name.starts_with(systemPrefix)) {
                       deliverer_.offerSystemTopics(name, confirmation.base, true);
                       broker_.serveSoon(*this);
                   }
               });
}

void Connection::handle(const Subscribe& packet)
{
    const auto grants = std::make_shared<Grants>();
    for (const Subscribe::Entry& entry : packet.entries)
        subscribe(entry, packet.id, grants);
    steps_.afterAll([this, grants, packetId = packet.packetId](const Confirmation&) {
        appendReasons(output_.bytes, client_.version, Type::SubAck, packetId, grants->reasons,
                      client_.reasonProperties(grants->why, false));
    });
}

void Connection::handle(const Unsubscribe& packet)
{
    std::vector<Reason> reasons;
    for (const std::string_view filter : packet.filters) {
        const std::string name(filter);
        reasons.push_back(deliverer_.drop(name) ? Reason::Success : Reason::NoSubscriptionExisted);
        if (name.size() <= messaging::topicBytesMax &&
            (client_.isLasting() || name.starts_with(messaging::sharePrefix)))
            steps_.add(session_->add(messaging::steps::Unsubscribe{name}));
    }
    steps_.afterAll([this, reasons = std::move(reasons), packetId = packet.packetId](const Confirmation&) {
        appendReasons(output_.bytes, client_.version, Type::UnsubAck, packetId, reasons, {});
    });
}

void Connection::handle(const Ping&)
{
    appendPingResp(output_.bytes);
}

void Connection::handle(const Disconnect& packet)
{
    if (packet.sessionExpiry > 0U && client_.expiry == Duration::zero())
        return close(Reason::ProtocolError, "a session with expiry 0 cannot set an expiry in its DISCONNECT");
    broker_.note(client_, "left", "it has sent a DISCONNECT", false);
    leave({packet.withWill, packet.sessionExpiry
                                ? std::optional<Duration>(std::chrono::seconds(*packet.sessionExpiry))
                                : std::nullopt});
}

} // namespace dsmsg::mqtt
