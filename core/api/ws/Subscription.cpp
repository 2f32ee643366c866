// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/ws/Subscription.h"

#include <algorithm>

#include "core/api/FeedPosition.h"

namespace dsmsg::api {

Subscription::Subscription(std::uint64_t sub, Wire& wire, const ServerFrames& frames)
    : sub_(sub)
    , wire_(wire)
    , frames_(frames)
{
}

std::optional<front::Failure> Subscription::start(const front::Client& client, front::FeedWish wish,
                                                  std::uint64_t credit)
{
    order_ = wish.order;
    credit_ = credit;
    auto subscribed = client.subscribe(std::move(wish), *this);
    if (auto* failure = std::get_if<front::Failure>(&subscribed))
        return std::move(*failure);
    place_ = std::get<0>(std::move(subscribed));
    return std::nullopt;
}

SubscribedFrame Subscription::begun() const
{
    return {sub_, feedPositionText(order_, place_->position()), node::clusterIdText(place_->cluster()),
            place_->renumbered()};
}

void Subscription::give(std::uint64_t credit, std::uint64_t creditMax)
{
    credit_ += std::min(credit, creditMax - credit_);
    place_->resume();
}

void Subscription::resume()
{
    place_->resume();
}

bool Subscription::ready() const
{
    return credit_ != 0 && wire_.takesMore(gathered_.size());
}

void Subscription::deliver(const front::FeedItem& item)
{
    --credit_;
    last_ = item.position();
    frames_.addMessage(gathered_, item);
}

/// The notice is sent with the next messages, because a frame has the id of its last message.
void Subscription::removed(const front::Gap& gap)
{
    if (notices_.gap)
        notices_.gap->append(gap);
    else
        notices_.gap = gap;
}

/// The notice is sent in a frame without messages, because no message may ever come.
void Subscription::beyondEnd(const front::BeyondEnd& beyond)
{
    notices_.beyond = beyond;
    last_ = beyond.position;
}

void Subscription::flush()
{
    if (gathered_.empty() && !notices_.beyond)
        return;
    const std::string messages = std::exchange(gathered_, {});
    const FrameNotices notices = std::exchange(notices_, {});
    wire_.send(frames_.messages(sub_, feedPositionText(order_, last_), messages, notices));
}

void Subscription::broken(const Error& error)
{
    wire_.ended(sub_, front::failureOf(error));
}

} // namespace dsmsg::api
