// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/QueueFill.h"

namespace dsmsg::replica {

namespace {

constexpr std::uint32_t countedAtOnce = 1000;
constexpr std::size_t countedBytesAtOnce = 1u << 20;
constexpr std::size_t pagesPerCall = 32;
constexpr std::size_t freshPerPage = 32;
constexpr std::size_t pagesPerRecipient = 4096; ///< older messages fall under the workers' wider bounds

} // namespace

void QueueFill::applied(const messaging::AppliedEntry& entry)
{
    for (const messaging::DelayedMessage& message : entry.delayed) {
        if (loaded_ && met_.size() < messaging::queuesMax && met_.insert(message.recipient).second)
            beginCount(message.recipient);
        add(message);
    }
    fresh_ += entry.delayed.size();
    for (const messaging::JobChange& change : entry.jobs) {
        if (!change.anew || !change.through) // no purge
            continue;
        uncounted_.erase(change.queue);
        if (const auto queue = delayed_.find(change.queue); queue != delayed_.end())
            drop(queue, UnixTime::max());
    }
}

/// The queue state already has the delayed messages that a take has passed over.
void QueueFill::beginCount(const std::string& recipient)
{
    const messaging::Queue* queue = queues_.find(recipient);
    const Seq through = queue != nullptr ? queue->through : Seq();
    if (through < loaded_ && recipient != messaging::everybody)
        uncounted_.emplace(recipient, Uncounted{through, loaded_.next(), pagesPerRecipient});
    if (queue == nullptr)
        return;
    for (const auto& [seq, job] : queue->jobs) {
        if (seq <= loaded_ && job.state == messaging::JobState::Waiting)
            add({recipient, job.at});
    }
}

Result<void> QueueFill::countEarlier(messaging::MessageReader& reader, UnixTime now)
{
    std::size_t pages = pagesPerCall + std::exchange(fresh_, 0) / freshPerPage;
    for (; pages > 0 && !uncounted_.empty(); --pages) {
        auto& [recipient, uncounted] = *uncounted_.begin();
        const auto page = reader.page({.after = {},
                                       .limit = countedAtOnce,
                                       .sender = {},
                                       .recipient = recipient,
                                       .bytesMax = countedBytesAtOnce,
                                       .before = uncounted.before});
        if (!page)
            return page.error();
        for (const messaging::StoredMessage& stored : page->messages) {
            if (stored.seq > uncounted.after && stored.message.at > now)
                add({recipient, *stored.message.at});
        }
        uncounted.before = page->scannedThrough;
        if (!page->more || uncounted.before <= uncounted.after.next() || --uncounted.pagesLeft == 0)
            uncounted_.erase(uncounted_.begin());
    }
    return {};
}

void QueueFill::add(const messaging::DelayedMessage& message)
{
    if (message.recipient == messaging::everybody ||
        (delayed_.size() >= messaging::queuesMax && !delayed_.contains(message.recipient)))
        return;
    Delayed& delayed = delayed_[message.recipient];
    const UnixTime second = std::chrono::ceil<std::chrono::seconds>(message.due);
    if (delayed.bySecond.empty() || second < delayed.bySecond.begin()->first) {
        if (!delayed.bySecond.empty())
            firsts_.erase({delayed.bySecond.begin()->first, message.recipient});
        firsts_.emplace(second, message.recipient);
    }
    ++delayed.bySecond[second];
    ++delayed.messages;
    ++total_;
}

void QueueFill::drop(Counts::iterator queue, UnixTime now)
{
    auto& [name, delayed] = *queue;
    firsts_.erase({delayed.bySecond.begin()->first, name});
    while (!delayed.bySecond.empty() && delayed.bySecond.begin()->first <= now) {
        const std::size_t due = delayed.bySecond.extract(delayed.bySecond.begin()).mapped();
        delayed.messages -= due;
        total_ -= due;
    }
    if (delayed.bySecond.empty())
        delayed_.erase(queue);
    else
        firsts_.emplace(delayed.bySecond.begin()->first, name);
}

void QueueFill::advance(UnixTime now)
{
    while (!firsts_.empty() && firsts_.begin()->first <= now)
        drop(delayed_.find(firsts_.begin()->second), now);
}

FullQueues QueueFill::full() const
{
    // The queue state and the count overlap by the delayed messages that a take has passed over.
    const auto waitingOf = [](const messaging::QueueLoad& load, std::size_t delayed) {
        return std::max(load.records - load.dead, delayed);
    };
    const std::size_t together = waitingOf(queues_.totalLoad(), total_) + queues_.totalLoad().dead;
    FullQueues full;
    if (accepted_.room(together, together) > 0)
        return full;
    const auto forEach = [&](const auto& visit) {
        for (const auto& [name, delayed] : delayed_) {
            const messaging::Queue* queue = queues_.find(name);
            const messaging::QueueLoad load = queue != nullptr ? queue->load : messaging::QueueLoad();
            visit(name, FullQueue{waitingOf(load, delayed.messages), load.dead, false,
                                  delayed.bySecond.begin()->first});
        }
        for (const auto& [name, queue] : queues_.all()) {
            if (!delayed_.contains(name))
                visit(name, FullQueue{waitingOf(queue.load, 0), queue.load.dead});
        }
    };
    // What workers add to a queue beyond its share does not reduce the room for senders to other queues.
    const std::size_t share = accepted_.room(0, 0);
    std::size_t total = 0;
    std::size_t dead = 0;
    forEach([&](const std::string&, const FullQueue& one) {
        total += std::min(one.waiting + one.dead, share);
        dead += std::min(one.dead, share);
    });
    forEach([&](const std::string& name, FullQueue one) {
        one.ofDead = accepted_.room(one.dead, dead) == 0;
        if (accepted_.room(one.waiting + one.dead, total) == 0)
            full.emplace(name, one);
    });
    return full;
}

} // namespace dsmsg::replica
