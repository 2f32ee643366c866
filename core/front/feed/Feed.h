// SPDX-License-Identifier: GPL-3.0-or-later
//
// What subscribers read from: applied messages in order of seq or of delivery, from any position on. Knows no
// socket: /events, /ws and the long poll of /messages are sinks of one kind.
//
// Nothing is ever queued for a subscriber. It is a position, a filter and a sink that says whether it takes
// one more message. Who keeps up shares a ring of recent messages, each read and rendered once; who does not
// reads pages from disk, a bounded step at a time, round robin. So a subscriber that stands still costs a few
// hundred bytes, however far behind it is, and delays nobody. Everything happens in the HTTP thread, in turns
// of bounded time.
//
// A node that is cut off or far behind looks like a quiet cluster to its subscribers. So the feed makes a
// fresh read each second, and ends the subscriptions when these reads keep failing.
#pragma once

#include <QObject>
#include <QTimer>
#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/front/AuditPassingReader.h"
#include "core/front/Limits.h"
#include "core/front/ReadRounds.h"
#include "core/front/feed/FeedNotices.h"
#include "core/front/feed/FeedRing.h"
#include "core/messaging/Access.h"
#include "core/messaging/Store.h"
#include "core/node/Gateway.h"

namespace dsmsg::front {

/// What a subscriber asks for. Positions are seqs or delivery seqs, by the order. The filters are those of
/// messaging::passes().
struct FeedWish
{
    FeedOrder order = FeedOrder::Seq;
    std::optional<std::uint64_t> after{};             ///< exclusive; none: only new messages
    std::optional<std::string> sender{};              ///< exact match
    std::optional<std::string> recipient{};           ///< exact match
    std::optional<UnixTime> from{};                   ///< corrected time, inclusive
    std::optional<UnixTime> to{};                     ///< same, exclusive
    std::optional<ClusterId> cluster{};               ///< the cluster that issued `after`; none: unknown
    bool hearsOfEnd = false;                          ///< the subscriber understands FeedSink::beyondEnd()
    std::shared_ptr<const messaging::Token> principal{}; ///< see messaging::PageQuery
    std::vector<messaging::TopicFilter> filters{};    ///< same
    bool isLocal = false;      ///< the subscription goes on while this node is cut off or far behind
    std::uint64_t account = 0; ///< Account::number of the subscriber; 0: it has no token
};

/// Where a subscriber's messages go. May unsubscribe itself or others within any call.
class FeedSink
{
public:
    virtual ~FeedSink() = default;
    /// Whether it takes one more message now. Who answered false is not asked again before Feed::resume().
    virtual bool ready() const = 0;
    /// Whether the sink would discard every message now. Then the feed reads none for it, and skips to the
    /// end.
    virtual bool isIdle() const { return false; }
    /// The bytes that its client has not read. None: the sink keeps no copy of a message.
    virtual std::optional<std::size_t> unsent() const { return std::nullopt; }
    /// The next message that matches. `item` is valid during the call.
    virtual void deliver(const FeedItem& item) = 0;
    /// Messages between the last one and the next were removed. Called only when the sink is ready().
    virtual void removed(const Gap&) {}
    /// No message comes before the cluster has reached the subscriber's position. Called once, only when
    /// ready, and only with `hearsOfEnd`: programs of earlier versions would take the notice for a message.
    virtual void beyondEnd(const BeyondEnd&) {}
    /// Called after one or several of the calls above: the sink writes what it has gathered.
    virtual void flush() = 0;
    /// The messages could not be read, or this node was removed or is cut off (Error::Kind::Busy). The
    /// subscription is over when this is called.
    virtual void broken(const Error& error) = 0;
};

class Feed final : public QObject
{
    Q_OBJECT

public:
    using Id = std::uint64_t; ///< never reused

    /// The arguments outlive the feed, which is the one receiver of the gateway's progress.
    Feed(AuditPassingReader& reader, node::Gateway& gateway, ReadRounds& rounds, const Limits& limits);
    ~Feed() override;

    /// None: limits.subscribersMax is reached. The sink stays valid until unsubscribe() or broken(); it is
    /// not called within this call.
    std::optional<Id> subscribe(FeedWish wish, FeedSink& sink);
    /// Nothing is called after it. An unknown id is ignored.
    void unsubscribe(Id id);
    /// The sink is ready again; it is served later, never within this call.
    void resume(Id id);

    /// Why this node refuses the subscription; empty: it accepts it.
    std::string refusal(const FeedWish& wish) const
    {
        return node::readRefusal(gateway_.membership().kind, wish.cluster);
    }
    /// The cluster that issued the positions of the messages.
    ClusterId cluster() const { return gateway_.membership().cluster; }
    /// The position at which a subscription to new messages begins. Known while there is a subscriber.
    std::uint64_t end(FeedOrder order) const { return line(order).end; }
    /// Where a subscriber stands: everything that matches up to here was delivered. 0 for an unknown id.
    std::uint64_t position(Id id) const;
    /// Set if the requested position came from another cluster, and was mapped to one of this cluster.
    std::optional<Renumbered> renumbered(Id id) const;
    /// Gives the subscribers the rights that their tokens have gained.
    void widen(const messaging::Access& access);
    std::size_t subscriberCount() const { return subscribers_.size(); }
    std::uint64_t refused() const { return refused_; } ///< since start, at the bound
    /// Messages and bytes held in memory, of both orders.
    std::size_t heldMessages() const;
    std::size_t heldBytes() const;

private:
    struct Subscriber
    {
        Id id = 0;
        FeedWish wish;
        FeedSink* sink = nullptr;
        std::uint64_t position = 0;
        std::optional<Renumbered> renumbered;
        bool ahead = false;   ///< began beyond this node's last position; the leader must confirm the end
        bool blocked = false; ///< its sink was not ready
        bool queued = false;  ///< in current_ or behind_
        bool lacksBuffer = false; ///< in lackingBuffer_
        bool ended = false;
    };
    using SubscriberPtr = std::shared_ptr<Subscriber>;
    using Time = std::chrono::steady_clock::time_point;
    /// The large messages that subscribers have not read.
    struct LargeCopies
    {
        std::size_t bytes = 0;
        std::vector<std::uint64_t> accounts;

        bool admitOneFor(const Subscriber& subscriber) const;
    };
    /// One order.
    struct Line
    {
        FeedRing ring;
        std::uint64_t end = 0;
    };

    Line& line(FeedOrder order) { return lines_[static_cast<std::size_t>(order)]; }
    const Line& line(FeedOrder order) const { return lines_[static_cast<std::size_t>(order)]; }
    void listen();
    void progress(const node::Progress& now);
    void pumpLater();
    void pump();
    bool extend(FeedOrder order);
    void stopIdleRings();
    void wake(FeedOrder order);
    void enqueue(const SubscriberPtr& subscriber);
    bool stepOne(std::deque<SubscriberPtr>& runnable);
    void step(const SubscriberPtr& subscriber);
    bool serveFromRing(Subscriber& subscriber);
    bool serveFromDisk(const SubscriberPtr& subscriber);
    bool offer(Subscriber& subscriber, const FeedItem& item);
    LargeCopies largeCopies() const;
    void resumeOneLackingBuffer();
    bool passRemoved(Subscriber& subscriber, std::uint64_t through);
    void confirmEnd();
    void endConfirmed(bool confirmed, Id through);
    void leaveIfRemoved();
    void leaveIfCutOff();
    void probed(const Result<void>& fresh);
    void breakOff(const SubscriberPtr& subscriber, const Error& error);

    AuditPassingReader& reader_;
    node::Gateway& gateway_;
    ReadRounds& rounds_;
    const Limits& limits_;
    std::array<Line, 2> lines_;
    std::unordered_map<Id, SubscriberPtr> subscribers_;
    std::deque<SubscriberPtr> current_; ///< to be served, each once; they read from the ring
    std::deque<SubscriberPtr> behind_;  ///< same; they read from disk
    std::deque<SubscriberPtr>
        lackingBuffer_;  ///< their next message is large, and others have too much unread
    QTimer bufferCheck_; ///< runs while there are some
    Id lastId_ = 0;
    std::uint64_t refused_ = 0;
    bool pumpPosted_ = false;
    bool listening_ = false;  ///< only while there is a subscriber
    bool confirming_ = false; ///< a request for the leader's last position is in flight
    bool probing_ = false;    ///< the fresh read of leaveIfCutOff() is in flight
    /// When the first probe began that has not succeeded. None after each one that has.
    std::optional<Time> unconfirmedSince_;
    QTimer watch_; ///< checks whether this node is still a member, and up to date
};

} // namespace dsmsg::front
