// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/feed/Feed.h"

#include <QPointer>
#include <algorithm>

namespace dsmsg::front {

namespace {

constexpr std::uint32_t messagesPerStep = 256;       // of one subscriber, before the next has its turn
constexpr std::size_t bytesPerStep = 256 * 1024;     // same, read from disk
constexpr std::uint32_t messagesPerExtension = 1000; // of the ring, before its readers have a turn
constexpr std::size_t bytesPerExtension = 1u << 20;
constexpr Milliseconds watchInterval{1000};
constexpr Milliseconds bufferCheckInterval{20};
constexpr Milliseconds confirmInterval{1000}; // between two requests to the leader

/// A page of either order.
struct Stretch
{
    std::vector<messaging::StoredMessage> messages;
    std::uint64_t through = 0; ///< every match up to here is in `messages`
};

template <class Query>
Query queryFor(const FeedWish& wish, std::uint32_t limit, std::size_t bytesMax)
{
    Query query;
    query.limit = limit;
    query.bytesMax = bytesMax;
    query.sender = wish.sender;
    query.recipient = wish.recipient;
    query.from = wish.from;
    query.to = wish.to;
    query.principal = wish.principal;
    query.filters = wish.filters;
    return query;
}

Result<Stretch> read(messaging::MessageReader& reader, const FeedWish& wish, std::uint64_t after,
                     std::uint32_t limit, std::size_t bytesMax)
{
    const auto take = [](auto page) -> Result<Stretch> {
        if (!page)
            return page.error();
        return Stretch{std::move(page->messages), page->scannedThrough.value};
    };
    if (wish.order == FeedOrder::Seq) {
        auto query = queryFor<messaging::PageQuery>(wish, limit, bytesMax);
        query.after = Seq(after);
        return take(reader.page(query));
    }
    auto query = queryFor<messaging::DeliveryQuery>(wish, limit, bytesMax);
    query.after = DeliverySeq(after);
    return take(reader.deliveries(query));
}

std::uint64_t lastPosition(const messaging::AppliedState& state, FeedOrder order)
{
    return order == FeedOrder::Seq ? state.lastSeq.value : state.delivery.last.value;
}

} // namespace

Feed::Feed(AuditPassingReader& reader, node::Gateway& gateway, ReadRounds& rounds, const Limits& limits)
    : reader_(reader)
    , gateway_(gateway)
    , rounds_(rounds)
    , limits_(limits)
{
    watch_.setInterval(watchInterval);
    connect(&watch_, &QTimer::timeout, this, &Feed::leaveIfRemoved);
    connect(&watch_, &QTimer::timeout, this, &Feed::leaveIfCutOff);
    bufferCheck_.setInterval(bufferCheckInterval);
    connect(&bufferCheck_, &QTimer::timeout, this, &Feed::resumeOneLackingBuffer);
}

Feed::~Feed()
{
    if (listening_)
        gateway_.setProgressReceiver({});
}

std::optional<Feed::Id> Feed::subscribe(FeedWish wish, FeedSink& sink)
{
    if (subscribers_.size() >= limits_.subscribersMax) {
        ++refused_;
        return std::nullopt;
    }
    if (!listening_)
        listen();
    auto subscriber = std::make_shared<Subscriber>();
    subscriber->renumbered = renumber(wish.cluster, gateway_.membership().cluster, wish.order, wish.after);
    subscriber->position = wish.after.value_or(line(wish.order).end);
    subscriber->ahead = wish.hearsOfEnd && subscriber->position > line(wish.order).end;
    // The news of the last messages may reach the feed after the end of the subscriber's fresh read.
    if (!wish.after && !wish.isLocal) {
        if (const auto state = reader_.applied())
            subscriber->position = std::max(subscriber->position, lastPosition(*state, wish.order));
    }
    subscriber->wish = std::move(wish);
    subscriber->sink = &sink;
    subscriber->id = ++lastId_;
    subscribers_.emplace(lastId_, subscriber);
    if (subscriber->ahead)
        QMetaObject::invokeMethod(this, &Feed::confirmEnd, Qt::QueuedConnection);
    enqueue(subscriber);
    pumpLater();
    return lastId_;
}

void Feed::widen(const messaging::Access& access)
{
    for (const auto& [id, subscriber] : subscribers_) {
        messaging::TokenPtr& token = subscriber->wish.principal;
        if (messaging::TokenPtr widened = token ? access.widened(token) : nullptr)
            token = std::move(widened);
    }
}

void Feed::unsubscribe(Id id)
{
    const auto found = subscribers_.find(id);
    if (found == subscribers_.end())
        return;
    found->second->ended = true;
    if (found->second->lacksBuffer)
        std::erase(lackingBuffer_, found->second);
    subscribers_.erase(found);
}

void Feed::resume(Id id)
{
    const auto found = subscribers_.find(id);
    if (found == subscribers_.end() || !found->second->blocked)
        return;
    found->second->blocked = false;
    enqueue(found->second);
    pumpLater();
}

std::uint64_t Feed::position(Id id) const
{
    const auto found = subscribers_.find(id);
    return found == subscribers_.end() ? 0 : found->second->position;
}

std::optional<Renumbered> Feed::renumbered(Id id) const
{
    const auto found = subscribers_.find(id);
    return found == subscribers_.end() ? std::nullopt : found->second->renumbered;
}

std::size_t Feed::heldMessages() const
{
    return lines_[0].ring.size() + lines_[1].ring.size();
}

std::size_t Feed::heldBytes() const
{
    return lines_[0].ring.bytes() + lines_[1].ring.bytes();
}

// --- news ---

void Feed::listen()
{
    listening_ = true;
    unconfirmedSince_.reset();
    watch_.start();
    // Where "from now on" begins, before the first call comes.
    if (const auto state = reader_.applied()) {
        line(FeedOrder::Seq).end = std::max(line(FeedOrder::Seq).end, state->lastSeq.value);
        line(FeedOrder::Delivery).end = std::max(line(FeedOrder::Delivery).end, state->delivery.last.value);
    }
    gateway_.setProgressReceiver([self = QPointer<Feed>(this)](const node::Progress& now) {
        if (self)
            self->progress(now);
    });
}

void Feed::progress(const node::Progress& now)
{
    if (subscribers_.empty()) {
        gateway_.setProgressReceiver({});
        listening_ = false;
        watch_.stop();
        stopIdleRings();
        return;
    }
    gateway_.stateRead();
    const std::array<std::uint64_t, 2> ends{now.applied.value, now.delivered.value};
    for (const FeedOrder order : {FeedOrder::Seq, FeedOrder::Delivery}) {
        const std::uint64_t end = ends[static_cast<std::size_t>(order)];
        if (end <= line(order).end)
            continue;
        line(order).end = end;
        wake(order);
    }
    pump();
}

/// Everybody who waits for something new of this order is to be served.
void Feed::wake(FeedOrder order)
{
    for (const auto& [id, subscriber] : subscribers_) {
        if (subscriber->wish.order == order && subscriber->position < line(order).end)
            enqueue(subscriber);
    }
}

void Feed::enqueue(const SubscriberPtr& subscriber)
{
    if (subscriber->blocked || subscriber->lacksBuffer || std::exchange(subscriber->queued, true))
        return;
    const FeedRing& ring = line(subscriber->wish.order).ring;
    (ring.covers(subscriber->position) ? current_ : behind_).push_back(subscriber);
}

/// Checks with the leader whether subscribers that are ahead of this node are beyond the cluster's end. This
/// node may merely lag behind the node that they came from.
void Feed::confirmEnd()
{
    const auto isAhead = [](const auto& entry) { return entry.second->ahead; };
    if (confirming_ || std::ranges::none_of(subscribers_, isAhead))
        return;
    confirming_ = true;
    rounds_.join([self = QPointer<Feed>(this), through = lastId_](const Result<void>& fresh) {
        if (self)
            self->endConfirmed(fresh.ok(), through);
    });
}

void Feed::endConfirmed(bool confirmed, Id through)
{
    confirming_ = false;
    const auto state = reader_.applied();
    const std::vector<std::pair<Id, SubscriberPtr>> all(subscribers_.begin(), subscribers_.end());
    for (const auto& [id, subscriber] : all) {
        if (!confirmed || !state || id > through || !subscriber->ahead || subscriber->ended ||
            !subscriber->sink->ready())
            continue;
        subscriber->ahead = false;
        const std::uint64_t last = lastPosition(*state, subscriber->wish.order);
        if (subscriber->position <= last)
            continue;
        subscriber->sink->beyondEnd({subscriber->position, last});
        if (!subscriber->ended)
            subscriber->sink->flush();
    }
    QTimer::singleShot(confirmInterval, this, &Feed::confirmEnd);
}

/// Ends all subscriptions if this node was removed: it gets no new messages, so they would wait for ever.
void Feed::leaveIfRemoved()
{
    const auto membership = gateway_.membership().kind;
    if (membership != node::MembershipStatus::Kind::Removed)
        return;
    const std::vector<std::pair<Id, SubscriberPtr>> all(subscribers_.begin(), subscribers_.end());
    for (const auto& [id, subscriber] : all) {
        if (!subscriber->ended)
            breakOff(subscriber, Error{Error::Kind::Busy, node::readRefusal(membership)});
    }
}

void Feed::leaveIfCutOff()
{
    if (std::ranges::all_of(subscribers_, [](const auto& entry) { return entry.second->wish.isLocal; }))
        return unconfirmedSince_.reset();
    if (std::exchange(probing_, true))
        return;
    if (!unconfirmedSince_)
        unconfirmedSince_ = std::chrono::steady_clock::now();
    rounds_.join([self = QPointer<Feed>(this)](const Result<void>& fresh) {
        if (self)
            self->probed(fresh);
    });
}

void Feed::probed(const Result<void>& fresh)
{
    probing_ = false;
    if (fresh)
        unconfirmedSince_.reset();
    if (!unconfirmedSince_ || std::chrono::steady_clock::now() - *unconfirmedSince_ < limits_.cutOffAfter)
        return;
    unconfirmedSince_.reset();
    const Error cutOff{Error::Kind::Busy, staleRefusal(fresh.error().text)};
    const std::vector<std::pair<Id, SubscriberPtr>> all(subscribers_.begin(), subscribers_.end());
    for (const auto& [id, subscriber] : all) {
        if (!subscriber->ended && !subscriber->wish.isLocal)
            breakOff(subscriber, cutOff);
    }
}

// --- a turn ---

void Feed::pumpLater()
{
    if (!std::exchange(pumpPosted_, true))
        QMetaObject::invokeMethod(
            this,
            [this] {
                pumpPosted_ = false;
                pump();
            },
            Qt::QueuedConnection);
}

void Feed::pump()
{
    const Time deadline = std::chrono::steady_clock::now() + limits_.feedTurnMax;
    stopIdleRings();
    bool more = false;
    for (const FeedOrder order : {FeedOrder::Seq, FeedOrder::Delivery})
        more = extend(order) || more;
    const auto timeIsOver = [deadline] { return std::chrono::steady_clock::now() >= deadline; };
    // At least one of each a turn, or the reading of the ring, which comes first, could starve them; and who
    // is behind takes no more than that from those who keep up.
    bool stepped = stepOne(current_);
    while (stepped && !timeIsOver())
        stepped = stepOne(current_);
    stepped = stepOne(behind_);
    while (stepped && current_.empty() && !timeIsOver())
        stepped = stepOne(behind_);
    if (more || !current_.empty() || !behind_.empty())
        pumpLater();
}

/// False: nobody waits there.
bool Feed::stepOne(std::deque<SubscriberPtr>& runnable)
{
    if (runnable.empty())
        return false;
    const SubscriberPtr subscriber = std::move(runnable.front());
    runnable.pop_front();
    subscriber->queued = false;
    if (!subscriber->ended)
        step(subscriber);
    return true;
}

void Feed::stopIdleRings()
{
    for (const FeedOrder order : {FeedOrder::Seq, FeedOrder::Delivery}) {
        FeedRing& ring = line(order).ring;
        const auto reads = [&](const auto& entry) {
            const Subscriber& subscriber = *entry.second;
            return subscriber.wish.order == order && ring.covers(subscriber.position) &&
                   !subscriber.sink->isIdle();
        };
        if (ring.running() && std::ranges::none_of(subscribers_, reads))
            ring.stop();
    }
}

/// Reads what is new into the ring. True: there is more to read.
bool Feed::extend(FeedOrder order)
{
    Line& line = this->line(order);
    if (!line.ring.running() || line.ring.through() >= line.end)
        return false;
    FeedWish everything;
    everything.order = order;
    const std::uint64_t before = line.ring.through();
    auto stretch = read(reader_, everything, before, messagesPerExtension, bytesPerExtension);
    if (!stretch) {
        // Each reader meets the error by itself, on its way to the disk.
        line.ring.stop();
        wake(order);
        return false;
    }
    for (messaging::StoredMessage& stored : stretch->messages)
        line.ring.append(FeedItem(std::move(stored), order));
    line.ring.passed(stretch->through);
    line.ring.trim(limits_.feedMessagesMax, limits_.feedBytesMax);
    if (line.ring.through() == before)
        return false;
    wake(order);
    return line.ring.through() < line.end;
}

void Feed::step(const SubscriberPtr& subscriber)
{
    Line& line = this->line(subscriber->wish.order);
    if (subscriber->sink->isIdle()) {
        subscriber->position = std::max(subscriber->position, line.end);
        return subscriber->sink->flush();
    }
    // Who has seen everything needs nothing older.
    if (!line.ring.running() && subscriber->position >= line.end)
        line.ring.start(line.end);
    const bool more =
        line.ring.covers(subscriber->position) ? serveFromRing(*subscriber) : serveFromDisk(subscriber);
    if (subscriber->ended)
        return;
    subscriber->sink->flush();
    if (more && !subscriber->ended)
        enqueue(subscriber);
}

/// False: this message must wait, or the subscriber is gone.
bool Feed::offer(Subscriber& subscriber, const FeedItem& item)
{
    if (!subscriber.sink->ready()) {
        subscriber.blocked = true;
        return false;
    }
    if (item.stored().message.payload.size() > smallBufferBytesMax && subscriber.sink->unsent().has_value() &&
        !largeCopies().admitOneFor(subscriber)) {
        subscriber.lacksBuffer = true;
        lackingBuffer_.push_back(subscribers_.at(subscriber.id));
        if (!bufferCheck_.isActive())
            bufferCheck_.start();
        return false;
    }
    // First the position: the sink may ask for it.
    subscriber.position = item.position();
    subscriber.sink->deliver(item);
    return !subscriber.ended;
}

Feed::LargeCopies Feed::largeCopies() const
{
    LargeCopies copies;
    for (const auto& [id, subscriber] : subscribers_) {
        if (const std::size_t unsent = subscriber->sink->unsent().value_or(0); unsent > smallBufferBytesMax) {
            copies.bytes += unsent;
            copies.accounts.push_back(subscriber->wish.account);
        }
    }
    return copies;
}

bool Feed::LargeCopies::admitOneFor(const Subscriber& subscriber) const
{
    return bytes < largeBuffersBytesFor(std::ranges::count(accounts, subscriber.wish.account) > 0);
}

void Feed::resumeOneLackingBuffer()
{
    if (lackingBuffer_.empty())
        return bufferCheck_.stop();
    const auto next =
        std::ranges::find_if(lackingBuffer_, [copies = largeCopies()](const SubscriberPtr& one) {
            return one->ended || copies.admitOneFor(*one);
        });
    if (next == lackingBuffer_.end())
        return;
    (*next)->lacksBuffer = false;
    enqueue(*next);
    pumpLater();
    lackingBuffer_.erase(next);
}

/// Tells the subscriber that its next messages up to `through` were removed. False: it must wait, or is gone.
bool Feed::passRemoved(Subscriber& subscriber, std::uint64_t through)
{
    if (through <= subscriber.position)
        return true;
    if (!subscriber.sink->ready()) {
        subscriber.blocked = true;
        return false;
    }
    const std::uint64_t before = std::exchange(subscriber.position, through);
    subscriber.sink->removed({before, through + 1, through - before, messaging::isFiltered(subscriber.wish)});
    return !subscriber.ended;
}

/// True: the ring has more for it.
bool Feed::serveFromRing(Subscriber& subscriber)
{
    const FeedRing& ring = line(subscriber.wish.order).ring;
    std::uint32_t delivered = 0;
    for (auto item = ring.firstAfter(subscriber.position); item != ring.end(); ++item) {
        if (delivered == messagesPerStep)
            return true;
        if (!passRemoved(subscriber, item->position() - 1))
            return false;
        if (!passes(subscriber.wish, item->stored().message)) {
            subscriber.position = item->position();
            continue;
        }
        if (!offer(subscriber, *item))
            return false;
        ++delivered;
    }
    passRemoved(subscriber, ring.through());
    return false;
}

/// True: there is more for it, on disk or in the ring.
bool Feed::serveFromDisk(const SubscriberPtr& subscriber)
{
    // Not read in vain: the page of one that stands still would be read again and again.
    if (!subscriber->sink->ready()) {
        subscriber->blocked = true;
        return false;
    }
    const FeedOrder order = subscriber->wish.order;
    const std::uint64_t before = subscriber->position;
    const bool filtered = messaging::isFiltered(subscriber->wish);
    // A filtered page does not tell removed messages from those that the filter rejected.
    if (filtered) {
        const auto firstKept = subscriber->wish.principal
                                   ? Result<std::uint64_t>(reader_.firstKeptPastAudit(order, before))
                                   : firstKeptAfter(reader_, order, before);
        if (firstKept && !passRemoved(*subscriber, *firstKept - 1))
            return false;
    }
    auto stretch = read(reader_, subscriber->wish, subscriber->position, messagesPerStep, bytesPerStep);
    if (!stretch) {
        breakOff(subscriber, stretch.error());
        return false;
    }
    for (messaging::StoredMessage& stored : stretch->messages) {
        const FeedItem item(std::move(stored), order);
        if (!filtered && !passRemoved(*subscriber, item.position() - 1))
            return false;
        if (!offer(*subscriber, item))
            return false;
    }
    if (filtered)
        subscriber->position = std::max(subscriber->position, stretch->through);
    else if (!passRemoved(*subscriber, stretch->through))
        return false;
    return subscriber->position != before;
}

void Feed::breakOff(const SubscriberPtr& subscriber, const Error& error)
{
    subscriber->ended = true;
    std::erase_if(subscribers_, [&](const auto& entry) { return entry.second == subscriber; });
    subscriber->sink->broken(error);
}

} // namespace dsmsg::front

#include "moc_Feed.cpp"
