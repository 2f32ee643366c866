// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages on their way to the client: from its subscriptions, through its window, into its socket.
#include "core/mqtt/Connection.h"
#include "core/mqtt/SystemTopics.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

void Connection::offered(const messaging::StoredMessage& message)
{
    inflow_.offer(broker_.prepared(message));
    if (!isBlocked_)
        broker_.serveSoon(*this);
}

void Connection::offered(const front::UnstoredMessage& message)
{
    constexpr std::size_t ofAll = std::size_t{512} << 20;
    const std::size_t bytesMax = std::clamp(ofAll / broker_.connections_.size(), ofAll / 2048, ofAll / 16);
    if (!inflow_.offerUnstored(broker_.prepared(message), bytesMax) && broker_.counts_.skipped++ % 1024 == 0)
        broker_.warn("slow", name() + " misses unstored messages, because it reads too slowly.");
    if (!isBlocked_)
        broker_.serveSoon(*this);
}

void Connection::offerSystemTopics(std::string_view filter, Seq after, bool asRetained)
{
    constexpr std::size_t bytesMax = std::size_t{256} * 1024;
    informed_ = broker_.front_.clock().now();
    forEachSystemTopic({broker_.counts(), broker_.front_.sessions().counts(), informed_ - broker_.started_},
                       [&](const std::string& topic, const std::string& value) {
                           Item item(front::UnstoredMessage{topic, {}, {}, value, after});
                           item.retain = asRetained;
                           if (messaging::filterMatches(filter, topic) &&
                               session_->client().principal().mayRead(topic))
                               inflow_.offerUnstored(std::make_shared<const Item>(std::move(item)), bytesMax);
                       });
    broker_.serveSoon(*this);
}

void Connection::lookUp(std::function<void()> done)
{
    session_->client().ask(inflow_.lookUp(), [weak = weak_from_this(), done = std::move(done)](
                                                 front::Outcome<messaging::RetainedPage> outcome) {
        if (const auto self = weak.lock()) {
            auto* page = std::get_if<0>(&outcome);
            self->isPausing_ = self->isPausing_ || page == nullptr;
            self->queued.forLookUp = false;
            self->inflow_.found(page != nullptr ? std::optional(std::move(*page)) : std::nullopt);
            self->broker_.serveSoon(*self);
        }
        done();
    });
}

void Connection::takeJobs(std::size_t room)
{
    for (const replica::TakeJobs& take : shares_.takes(room, clientId_)) {
        session_->take(take, [weak = weak_from_this(), take](const replica::TakenJobs* jobs) {
            const auto self = weak.lock();
            if (!self || self->state_ == State::Closed)
                return false;
            self->broker_.serveSoon(*self);
            return self->shares_.taken(take, jobs);
        });
    }
}

void Connection::settle(const Job& job, replica::SettleAction action) const
{
    const bool isDead = action == replica::SettleAction::Dead;
    session_->settle(job.queue,
                     {job.lease, action, std::nullopt,
                      isDead ? "its MQTT client cannot get it: it is too large, or has no topic" : ""});
}

Inflow::Need Connection::serve(bool mayRead)
{
    readPackets();
    if (state_ == State::Closed)
        return Inflow::Need::Nothing;
    const Seq tail = broker_.tail();
    // This node may not have the messages of the session yet.
    const bool isEarly = tail < connectedAt_;
    const bool delivers = state_ == State::Connected && !inputEnded_ && !isEarly;
    if (delivers && mayRead && inflow_.need(tail) == Inflow::Need::Disk) {
        if (const auto read = inflow_.read(session_->client().reader(), tail); !read) {
            close(Reason::Unspecified, read.error().text);
            return Inflow::Need::Nothing;
        }
    }
    const bool takesMore = delivers && deliver();
    const bool wasFull = !isWritable();
    save(false);
    takeJobs(takesMore ? outbox_.room() : 0);
    isBlocked_ = false;
    write();
    isBlocked_ = writer_ != nullptr && !isWritable();
    if (wasFull && isWritable())
        broker_.serveSoon(*this);
    if (state_ == State::Connected && isEarly)
        return Inflow::Need::Tail;
    return takesMore && subscribing_ == 0 && !isPausing_ ? inflow_.need(tail) : Inflow::Need::Nothing;
}

bool Connection::deliver()
{
    sendDue();
    constexpr std::size_t copiesMax = 100;
    bool takesMore = !broker_.drainsSince_;
    while (takesMore && shares_.peek() != nullptr) {
        if (takesMore = pass(*shares_.peek()); takesMore)
            shares_.pop();
    }
    while (takesMore && subscribing_ == 0) {
        const auto next = inflow_.peek();
        if (!next)
            break;
        const bool isCopied =
            broker_.settings_.copiesPerId && next->ids.size() > 1 && next->ids.size() <= copiesMax;
        if (takesMore = !next->item || (isCopied ? passCopies(*next) : pass(*next)); takesMore)
            inflow_.pop();
    }
    sendDue();
    return takesMore;
}

/// False: it has to wait.
bool Connection::pass(const Outgoing& outgoing)
{
    const Item& item = *outgoing.item;
    const auto finish = [&](bool isDone) {
        if (outgoing.job)
            settle(*outgoing.job, isDone ? replica::SettleAction::Done : replica::SettleAction::Dead);
        return true;
    };
    if (!item.isDeliverable(item.expires ? broker_.front_.certainTime() : UnixTime()))
        return finish(item.hasTopic);
    if (outgoing.qos > 0 ? !outbox_.hasRoom() : outbox_.hasUnsent())
        sendDue();
    if (outgoing.qos == 0)
        return isWritable() && !outbox_.hasUnsent() && finish(send(outgoing, 0, false));
    if (!outbox_.hasRoom())
        return false;
    outbox_.add(outgoing);
    return true;
}

/// All copies are taken at once, because a session's cursor cannot stand between two of them.
bool Connection::passCopies(const Outgoing& merged)
{
    sendDue();
    if (!isWritable() || outbox_.hasUnsent() || !outbox_.hasRoom())
        return false;
    if (!merged.item->isDeliverable(broker_.front_.certainTime()))
        return true;
    std::vector<std::uint32_t> ids = merged.ids;
    ids.insert(ids.begin(), 0);
    for (auto id = ids.begin(); id != ids.end(); ++id) {
        Outgoing copy = inflow_.peek(*id).value_or(Outgoing());
        if (!copy.item || std::find(ids.begin(), id, *id) != id)
            continue;
        copy.ids.resize(*id != 0 ? 1 : 0);
        copy.qos > 0 ? outbox_.add(std::move(copy)) : void(send(copy, 0, false));
    }
    return true;
}

void Connection::sendDue()
{
    outbox_.sendDue([this](Outbox::Delivery& delivery) { return send(delivery); },
                    [this](std::uint16_t packetId) { appendAck(out_, version_, Type::PubRel, packetId); });
}

Outbox::Sent Connection::send(Outbox::Delivery& delivery)
{
    Outgoing& outgoing = delivery.outgoing;
    if (!isWritable())
        return Outbox::Sent::Later;
    if (!outgoing.item) {
        // A failed read stops the node, so this delivery stays open for another node.
        const auto kept = session_->client().reader().bySeqs({&delivery.open.seq, 1});
        if (!kept)
            return Outbox::Sent::Later;
        if (kept->empty()) {
            ++broker_.counts_.skipped;
            return Outbox::Sent::Never;
        }
        outgoing.item = std::make_shared<const Item>(kept->front());
        const bool isCopied = broker_.settings_.copiesPerId;
        outgoing.ids = inflow_.idsFor(outgoing.item->topic, isCopied ? 1 : 0);
        // A client acknowledges in order, so the open copies are the last ones.
        if (const std::size_t later = outbox_.copiesAfter(delivery); isCopied && later < outgoing.ids.size())
            outgoing.ids = {outgoing.ids[outgoing.ids.size() - 1 - later]};
    }
    if (send(outgoing, delivery.open.packetId, delivery.again || (outgoing.job && outgoing.job->isRepeated)))
        return Outbox::Sent::Yes;
    if (outgoing.job)
        settle(*outgoing.job, replica::SettleAction::Dead);
    return Outbox::Sent::Never;
}

/// False: it is larger than the client takes.
bool Connection::send(const Outgoing& outgoing, std::uint16_t packetId, bool again)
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
    const std::size_t bytes = sizeOf(version_, publish);
    if (bytes > clientPacketMax_) {
        ++broker_.counts_.skipped;
        broker_.warn("large", name() + " does not get a message of " + std::to_string(bytes) +
                                  " bytes, which is beyond its Maximum Packet Size.");
        return false;
    }
    constexpr std::size_t aliasBytesMax = 5; // with what it may add to two lengths
    const auto alias = aliasesByTopic_.find(item.topic);
    if (bytes + aliasBytesMax <= clientPacketMax_ &&
        (alias != aliasesByTopic_.end() || aliasesByTopic_.size() < clientAliasesMax_)) {
        if (alias != aliasesByTopic_.end())
            publish.topic = {};
        appendProperty(own,
                       {PropertyId::TopicAlias,
                        aliasesByTopic_.try_emplace(item.topic, aliasesByTopic_.size() + 1).first->second});
        publish.ownProperties = own;
    }
    appendPublish(out_, version_, publish);
    ++broker_.counts_.delivered;
    return true;
}

void Connection::save(bool lazily)
{
    // The session must store the open retained messages before `owesRetained` is cleared.
    const auto repaid = subscribing_ == 0 ? inflow_.takeRepaid() : std::vector<messaging::Subscription>();
    if (!repaid.empty())
        awaitStep(session_->add(outbox_.progress(inflow_.cursor(broker_.tail()))));
    for (const messaging::Subscription& subscription : repaid) {
        if (const auto step = session_->subscribe(subscription); step.index() == 0)
            awaitStep(std::get<0>(step));
    }
    // An idle session moves on, too, or its next node would search all that others have published. With many
    // sessions the distance grows, so that these steps stay fewer than the messages.
    if (lazily)
        outbox_.passed(inflow_.cursor(broker_.tail()), 1024 + 4 * broker_.connections_.size());
    if (outbox_.wantsSave(lazily))
        awaitStep(session_->add(outbox_.save(inflow_.cursor(broker_.tail()))),
                  [this](const Confirmation&) { outbox_.saved(); });
}

std::vector<Job> Connection::jobs() const
{
    std::vector<Job> jobs = outbox_.jobs();
    std::ranges::move(shares_.jobs(), std::back_inserter(jobs));
    return jobs;
}

} // namespace dsmsg::mqtt
