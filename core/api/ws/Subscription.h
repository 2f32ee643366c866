// SPDX-License-Identifier: GPL-3.0-or-later
//
// One `sub` of a WebSocket: takes from the feed as many messages as the client gave credit for, and none
// while the client has not taken those before. So it holds no more than the messages of one turn.
#pragma once

#include <cstdint>
#include <string>

#include "core/api/ws/ServerFrames.h"
#include "core/front/Client.h"
#include "core/front/feed/Feed.h"

namespace dsmsg::api {

class Subscription final : private front::FeedSink
{
public:
    /// The connection, as a subscription needs it.
    class Wire
    {
    public:
        virtual ~Wire() = default;
        /// The client takes more bytes now, beside `gathered` that are about to be sent.
        virtual bool takesMore(std::size_t gathered) const = 0;
        /// The bytes that the client has not read.
        virtual std::size_t unsent() const = 0;
        virtual void send(const std::string& frame) = 0;
        /// The feed ended it. It is to be destroyed, within the call.
        virtual void ended(std::uint64_t sub, const front::Failure& why) = 0;
    };

    /// Both outlive it.
    Subscription(std::uint64_t sub, Wire& wire, const ServerFrames& frames);

    Subscription(const Subscription&) = delete;
    Subscription& operator=(const Subscription&) = delete;

    std::optional<front::Failure> start(const front::Client& client, front::FeedWish wish,
                                        std::uint64_t credit);
    /// The position at which the subscription begins, as clients write it, and its cluster.
    SubscribedFrame begun() const;
    /// Never more than `creditMax` in all.
    void give(std::uint64_t credit, std::uint64_t creditMax);
    /// The client takes bytes again.
    void resume();

private:
    bool ready() const override;
    std::optional<std::size_t> unsent() const override { return wire_.unsent(); }
    void deliver(const front::FeedItem& item) override;
    void removed(const front::Gap& gap) override;
    void beyondEnd(const front::BeyondEnd& beyond) override;
    void flush() override;
    void broken(const Error& error) override;

    const std::uint64_t sub_;
    Wire& wire_;
    const ServerFrames& frames_;
    std::shared_ptr<front::Subscription> place_;
    front::FeedOrder order_ = front::FeedOrder::Seq;
    std::uint64_t credit_ = 0;
    std::uint64_t last_ = 0; ///< position of the last message in gathered_
    std::string gathered_;   ///< messages of this turn
    FrameNotices notices_;   ///< to go with the next frame
};

} // namespace dsmsg::api
