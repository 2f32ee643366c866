// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Outbox.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::size_t windowMax = 64;
constexpr std::size_t unsentBytesMax = std::size_t{256} * 1024;

} // namespace

void Outbox::begin(bool lasts, std::size_t receiveMax, const std::vector<messaging::OpenDelivery>& resumed)
{
    lasts_ = lasts;
    window_ = std::min(receiveMax, windowMax);
    for (const messaging::OpenDelivery& open : resumed) {
        open_.push_back({open, {nullptr, open.qos, open.retain}, 0, true, true});
        lastPacketId_ = open.packetId;
    }
}

bool Outbox::hasRoom() const
{
    std::size_t bytes = 0;
    for (auto last = open_.rbegin(); last != open_.rend() && last->outgoing.item; ++last)
        bytes += last->outgoing.item->bytes();
    return room() > 0 && bytes < unsentBytesMax;
}

bool Outbox::hasUnsent() const
{
    return !open_.empty() && open_.back().isDue && !open_.back().open.released;
}

std::size_t Outbox::copiesAfter(const Delivery& delivery) const
{
    return static_cast<std::size_t>(
        std::count_if(&delivery + 1, open_.data() + open_.size(),
                      [&](const Delivery& later) { return later.open.seq == delivery.open.seq; }));
}

std::uint16_t Outbox::freePacketId()
{
    const auto isTaken = [this](const Delivery& delivery) { return delivery.open.packetId == lastPacketId_; };
    do
        ++lastPacketId_;
    while (lastPacketId_ == 0 || std::ranges::any_of(open_, isTaken));
    return lastPacketId_;
}

/// Notes that a delivery must be saved in the session. Jobs are not saved, because their queue tracks them.
void Outbox::changed(Delivery& delivery)
{
    if (!lasts_ || delivery.outgoing.job)
        return;
    ++version_;
    if (delivery.open.qos == 2 && delivery.isDue)
        needed_ = delivery.needs = version_;
}

void Outbox::add(Outgoing outgoing)
{
    const messaging::OpenDelivery open{outgoing.item->seq, freePacketId(), outgoing.qos, outgoing.retain};
    changed(open_.emplace_back(Delivery{open, std::move(outgoing)}));
}

void Outbox::sendDue(const std::function<Sent(Delivery&)>& publish,
                     const std::function<void(std::uint16_t)>& release)
{
    auto counted = static_cast<std::size_t>(std::ranges::count_if(open_, &Delivery::counts));
    bool isHeldUp = false;
    for (auto next = open_.begin(); next != open_.end();) {
        Delivery& delivery = *next++;
        if (!delivery.isDue)
            continue;
        if (delivery.open.released) {
            delivery.isDue = delivery.needs > saved_;
            if (!delivery.isDue)
                release(delivery.open.packetId);
            continue;
        }
        const Sent sent =
            isHeldUp || delivery.needs > saved_ || counted >= window_ ? Sent::Later : publish(delivery);
        isHeldUp = sent == Sent::Later;
        if (sent == Sent::Yes) {
            delivery.outgoing.item.reset();
            delivery.isDue = false;
            delivery.counts = true;
            ++counted;
        } else if (sent == Sent::Never && delivery.again && delivery.open.qos == 2) {
            delivery.open.released = true; // the client may hold its packet id
            changed(delivery);
        } else if (sent == Sent::Never) {
            delivery.isDue = false;
            changed(delivery);
            next = open_.erase(std::prev(next));
        }
    }
}

bool Outbox::acknowledged(const Ack& ack, std::optional<Job>& done)
{
    const auto found = std::ranges::find_if(
        open_, [&](const Delivery& delivery) { return delivery.open.packetId == ack.packetId; });
    if (found == open_.end() || (found->open.qos == 1) != (ack.type == Type::PubAck) ||
        (ack.type == Type::PubComp ? !found->open.released
                                   : found->isDue && !found->again && !found->open.released))
        return false;
    if (ack.type == Type::PubRec && !ack.refuses) {
        found->outgoing.item.reset();
        found->isDue = true;
        if (!std::exchange(found->open.released, true))
            changed(*found);
        return true;
    }
    found->isDue = false;
    changed(*found);
    done = std::move(found->outgoing.job);
    open_.erase(found);
    return true;
}

std::vector<Job> Outbox::jobs() const
{
    std::vector<Job> jobs;
    for (const Delivery& delivery : open_) {
        if (delivery.outgoing.job)
            jobs.push_back(*delivery.outgoing.job);
    }
    return jobs;
}

messaging::steps::Progress Outbox::save(Seq cursor)
{
    saving_ = version_;
    savedCursor_ = cursor;
    return progress(cursor);
}

messaging::steps::Progress Outbox::progress(Seq cursor) const
{
    messaging::steps::Progress progress{cursor};
    for (const Delivery& delivery : open_) {
        if (!delivery.outgoing.job)
            progress.open.push_back(delivery.open);
    }
    return progress;
}

} // namespace dsmsg::mqtt
