// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages that the subscriptions of one client bring, in the order of their seqs. While the client keeps
// up, the broker offers them as they come. Otherwise they are read from the disk, so a slow client costs no
// more memory than a fast one, and misses nothing that is kept.
#pragma once

#include <deque>
#include <list>
#include <map>

#include "core/messaging/Store.h"
#include "core/messaging/topics/FilterTree.h"
#include "core/mqtt/BacklogBound.h"
#include "core/mqtt/Item.h"
#include "core/mqtt/LargeItems.h"
#include "core/replica/sessions/SessionRequests.h"

namespace dsmsg::mqtt {

class Inflow
{
public:
    struct Interest
    {
        messaging::Subscription subscription;
        messaging::TopicFilter filter;
    };
    using Interests = std::map<std::string, Interest, std::less<>>;

    struct Terms
    {
        std::string client;
        Seq connectedAt;              ///< messages of QoS 0 up to here are not owed to a client that was away
        std::uint64_t backlogMax = 0; ///< the most stored messages that may wait; 0: no bound
        std::span<const messaging::TopicFilter> urgent{};
        LargeItems* largeItems = nullptr; ///< null: it shares no item with others
    };
    enum class Lane : std::uint8_t
    {
        Usual,
        Urgent ///< the topics that Terms::urgent matches
    };

    /// Starts the inflow, at `cursor` if a session is resumed.
    void begin(const Terms& terms, Lane lane, std::optional<Seq> cursor);
    /// Whether the topic belongs to its lane. It reads no other, and must be offered no other.
    bool carries(std::string_view topic) const;
    bool overlapsUrgent(const messaging::TopicFilter& filter) const;

    const Interests& interests() const { return interests_; }
    /// Adds or changes a subscription. An existing subscription keeps its start seq (`after`).
    void subscribe(messaging::Subscription subscription, const messaging::TopicFilter& filter);
    void unsubscribe(std::string_view name);
    /// Starts the subscription after `after`, unless it has started earlier. `withRetained`: it first gets
    /// the retained messages up to there.
    void confirm(std::string_view name, Seq after, bool withRetained);
    /// Once all retained messages are sent, clears `owesRetained` and returns the subscriptions that had it.
    std::vector<messaging::Subscription> takeRepaid();

    bool owesRetained() const { return !owed_.empty(); }
    bool isIdle() const { return !isBehind_ && pending_.empty() && owed_.empty() && unstored_.empty(); }

    /// Takes a new message that one of the client's filters matches.
    void offer(const ItemPtr& item);
    /// As offer(), for an unstored message. False: it is dropped, because `bytesMax` of them wait already.
    bool offerUnstored(const ItemPtr& item, std::size_t bytesMax);

    // Below, `tail` is the last message that the broker has offered to any client.
    /// What has to happen before there is a next message.
    enum class Need : std::uint8_t
    {
        Nothing,
        Disk,   ///< read()
        LookUp, ///< lookUpLosses() and lossesFound(), or else lookUp() and found()
        Tail    ///< the tail must advance
    };
    Need need(Seq tail) const;
    Result<void> read(messaging::MessageReader& reader, Seq tail);
    /// None: the next read need not wait for a search for lost messages.
    std::optional<replica::FindLosses> lookUpLosses();
    void lossesFound() { lossCheck_ = LossCheck::Done; }
    replica::FindRetained lookUp();
    /// Takes the page of retained messages that lookUp() has asked for. None: the request has failed.
    void found(std::optional<messaging::RetainedPage> page);

    /// The next message, with the options of the matching subscriptions; its `item` is null if none of them
    /// takes it. None: no message is available now. `id`: only the subscriptions of that id count.
    std::optional<Outgoing> peek(std::optional<std::uint32_t> id = {}) const;
    /// False: the next message is a retained or an unstored one, which the cursor does not pass.
    bool isStoredNext() const { return !isUnstoredNext() && !isRepaying(); }
    void pop();
    /// Says that the client takes no more now. Until the next pop(), trim() enforces the bound, so a burst
    /// that the client can take at once loses nothing.
    void stall() { isStalled_ = true; }
    /// Drops the messages beyond the bound, as far as they are read, and returns their number.
    std::uint64_t trim();
    /// The seq up to which all matching messages have been popped.
    Seq cursor(Seq tail) const;
    /// Whether a filter other than # matches the topic.
    bool hasNarrowFilterFor(std::string_view topic) const;
    /// The ids of the subscriptions that match, and have at least that QoS.
    std::vector<std::uint32_t> idsFor(std::string_view topic, std::uint8_t qos) const;

private:
    /// The retained messages that are still to be sent for a subscription.
    struct Owed
    {
        Interest interest;
        Seq after;                           ///< it has the retained messages after this one ...
        Seq through;                         ///< ... up to this one
        bool isEarly = false;                ///< no earlier message of their topics waits
        std::optional<std::string> from{""}; ///< where the next page begins; none: no page is left
        std::vector<Seq> seqs{};             ///< the messages that are not read yet, the next one last
        std::vector<ItemPtr> items{};        ///< the messages that are read, the next one last
        bool isAsking = false;
    };

    struct Page
    {
        std::vector<ItemPtr> items;
        Seq through; ///< it has every match up to here
        bool more = false;
    };

    /// The search precedes a read. After it, a message that was read in time might count as lost.
    enum class LossCheck : std::uint8_t
    {
        None,
        Due,
        Asking,
        Done
    };

    bool isFull() const;
    /// Whether retained messages come next. Earlier messages go before them, or an old value would be the
    /// last.
    bool isRepaying() const;
    bool isUnstoredNext() const;
    ItemPtr itemOf(const messaging::StoredMessage& stored) const;
    void push(ItemPtr item);
    bool isDue(const Owed& owed) const { return owed.isEarly || cursor(owed.through) >= owed.through; }
    Seq backlogStart(const Interest& interest, Seq through) const;
    void dropDone();
    void popPending();
    /// The delivery of a stored message, or of an unstored one, by the subscriptions that take it.
    Outgoing matched(const ItemPtr& item, bool isUnstored, std::optional<std::uint32_t> id = {}) const;
    Result<Page> pageAfter(Seq after, messaging::MessageReader& reader, Seq tail) const;
    Result<void> count(messaging::MessageReader& reader, Seq tail);
    Result<void> readRetained(messaging::MessageReader& reader, Owed& owed);

    std::string client_;
    Seq connectedAt_;
    std::span<const messaging::TopicFilter> urgent_;
    LargeItems* largeItems_ = nullptr;
    Lane lane_ = Lane::Usual;
    Interests interests_;
    messaging::FilterTree<const Interest*> tree_;
    std::list<Owed> owed_;
    std::set<std::string> owing_; ///< the subscriptions that have `owesRetained`
    std::deque<ItemPtr> pending_;
    std::size_t pendingBytes_ = 0;
    std::list<ItemPtr> unstored_;
    std::size_t unstoredBytes_ = 0;
    LossCheck lossCheck_ = LossCheck::None;
    std::uint64_t removedAtCheck_ = 0;    ///< how many messages the cluster had removed at the last search
    Seq position_;                        ///< every match up to here was added to `pending_`
    bool isBehind_ = false;               ///< false: every match up to the tail was added, too
    std::unique_ptr<BacklogBound> bound_; ///< null: there is none
    bool isCounting_ = false;             ///< `bound_` lacks messages that came while the client was away
    bool isStalled_ = false;
};

} // namespace dsmsg::mqtt
