// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Deliverer.h"

#include "core/mqtt/SystemTopics.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::chrono::seconds systemInterval{10};
constexpr std::chrono::seconds extensionInterval{5};

} // namespace

Deliverer::Deliverer(Broker& broker, const ClientInfo& client, Output& output)
    : broker_(broker)
    , client_(client)
    , output_(output)
{
}

void Deliverer::begin(front::Session& session, const messaging::FoundSession& found, Seq connectedAt)
{
    session_ = &session;
    const Settings& settings = broker_.settings_;
    lanes_.begin({client_.clientId, connectedAt, settings.backlogMax, settings.urgent, &broker_.largeItems_},
                 found.resumed ? &found.progress : nullptr, client_.isLasting());
    outbox_.begin(client_.isLasting(), std::min<std::size_t>(client_.receiveMax, settings.inFlightMax),
                  found.progress.open);
    // A subscription that the token no longer allows stays in the session, but delivers nothing.
    for (const messaging::Subscription& subscription : found.subscriptions) {
        if (const auto failure = session_->resume(subscription.name)) {
            broker_.skip(client_, "resumed",
                         " gets nothing from a subscription of its session: " + failure->text);
            continue;
        }
        enter(subscription);
        shares_.confirm(subscription.name);
        lanes_.confirm(subscription.name, subscription.after, subscription.owesRetained);
    }
}

void Deliverer::end()
{
    shares_.end();
    for (const Job& job : outbox_.jobs())
        settle(job, queues::SettleAction::Retry);
    for (const Job& job : shares_.jobs())
        settle(job, queues::SettleAction::Return);
}

std::vector<std::string> Deliverer::subscriptions(std::size_t most) const
{
    std::vector<std::string> names = shares_.names();
    names.resize(std::min(names.size(), most));
    for (auto one = lanes_.interests().begin(); one != lanes_.interests().end() && names.size() < most; ++one)
        names.push_back(one->first);
    return names;
}

void Deliverer::enter(const messaging::Subscription& subscription)
{
    if (subscription.isShared())
        shares_.subscribe(subscription);
    else
        lanes_.subscribe(subscription);
}

void Deliverer::subscribe(const messaging::Subscription& subscription)
{
    enter(subscription);
    ++subscribing_;
}

void Deliverer::confirm(const std::string& name, const front::Confirmation& confirmation, bool withRetained)
{
    --subscribing_;
    if (confirmation.failure) {
        drop(name);
    } else {
        shares_.confirm(name);
        lanes_.confirm(name, confirmation.base, withRetained);
    }
}

bool Deliverer::drop(const std::string& name)
{
    shares_.unsubscribe(name);
    lanes_.unsubscribe(name);
    return session_->drop(name);
}

void Deliverer::offerSystemTopics(std::string_view filter, Seq after, bool asRetained)
{
    constexpr std::size_t bytesMax = std::size_t{256} * 1024;
    informed_ = broker_.front_.clock().now();
    forEachSystemTopic(
        {broker_.counts(), broker_.front_.sessions().counts(), informed_ - broker_.started_},
        [&](const std::string& topic, const std::string& value) {
            Item item(front::UnstoredMessage{topic, {}, {}, value, after});
            item.retain = asRetained;
            if (messaging::filterMatches(filter, topic) && session_->client().principal().mayRead(topic))
                lanes_.of(topic).offerUnstored(std::make_shared<const Item>(std::move(item)), bytesMax);
        });
}

bool Deliverer::refreshSystemTopics(Instant now)
{
    if (now - informed_ < systemInterval)
        return false;
    informed_ = now;
    const auto first = lanes_.interests().lower_bound(systemPrefix);
    if (first == lanes_.interests().end() || !first->first.starts_with(systemPrefix))
        return false;
    offerSystemTopics("$SYS/#", broker_.tail(), false);
    return true;
}

void Deliverer::extendLeases(Instant now)
{
    if (now - extended_ < extensionInterval)
        return;
    extended_ = now;
    std::vector<Job> jobs = outbox_.jobs();
    std::ranges::move(shares_.jobs(), std::back_inserter(jobs));
    for (const Job& job : jobs)
        settle(job, queues::SettleAction::Extend);
}

void Deliverer::settle(const Job& job, queues::SettleAction action) const
{
    const bool isDead = action == queues::SettleAction::Dead;
    session_->settle(job.queue,
                     {job.lease, action, std::nullopt,
                      isDead ? "its MQTT client cannot get it: it is too large, or has no topic" : ""});
}

bool Deliverer::deliver()
{
    sendDue();
    constexpr std::size_t copiesMax = 100;
    const Seq tail = broker_.tail();
    bool takesMore = !broker_.drainsSince_;
    while (takesMore && shares_.peek() != nullptr) {
        if (takesMore = pass(*shares_.peek()); takesMore)
            shares_.pop();
    }
    const bool trims = broker_.settings_.backlogMax > 0 && subscribing_ == 0;
    overflow_ += trims ? lanes_.trim() : 0;
    while (takesMore && subscribing_ == 0) {
        Inflow& lane = lanes_.next(tail);
        const auto next = lanes_.peek(lane);
        if (!next)
            break;
        const bool isCopied =
            broker_.settings_.copiesPerId && next->ids.size() > 1 && next->ids.size() <= copiesMax;
        if (takesMore = !next->item || (isCopied ? passCopies(lane, *next) : pass(*next)); takesMore)
            lanes_.pop(lane, *next, tail);
    }
    sendDue();
    if (!takesMore && trims) {
        lanes_.stall();
        overflow_ += lanes_.trim();
    }
    return takesMore;
}

/// Passes a message on to the client. False: it has to wait for room in the window or the socket.
bool Deliverer::pass(const Outgoing& outgoing)
{
    const Item& item = *outgoing.item;
    const auto finish = [&](bool isDone) {
        if (outgoing.job)
            settle(*outgoing.job, isDone ? queues::SettleAction::Done : queues::SettleAction::Dead);
        return true;
    };
    if (!item.isDeliverable(item.expires ? broker_.front_.certainTime() : UnixTime()))
        return finish(item.hasTopic);
    if (outgoing.qos > 0 ? !outbox_.hasRoom() : outbox_.hasUnsent())
        sendDue();
    if (outgoing.qos == 0)
        return !outbox_.hasUnsent() && output_.admits(item.bytes()) && finish(send(outgoing, 0, false));
    if (!outbox_.hasRoom())
        return false;
    outbox_.add(outgoing);
    return true;
}

/// Passes one copy for each subscription id, all at once: a session's cursor cannot stand between two copies.
bool Deliverer::passCopies(const Inflow& lane, const Outgoing& merged)
{
    sendDue();
    if (!output_.isWritable() || outbox_.hasUnsent() || !outbox_.hasRoom() ||
        !outbox_.hasIdsFor(merged.ids.size() + 1) || !output_.admits(merged.item->bytes()))
        return false;
    if (!merged.item->isDeliverable(broker_.front_.certainTime()))
        return true;
    std::vector<std::uint32_t> ids = merged.ids;
    ids.insert(ids.begin(), 0);
    for (auto id = ids.begin(); id != ids.end(); ++id) {
        Outgoing copy = lane.peek(*id).value_or(Outgoing());
        if (!copy.item || std::find(ids.begin(), id, *id) != id)
            continue;
        copy.ids.resize(*id != 0 ? 1 : 0);
        copy.qos > 0 ? outbox_.add(std::move(copy)) : void(send(copy, 0, false));
    }
    return true;
}

void Deliverer::sendDue()
{
    outbox_.sendDue([this](Outbox::Delivery& delivery) { return send(delivery); },
                    [this](std::uint16_t packetId) {
                        appendAck(output_.bytes, client_.version, Type::PubRel, packetId);
                    });
}

Outbox::Sent Deliverer::send(Outbox::Delivery& delivery)
{
    Outgoing& outgoing = delivery.outgoing;
    if (!output_.isWritable())
        return Outbox::Sent::Later;
    if (!outgoing.item) {
        // A failed read stops the node, so this delivery stays open for another node.
        const auto kept = session_->client().reader().bySeqs({&delivery.open.seq, 1});
        if (!kept)
            return Outbox::Sent::Later;
        if (kept->empty()) {
            ++broker_.counts_.skipped;
            broker_.skip(client_, "gone",
                         " does not get an unacknowledged message again, because the message was "
                         "removed");
            return Outbox::Sent::Never;
        }
        outgoing.item = broker_.largeItems_.of(kept->front());
        const bool isCopied = broker_.settings_.copiesPerId;
        outgoing.ids = lanes_.idsFor(outgoing.item->topic, isCopied ? 1 : 0);
        // A client acknowledges in order, so the open copies are the last ones.
        if (const std::size_t later = outbox_.laterCopies(); isCopied && later < outgoing.ids.size())
            outgoing.ids = {outgoing.ids[outgoing.ids.size() - 1 - later]};
    }
    if (!output_.admits(outgoing.item->bytes()))
        return Outbox::Sent::Later;
    // DUP marks a packet that is resent in its session [MQTT-3.3.1-3]. A repeated job is a new packet.
    if (send(outgoing, delivery.open.packetId, delivery.again))
        return Outbox::Sent::Yes;
    if (outgoing.job)
        settle(*outgoing.job, queues::SettleAction::Dead);
    return Outbox::Sent::Never;
}

/// Appends a PUBLISH to the output. False: the packet exceeds the client's Maximum Packet Size.
bool Deliverer::send(const Outgoing& outgoing, std::uint16_t packetId, bool again)
{
    const Item& item = *outgoing.item;
    std::string own;
    if (item.expires) {
        const auto left =
            std::chrono::ceil<std::chrono::seconds>(*item.expires - broker_.front_.clock().wall());
        appendProperty(own,
                       {PropertyId::MessageExpiry,
                        static_cast<std::uint32_t>(std::clamp<std::int64_t>(left.count(), 1, UINT32_MAX))});
    }
    for (const std::uint32_t id : outgoing.ids)
        appendProperty(own, {PropertyId::SubscriptionId, id});
    OutgoingPublish publish{item.topic, item.payload, item.properties, own,
                            packetId,   outgoing.qos, outgoing.retain, again};
    const std::size_t bytes = sizeOf(client_.version, publish);
    if (bytes > client_.packetMax) {
        ++broker_.counts_.skipped;
        broker_.skip(client_, "large",
                     " does not get a message of " + std::to_string(bytes) +
                         " bytes, which exceeds its Maximum Packet Size");
        return false;
    }
    constexpr std::size_t aliasBytesMax = 5; // 3 for the property, and two length fields may grow
    const auto alias = aliasesByTopic_.find(item.topic);
    if (bytes + aliasBytesMax <= client_.packetMax &&
        (alias != aliasesByTopic_.end() || aliasesByTopic_.size() < client_.aliasesMax)) {
        if (alias != aliasesByTopic_.end())
            publish.topic = {};
        appendProperty(own,
                       {PropertyId::TopicAlias,
                        aliasesByTopic_.try_emplace(item.topic, aliasesByTopic_.size() + 1).first->second});
        publish.ownProperties = own;
    }
    appendPublish(output_.bytes, client_.version, publish);
    ++broker_.counts_.delivered;
    return true;
}

void Deliverer::acknowledged(const Ack& packet)
{
    std::optional<Job> done;
    if (!outbox_.acknowledged(packet, done) && packet.type == Type::PubRec && !packet.refuses)
        appendAck(output_.bytes, client_.version, Type::PubRel, packet.packetId, Reason::PacketIdNotFound);
    if (done)
        settle(*done, queues::SettleAction::Done);
}

void Deliverer::save(PendingSteps& steps, bool lazily)
{
    // The session must store the open retained messages before `owesRetained` is cleared.
    const auto repaid = subscribing_ == 0 ? lanes_.takeRepaid() : std::vector<messaging::Subscription>();
    if (!repaid.empty())
        steps.add(session_->add(progress()));
    for (const messaging::Subscription& subscription : repaid) {
        if (const auto step = session_->subscribe(subscription); step.index() == 0)
            steps.add(std::get<0>(step));
    }
    // The cursor of an idle session is saved, too, or its next node would scan all messages since. With many
    // sessions the distance grows, so that these steps stay fewer than the messages.
    if (lazily)
        outbox_.passed(cursor(), 1024 + 4 * broker_.connections_.size());
    if (outbox_.wantsSave(lazily))
        steps.add(session_->add(lanes_.completed(outbox_.save(cursor()))),
                  [this](const front::Confirmation&) { outbox_.saved(); });
}

} // namespace dsmsg::mqtt
