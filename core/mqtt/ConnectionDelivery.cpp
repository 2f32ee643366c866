// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hands messages and jobs to the deliverer, and runs it when the broker serves the connection.
#include "core/mqtt/Connection.h"

namespace dsmsg::mqtt {

void Connection::offered(const messaging::StoredMessage& message)
{
    deliverer_.lanes().of(message.message.recipient).offer(broker_.prepared(message));
    if (!isBlocked_)
        broker_.serveSoon(*this);
}

void Connection::offered(const front::UnstoredMessage& message)
{
    constexpr std::size_t ofAll = std::size_t{512} << 20;
    const std::size_t bytesMax = std::clamp(ofAll / broker_.connections_.size(), ofAll / 2048, ofAll / 16);
    if (!deliverer_.lanes().of(message.topic).offerUnstored(broker_.prepared(message), bytesMax) &&
        (broker_.counts_.skipped++ % 1024 == 0 || !std::exchange(hasMissedUnstored_, true)))
        broker_.skip(client_, "slow", " misses unstored messages, because it reads too slowly");
    if (!isBlocked_)
        broker_.serveSoon(*this);
}

/// The filter # matches every job and event, so what it misses is no fault, and is noted only once.
void Connection::withheld(std::string_view topic, std::string_view share)
{
    const bool isNamed = share.empty() ? deliverer_.lanes().of(topic).hasNarrowFilterFor(topic)
                                       : share.substr(share.find('/', messaging::sharePrefix.size())) != "/#";
    if (!isNamed && std::exchange(hasNotedReach_, true))
        return;
    const std::string text = "it does not get a program's message to \"" + std::string(topic) +
                             "\", because the user \"" + client_.user + "\" has the reach mqtt";
    if (!isNamed)
        return broker_.note(client_, Incident::skipped, text, false);
    broker_.note(client_, Incident::withheld, text, true, topic);
    broker_.warn("withheld", client_.name() + ": " + text + ". Give it a right that names the first level.");
}

void Connection::reportLosses(const std::vector<std::string>& topics)
{
    const auto topic = std::ranges::find_if(
        topics, [this](const std::string& one) { return session_->client().principal().mayRead(one); });
    if (topic == topics.end())
        return;
    const std::string text = "messages were removed before it got them, such as to \"" + *topic + '"';
    broker_.note(client_, Incident::missed, text);
    broker_.warn("missed", client_.name() + ": " + text + ". See dsmsg room and dsmsg retention.");
}

void Connection::reportOverflow(std::uint64_t messages)
{
    broker_.serveSoon(*this); // more may be beyond the bound
    broker_.counts_.overflow += messages;
    const std::string why = " dropped, because more than " + std::to_string(broker_.settings_.backlogMax) +
                            " were waiting for it; see --mqtt-max-backlog";
    broker_.note(client_, Incident::missed,
                 "on this connection, the oldest " + std::to_string(deliverer_.overflow()) +
                     " of its messages were" + why);
    broker_.warn("overflow", client_.name() + ": its oldest messages are" + why + ".");
}

void Connection::lookUpLosses(Inflow& lane, replica::FindLosses request, std::function<void()> done)
{
    session_->client().ask(std::move(request), [weak = weak_from_this(), &lane, done = std::move(done)](
                                                   const front::Outcome<std::vector<std::string>>& outcome) {
        if (const auto self = weak.lock()) {
            // A failed search must not hold up the delivery.
            if (const auto* topics = std::get_if<0>(&outcome))
                self->reportLosses(*topics);
            self->queued.forLookUp = false;
            lane.lossesFound();
            self->broker_.serveSoon(*self);
        }
        done();
    });
}

void Connection::lookUp(std::function<void()> done)
{
    Inflow& lane = deliverer_.lanes().next(broker_.tail());
    if (lane.need(broker_.tail()) != Inflow::Need::LookUp) { // the other lane has the turn now
        queued.forLookUp = false;
        broker_.serveSoon(*this);
        return done();
    }
    if (auto request = lane.lookUpLosses())
        return lookUpLosses(lane, std::move(*request), std::move(done));
    session_->client().ask(lane.lookUp(), [weak = weak_from_this(), &lane, done = std::move(done)](
                                              front::Outcome<messaging::RetainedPage> outcome) {
        if (const auto self = weak.lock()) {
            auto* page = std::get_if<0>(&outcome);
            self->isPausing_ = self->isPausing_ || page == nullptr;
            self->queued.forLookUp = false;
            lane.found(page != nullptr ? std::optional(std::move(*page)) : std::nullopt);
            self->broker_.serveSoon(*self);
        }
        done();
    });
}

void Connection::takeJobs(std::size_t room)
{
    for (const queues::TakeJobs& take : deliverer_.shares().takes(room, client_.clientId)) {
        session_->take(take, [weak = weak_from_this(), take](const queues::TakenJobs* jobs) {
            const auto self = weak.lock();
            if (!self || self->state_ == State::Closed)
                return false;
            self->broker_.serveSoon(*self);
            return self->deliverer_.shares().taken(take, jobs);
        });
    }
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
    if (Inflow& lane = deliverer_.lanes().next(tail);
        delivers && mayRead && lane.need(tail) == Inflow::Need::Disk) {
        if (const auto read = lane.read(session_->client().reader(), tail); !read) {
            close(Reason::Unspecified, read.error().text);
            return Inflow::Need::Nothing;
        }
    }
    const std::uint64_t overflow = deliverer_.overflow();
    output_.releaseIfRead();
    output_.lacksBuffer = false;
    const bool takesMore = delivers && deliverer_.deliver();
    if (deliverer_.overflow() > overflow)
        reportOverflow(deliverer_.overflow() - overflow);
    const bool wasFull = !output_.isWritable();
    deliverer_.save(steps_, false);
    takeJobs(takesMore ? deliverer_.outbox().room() : 0);
    isBlocked_ = false;
    write();
    output_.releaseIfRead();
    isPausing_ = isPausing_ || output_.lacksBuffer;
    isBlocked_ = output_.writer != nullptr && !output_.isWritable();
    if (wasFull && output_.isWritable())
        broker_.serveSoon(*this);
    if (state_ == State::Connected && isEarly)
        return Inflow::Need::Tail;
    return takesMore && !deliverer_.isSubscribing() && !isPausing_ ? deliverer_.lanes().next(tail).need(tail)
                                                                   : Inflow::Need::Nothing;
}

} // namespace dsmsg::mqtt
