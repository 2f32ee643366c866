// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Inflow.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::size_t pendingBytesMax = std::size_t{256} * 1024;
constexpr std::size_t bytesPerRead = pendingBytesMax / 2;
constexpr std::uint32_t messagesPerRead = 256;
/// The most filters to look up in the index one by one. With more, looking up common parents is cheaper.
constexpr std::size_t soughtFiltersMax = 32;

/// Few filters that match at least what the subscriptions match. Empty: everything must be read.
std::vector<messaging::TopicFilter> soughtFor(const Inflow::Interests& interests)
{
    for (const std::size_t depth :
         {messaging::topicBytesMax, std::size_t{3}, std::size_t{2}, std::size_t{1}}) {
        std::vector<messaging::TopicFilter> filters;
        for (auto next = interests.begin(); next != interests.end() && filters.size() <= soughtFiltersMax;
             ++next) {
            const std::string& text = next->first;
            std::size_t end = 0;
            for (std::size_t left = depth; left > 0 && end < text.size(); --left)
                end = std::min(text.find('/', end), text.size()) + 1;
            if (filters.empty() || !messaging::filterIncludes(filters.back().text(), text))
                filters.push_back(*messaging::TopicFilter::parse(
                    end < text.size() ? text.substr(0, end) + '#' : text, messaging::topicBytesMax));
        }
        if (filters.size() <= soughtFiltersMax)
            return filters;
    }
    return {};
}

void addTo(Outgoing& outgoing, const ItemPtr& item, const messaging::Subscription& subscription)
{
    outgoing.item = item;
    outgoing.qos = std::max(outgoing.qos, std::min(item->qos, subscription.qos));
    if (subscription.id != 0)
        outgoing.ids.push_back(subscription.id);
}

} // namespace

void Inflow::begin(const Terms& terms, Lane lane, std::optional<Seq> cursor)
{
    client_ = terms.client;
    connectedAt_ = terms.connectedAt;
    urgent_ = terms.urgent;
    largeItems_ = terms.largeItems;
    lane_ = lane;
    position_ = cursor.value_or(connectedAt_);
    isStalled_ = isBehind_ = cursor.has_value();
    if (terms.backlogMax > 0)
        bound_ = std::make_unique<BacklogBound>(terms.backlogMax, position_);
    isCounting_ = isBehind_ && bound_;
}

bool Inflow::carries(std::string_view topic) const
{
    for (const messaging::TopicFilter& filter : urgent_) {
        if (filter.matches(topic))
            return lane_ == Lane::Urgent;
    }
    return lane_ == Lane::Usual;
}

bool Inflow::overlapsUrgent(const messaging::TopicFilter& filter) const
{
    return std::ranges::any_of(urgent_, [&](const messaging::TopicFilter& urgent) {
        return messaging::filtersOverlap(urgent.text(), filter.text());
    });
}

void Inflow::subscribe(messaging::Subscription subscription, const messaging::TopicFilter& filter)
{
    const auto [place, isNew] = interests_.try_emplace(subscription.name, Interest{subscription, filter});
    subscription.after = place->second.subscription.after;
    if (subscription.owesRetained)
        owing_.insert(subscription.name);
    place->second.subscription = std::move(subscription);
    if (isNew)
        tree_.insert(filter, &place->second);
}

void Inflow::unsubscribe(std::string_view name)
{
    const auto found = interests_.find(name);
    if (found == interests_.end())
        return;
    tree_.erase(found->second.filter, &found->second);
    owing_.erase(found->first);
    interests_.erase(found);
}

void Inflow::confirm(std::string_view name, Seq after, bool withRetained)
{
    const auto found = interests_.find(name);
    if (found == interests_.end())
        return;
    Interest& interest = found->second;
    interest.subscription.after = std::min(interest.subscription.after, after);
    // Bounds the backlog of a client that keeps subscribing without reading.
    if (!withRetained || owed_.size() >= 4 * interests_.size() + 16)
        return;
    // Behind a long backlog, the retained messages that are older than all that waits for the filter go
    // first.
    constexpr std::uint64_t longBacklog = 1000;
    const Seq start = cursor(after) + longBacklog < after ? backlogStart(interest, after) : Seq();
    if (start) {
        const auto waiting = std::ranges::find_if(owed_, [this](const Owed& owed) { return !isDue(owed); });
        owed_.insert(waiting, {interest, {}, start, true});
    }
    if (!start || start < after)
        owed_.push_back({interest, start, after});
}

/// A seq up to which no message waits that the filter of `interest` matches. It is at most `through`.
Seq Inflow::backlogStart(const Interest& interest, Seq through) const
{
    constexpr std::size_t comparedMax = 256;
    const Seq passed = cursor(through);
    if (interests_.size() > comparedMax)
        return passed;
    Seq start = through;
    for (const auto& [name, other] : interests_) {
        if (messaging::filtersOverlap(name, interest.filter.text()))
            start = std::min(start, std::max(other.subscription.after,
                                             other.subscription.qos == 0 ? connectedAt_ : Seq()));
    }
    return std::max(start, passed);
}

std::vector<messaging::Subscription> Inflow::takeRepaid()
{
    std::vector<messaging::Subscription> repaid;
    if (!owed_.empty())
        return repaid;
    for (const std::string& name : std::exchange(owing_, {})) {
        messaging::Subscription& subscription = interests_.at(name).subscription;
        subscription.owesRetained = false;
        repaid.push_back(subscription);
    }
    return repaid;
}

bool Inflow::isFull() const
{
    return pendingBytes_ >= pendingBytesMax;
}

bool Inflow::isRepaying() const
{
    return !owed_.empty() && isDue(owed_.front());
}

ItemPtr Inflow::itemOf(const messaging::StoredMessage& stored) const
{
    return largeItems_ != nullptr ? largeItems_->of(stored) : std::make_shared<const Item>(stored);
}

void Inflow::push(ItemPtr item)
{
    position_ = item->seq;
    pendingBytes_ += item->bytes();
    pending_.push_back(std::move(item));
}

void Inflow::offer(const ItemPtr& item)
{
    if (bound_ && !isCounting_)
        bound_->count(matched(item, false), cursor(position_));
    if (isBehind_ || item->seq <= position_)
        return;
    if (!isFull())
        return push(item);
    isBehind_ = true;
    position_ = item->seq.previous();
}

bool Inflow::offerUnstored(const ItemPtr& item, std::size_t bytesMax)
{
    if (!unstored_.empty() && unstored_.back() == item) // another filter has matched it, too
        return true;
    if (unstoredBytes_ >= bytesMax)
        return false;
    unstoredBytes_ += unstored_.emplace_back(item)->bytes();
    return true;
}

bool Inflow::isUnstoredNext() const
{
    if (unstored_.empty())
        return false;
    const Seq after = unstored_.front()->seq;
    return cursor(after) >= after && (owed_.empty() || after < owed_.front().through);
}

Inflow::Need Inflow::need(Seq tail) const
{
    if (lossCheck_ == LossCheck::Due || lossCheck_ == LossCheck::Asking)
        return lossCheck_ == LossCheck::Due ? Need::LookUp : Need::Nothing;
    if (!isRepaying())
        return isBehind_ && pending_.empty() ? Need::Disk : Need::Nothing;
    const Owed& owed = owed_.front();
    if (!owed.items.empty() || owed.isAsking)
        return Need::Nothing;
    return !owed.seqs.empty() ? Need::Disk : tail >= owed.through ? Need::LookUp : Need::Tail;
}

Result<void> Inflow::readRetained(messaging::MessageReader& reader, Owed& owed)
{
    for (std::size_t bytes = 0; !owed.seqs.empty() && bytes < bytesPerRead / 4; owed.seqs.pop_back()) {
        const auto kept = reader.bySeqs({&owed.seqs.back(), 1});
        if (!kept)
            return kept.error();
        if (kept->empty())
            continue;
        auto item = itemOf(kept->front());
        bytes += item->bytes();
        if (carries(item->topic))
            owed.items.push_back(std::move(item));
    }
    std::ranges::reverse(owed.items);
    dropDone();
    return {};
}

Result<void> Inflow::read(messaging::MessageReader& reader, Seq tail)
{
    if (isRepaying())
        return readRetained(reader, owed_.front());
    if (isCounting_)
        return count(reader, tail);
    if (std::exchange(lossCheck_, LossCheck::None) != LossCheck::Done) {
        const auto state = reader.applied();
        if (!state)
            return state.error();
        const std::uint64_t removed = state->lastSeq.value - state->kept.messages;
        if (std::exchange(removedAtCheck_, removed) != removed) {
            lossCheck_ = LossCheck::Due;
            return {};
        }
    }
    const auto page = pageAfter(position_, reader, tail);
    if (!page)
        return page.error();
    for (const ItemPtr& item : page->items)
        push(item);
    position_ = std::max(position_, page->through);
    isBehind_ = page->more;
    return {};
}

/// A page of the messages that a filter matches. It ends at the tail, because a later message could overtake
/// an unstored one.
Result<Inflow::Page> Inflow::pageAfter(Seq after, messaging::MessageReader& reader, Seq tail) const
{
    if (interests_.empty())
        return Page{{}, tail};
    messaging::PageQuery query{
        .after = after, .limit = messagesPerRead, .sender = {}, .recipient = {}, .bytesMax = bytesPerRead};
    query.filters =
        lane_ == Lane::Urgent ? std::vector(urgent_.begin(), urgent_.end()) : soughtFor(interests_);
    const auto read = reader.page(query);
    if (!read)
        return read.error();
    Page page{{}, std::min(read->scannedThrough, tail), read->more && read->scannedThrough < tail};
    for (const messaging::StoredMessage& stored : read->messages) {
        bool matches = false;
        tree_.match(stored.message.recipient, [&](const Interest*) { matches = true; });
        if (matches && stored.seq <= tail && carries(stored.message.recipient))
            page.items.push_back(itemOf(stored));
    }
    return page;
}

/// Counts a page of the backlog. Nothing is delivered before the last page, which decides what is dropped.
Result<void> Inflow::count(messaging::MessageReader& reader, Seq tail)
{
    const auto page = pageAfter(bound_->counted(), reader, tail);
    if (!page)
        return page.error();
    for (const ItemPtr& item : page->items)
        bound_->count(matched(item, false), position_);
    bound_->countedThrough(page->through);
    isCounting_ = page->more;
    return {};
}

std::optional<replica::FindLosses> Inflow::lookUpLosses()
{
    if (lossCheck_ != LossCheck::Due)
        return std::nullopt;
    lossCheck_ = LossCheck::Asking;
    replica::FindLosses request;
    for (const auto& [name, interest] : interests_) {
        if (interest.subscription.qos > 0)
            request.unread.push_back({interest.filter, std::max(position_, interest.subscription.after)});
    }
    return request;
}

replica::FindRetained Inflow::lookUp()
{
    Owed& owed = owed_.front();
    owed.isAsking = true;
    return {owed.interest.filter, owed.from.value_or("")};
}

/// Skips retained messages newer than the subscription. They come like any other message, so none is doubled.
void Inflow::found(std::optional<messaging::RetainedPage> page)
{
    Owed& owed = owed_.front();
    owed.isAsking = false;
    if (!page)
        return;
    owed.from = std::move(page->next);
    owed.seqs.assign(page->seqs.rbegin(), page->seqs.rend());
    std::erase_if(owed.seqs, [&](Seq seq) { return seq <= owed.after || seq > owed.through; });
    dropDone();
}

void Inflow::dropDone()
{
    if (const Owed& owed = owed_.front(); !owed.from && owed.seqs.empty() && owed.items.empty())
        owed_.pop_front();
}

std::optional<Outgoing> Inflow::peek(std::optional<std::uint32_t> id) const
{
    if (isUnstoredNext())
        return matched(unstored_.front(), true, id);
    if (!isRepaying())
        return pending_.empty() ? std::nullopt : std::optional(matched(pending_.front(), false, id));
    const Owed& owed = owed_.front();
    if (owed.items.empty())
        return std::nullopt;
    Outgoing outgoing{nullptr, 0, true};
    if (interests_.contains(owed.interest.subscription.name))
        addTo(outgoing, owed.items.back(), owed.interest.subscription);
    return outgoing;
}

Outgoing Inflow::matched(const ItemPtr& item, bool isUnstored, std::optional<std::uint32_t> id) const
{
    Outgoing outgoing;
    const Seq seq = isUnstored ? item->seq.next() : item->seq;
    tree_.match(item->topic, [&](const Interest* interest) {
        const messaging::Subscription& subscription = interest->subscription;
        if (seq <= subscription.after || id.value_or(subscription.id) != subscription.id ||
            (subscription.noLocal && item->client == client_))
            return;
        addTo(outgoing, item, subscription);
        outgoing.retain = outgoing.retain || (item->retain && (subscription.keepsRetain || isUnstored));
    });
    if (outgoing.qos == 0 && seq <= connectedAt_)
        outgoing.item.reset();
    return outgoing;
}

void Inflow::pop()
{
    if (isUnstoredNext()) {
        unstoredBytes_ -= unstored_.front()->bytes();
        return unstored_.pop_front();
    }
    if (isRepaying()) {
        owed_.front().items.pop_back();
        return dropDone();
    }
    isStalled_ = false;
    popPending();
}

void Inflow::popPending()
{
    pendingBytes_ -= pending_.front()->bytes();
    pending_.pop_front();
}

std::uint64_t Inflow::trim()
{
    std::uint64_t dropped = 0;
    for (; bound_ && isStalled_ && !pending_.empty(); popPending()) {
        const Outgoing first = matched(pending_.front(), false);
        if (pending_.front()->seq > bound_->excess(first.item ? first.qos : 0))
            break;
        dropped += first.item ? 1U : 0U;
    }
    return dropped;
}

Seq Inflow::cursor(Seq tail) const
{
    if (!pending_.empty())
        return pending_.front()->seq.previous();
    return isBehind_ ? position_ : std::max(position_, tail);
}

bool Inflow::hasNarrowFilterFor(std::string_view topic) const
{
    bool isFound = false;
    tree_.match(topic,
                [&](const Interest* interest) { isFound = isFound || interest->filter.text() != "#"; });
    return isFound;
}

std::vector<std::uint32_t> Inflow::idsFor(std::string_view topic, std::uint8_t qos) const
{
    std::vector<std::uint32_t> ids;
    tree_.match(topic, [&](const Interest* interest) {
        if (interest->subscription.id != 0 && interest->subscription.qos >= qos)
            ids.push_back(interest->subscription.id);
    });
    return ids;
}

} // namespace dsmsg::mqtt
