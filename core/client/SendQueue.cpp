// SPDX-License-Identifier: MIT
#include "core/client/SendQueue.h"

#include <algorithm>
#include <iterator>

namespace dsmsg::client {

namespace {

constexpr std::size_t groupSendsMax = 1000;
constexpr qsizetype groupBytesMax = 1 << 20; // nodes take 8 MiB

} // namespace

bool SendQueue::offer(std::shared_ptr<Sending> sending)
{
    const qint64 bytes = sending->request.body.size();
    const bool isFull = waiting() + inFlight_ - window_.inFlightMax >= window_.waitingMax ||
                        waitingBytes_ + bytes > window_.waitingBytesMax;
    if (isFull && underWay() >= window_.inFlightMax)
        return false;
    waitingBytes_ += bytes;
    waiting_.push_back(std::move(sending));
    return true;
}

SendQueue::Group SendQueue::next()
{
    if (inFlight_ >= window_.inFlightMax)
        return {};
    const auto first = std::ranges::find_if(waiting_, [this](const auto& one) {
        return one->isGraph || !one->lane || !busyLanes_.contains(*one->lane);
    });
    // Any earlier send may be a predecessor in a graph. Later ones wait too, or they could starve the graph.
    if (first == waiting_.end() || ((*first)->isGraph && inFlight_ > 0))
        return {};
    Group group{std::move(*first)};
    if (const std::optional<Ack> lane = group.front()->lane) {
        busyLanes_.insert(*lane);
        gather(group, std::size_t(first - waiting_.begin()) + 1);
    }
    std::erase(waiting_, nullptr);
    for (const auto& one : group)
        waitingBytes_ -= one->request.body.size();
    ++inFlight_;
    travelling_ += std::ssize(group);
    return group;
}

/// Adds the other waiting sends of the same lane to `group`.
void SendQueue::gather(Group& group, std::size_t from)
{
    qsizetype bytes = group.front()->shared.size();
    if (bytes == 0)
        return;
    for (std::size_t at = from; at < waiting_.size() && group.size() < groupSendsMax; ++at) {
        std::shared_ptr<Sending>& one = waiting_[at];
        const bool isOfLane = one->lane == group.front()->lane;
        if (!isOfLane && window_.inFlightMax > 1)
            continue;
        bytes += one->shared.size();
        if (!isOfLane || one->shared.isEmpty() || bytes > groupBytesMax)
            return;
        group.push_back(std::move(one));
    }
}

void SendQueue::finished(const Group& group, const Group& again)
{
    --inFlight_;
    travelling_ -= std::ssize(group);
    if (const std::optional<Ack> lane = group.front()->lane)
        busyLanes_.erase(*lane);
    for (const auto& one : again)
        waitingBytes_ += one->request.body.size();
    std::copy(again.rbegin(), again.rend(), std::front_inserter(waiting_));
}

SendQueue::Group SendQueue::takeWaiting()
{
    Group all(waiting_.begin(), waiting_.end());
    waiting_.clear();
    waitingBytes_ = 0;
    return all;
}

} // namespace dsmsg::client
