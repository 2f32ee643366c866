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
    if (*alias == 0 || *alias > aliasesMax) {
        close(Reason::TopicAliasInvalid, "a topic alias must be from 1 to " + std::to_string(aliasesMax));
        return std::nullopt;
    }
    std::string& topic = topicsByAlias_[*alias];
    if (!packet.topic.empty())
        topic = packet.topic.substr(0, broker_.front_.limits().nameBytesMax + 1); // enough to be refused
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
bool Connection::mustWait(const Packet& packet)
{
    const auto* publish = std::get_if<Publish>(&packet);
    if (publish != nullptr && (!awaited_.empty() || !session_->hasRoomToRelay()) && isUnstored(*publish)) {
        broker_.awaitTail(*this);
        return true;
    }
    isPausing_ =
        (publish != nullptr || std::holds_alternative<Subscribe>(packet)) && session_->client().pace();
    return isPausing_;
}

void Connection::relay(const Publish& packet, std::string_view topic)
{
    std::string properties;
    for (const Property& property : packet.properties.all) {
        if (property.id != PropertyId::TopicAlias)
            appendProperty(properties, property);
    }
    const auto failure = session_->relay({topic, clientId_, properties, packet.payload});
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
        return afterSteps(
            [this, packetId](const Confirmation&) { appendAck(out_, version_, Type::PubRec, packetId); });
    if (version_ == Version::V5 && unreleased_.size() > receiveMax)
        return close(Reason::ReceiveMaximumExceeded,
                     "it has more than " + std::to_string(receiveMax) + " messages of QoS 2 in flight");
    std::optional<Refusal> refusal = checkTopic(*topic);
    if (const std::size_t most = broker_.front_.limits().payloadBytesMax;
        !refusal && (packet.bytesCut > 0 || packet.payload.size() > most))
        refusal = {Reason::QuotaExceeded,
                   "the payload for " + std::string(*topic) + " is larger than " + std::to_string(most) +
                       " bytes; raise --max-payload-bytes on all nodes",
                   true};
    if (!refusal && isUnstored(packet))
        return relay(packet, *topic);
    const bool isStored = qos == 2 && expiry_ > Duration::zero();
    const auto step = refusal ? std::size_t{0}
                              : session_->publish(draftOf(packet, *topic, clientId_),
                                                  {packet.retain, isStored ? packetId : std::uint16_t{0}});
    if (const auto* failure = std::get_if<front::Failure>(&step))
        refusal = refusalOf(*failure);
    if (refusal)
        return afterSteps(
            [this, qos, packetId, refusal](const Confirmation&) { answerPublish(qos, packetId, refusal); });
    awaitStep(std::get<0>(step), [this, qos, packetId](const Confirmation& confirmation) {
        answerPublish(qos, packetId,
                      confirmation.failure ? std::optional(refusalOf(*confirmation.failure)) : std::nullopt);
    });
}

/// Only version 5 can signal a refusal, at QoS 1 or 2. An older client repeats what is not acknowledged, so
/// it is closed only if a repetition can succeed.
void Connection::answerPublish(std::uint8_t qos, std::uint16_t packetId,
                               const std::optional<Refusal>& refusal)
{
    ++(refusal ? broker_.counts_.refusedMessages : broker_.counts_.published);
    const Type type = qos == 1 ? Type::PubAck : Type::PubRec;
    if (!refusal)
        return qos > 0 ? appendAck(out_, version_, type, packetId) : void();
    if (qos > 0 && version_ != Version::V5 && !refusal->isFinal)
        return close(refusal->reason, refusal->why);
    report("a message", *refusal);
    if (qos == 2)
        unreleased_.erase(packetId);
    if (qos > 0)
        appendAck(out_, version_, type, packetId, refusal->reason, reasonProperties(refusal->why, false));
}

/// After PUBCOMP the client may use the packet id again, so every node must know by then that it is free.
void Connection::release(std::uint16_t packetId)
{
    const bool isKnown = unreleased_.erase(packetId) > 0;
    const auto complete = [this, packetId, isKnown](const Confirmation&) {
        appendAck(out_, version_, Type::PubComp, packetId,
                  isKnown ? Reason::Success : Reason::PacketIdNotFound);
    };
    if (isKnown && expiry_ > Duration::zero())
        awaitStep(session_->add(messaging::steps::Release{packetId}), complete);
    else
        afterSteps(complete);
}

void Connection::handle(const Ack& packet)
{
    if (packet.type == Type::PubRel)
        return release(packet.packetId);
    std::optional<Job> done;
    if (!outbox_.acknowledged(packet, done) && packet.type == Type::PubRec && !packet.refuses)
        appendAck(out_, version_, Type::PubRel, packet.packetId, Reason::PacketIdNotFound);
    if (done)
        settle(*done, replica::SettleAction::Done);
}

void Connection::enter(const messaging::Subscription& subscription)
{
    if (subscription.isShared())
        shares_.subscribe(subscription);
    else
        inflow_.subscribe(subscription, *messaging::filterOfSubscription(subscription.name));
}

bool Connection::drop(const std::string& name)
{
    shares_.unsubscribe(name);
    inflow_.unsubscribe(name);
    return session_->drop(name);
}

/// The filter gathers messages at once. The cluster's confirmation names the seq after which they count.
void Connection::subscribe(const Subscribe::Entry& entry, std::uint32_t id,
                           const std::shared_ptr<Grants>& grants)
{
    messaging::Subscription subscription{std::string(entry.filter), entry.qos, entry.noLocal,
                                         entry.keepsRetain,         id,        Seq(UINT64_MAX)};
    if (isBridge_ && !subscription.isShared())
        subscription.noLocal = subscription.keepsRetain = true;
    // A job goes to another member when its client is gone, which QoS 2 forbids.
    subscription.qos = std::min<std::uint8_t>(entry.qos, subscription.isShared() ? 1 : 2);
    const auto before = inflow_.interests().find(entry.filter);
    const bool isNew = before == inflow_.interests().end();
    const bool withRetained = entry.retained == Subscribe::Retained::Always ||
                              (entry.retained == Subscribe::Retained::IfNew && isNew);
    subscription.owesRetained = expiry_ > Duration::zero() && !subscription.isShared() &&
                                (withRetained || (!isNew && before->second.subscription.owesRetained));
    const auto refuse = [this, grants, place = grants->reasons.size()](const Refusal& refusal) {
        // The conformance suite of Paho, whose client is anonymous, reads no other refusal.
        const bool isPlain =
            refusal.reason == Reason::NotAuthorized && session_->owner().token == messaging::anonymousUser;
        grants->reasons[place] = isPlain ? Reason::Unspecified : refusal.reason;
        grants->why = grants->why.empty() ? refusal.why : grants->why;
        report("a subscription", refusal);
    };
    grants->reasons.push_back(static_cast<Reason>(subscription.qos));
    if (isUnserved(subscription.name))
        return refuse({Reason::FilterInvalid,
                       "this broker has no topic " + subscription.name + "; $SYS/# shows those that it has"});
    const auto step = session_->subscribe(subscription);
    if (const auto* failure = std::get_if<front::Failure>(&step))
        return refuse(failure->code == front::Code::Invalid ? Refusal{Reason::FilterInvalid, failure->text}
                                                            : refusalOf(*failure));
    enter(subscription);
    ++subscribing_;
    awaitStep(std::get<0>(step),
              [this, name = subscription.name, withRetained, refuse](const Confirmation& confirmation) {
                  --subscribing_;
                  if (confirmation.failure) {
                      drop(name);
                      return refuse(refusalOf(*confirmation.failure));
                  }
                  shares_.confirm(name);
                  inflow_.confirm(name, confirmation.base, withRetained);
                  if (withRetained && name.starts_with(systemPrefix))
                      offerSystemTopics(name, confirmation.base, true);
              });
}

void Connection::handle(const Subscribe& packet)
{
    const auto grants = std::make_shared<Grants>();
    for (const Subscribe::Entry& entry : packet.entries)
        subscribe(entry, packet.id, grants);
    afterSteps([this, grants, packetId = packet.packetId](const Confirmation&) {
        appendReasons(out_, version_, Type::SubAck, packetId, grants->reasons,
                      reasonProperties(grants->why, false));
    });
}

void Connection::handle(const Unsubscribe& packet)
{
    std::vector<Reason> reasons;
    for (const std::string_view filter : packet.filters) {
        const std::string name(filter);
        reasons.push_back(drop(name) ? Reason::Success : Reason::NoSubscriptionExisted);
        if (name.size() <= messaging::filterBytesMax &&
            (expiry_ > Duration::zero() || name.starts_with(messaging::sharePrefix)))
            awaitStep(session_->add(messaging::steps::Unsubscribe{name}));
    }
    afterSteps([this, reasons = std::move(reasons), packetId = packet.packetId](const Confirmation&) {
        appendReasons(out_, version_, Type::UnsubAck, packetId, reasons, {});
    });
}

void Connection::handle(const Ping&)
{
    appendPingResp(out_);
}

void Connection::handle(const Disconnect& packet)
{
    if (packet.sessionExpiry > 0U && expiry_ == Duration::zero())
        return close(Reason::ProtocolError,
                     "a session that ends with its connection cannot get an expiry at its end");
    note("left", "it has sent a DISCONNECT", false);
    leave({packet.withWill, packet.sessionExpiry
                                ? std::optional<Duration>(std::chrono::seconds(*packet.sessionExpiry))
                                : std::nullopt});
}

} // namespace dsmsg::mqtt
