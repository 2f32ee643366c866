// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/sessions/SessionHolds.h"

namespace dsmsg::messaging {

void SessionHolds::reset()
{
    tree_ = {};
    byFilter_.clear();
    added_ = 0;
    lastRead_.reset();
    isComplete_ = false;
}

void SessionHolds::add(const SessionHead& head, const Subscription& subscription)
{
    const auto filter = filterOfSubscription(subscription.name);
    if (!filter || !subscription.holdsMessages())
        return;
    const auto [place, isNew] = byFilter_.try_emplace(subscription.name);
    if (isNew)
        tree_.insert(*filter, &*place);
    Subscribers& subscribers = place->second;
    subscribers.beginnings.emplace(subscription.after, head.client);
    added_ +=
        subscribers.entries.insert({subscription.after, head.client, head.owner.token}).second ? 1U : 0U;
}

void SessionHolds::subscribed(const SessionHead& head, const Subscription& subscription, std::uint64_t stored)
{
    constexpr std::uint64_t endedMin = 10'000;
    if (added_ > 2 * stored + endedMin)
        reset();
    if (lastRead_)
        add(head, subscription);
}

bool SessionHolds::read()
{
    constexpr std::uint64_t rowsMax = 4096;
    std::string& last = lastRead_ ? *lastRead_ : lastRead_.emplace();
    for (std::uint64_t rows = 0; !isComplete_ && rows < rowsMax;) {
        const auto head = rows_.headAfter(last);
        if (!head)
            return isComplete_ = true;
        last = head->client;
        rows += 1 + head->filters;
        for (const Subscription& subscription : rows_.subscriptions(head->client))
            add(*head, subscription);
    }
    return isComplete_;
}

std::optional<SessionHolds::Entry> SessionHolds::current(const std::string& client,
                                                         const std::string& filter) const
{
    const auto subscription = rows_.subscription(client, filter);
    const auto head = subscription && subscription->holdsMessages() ? rows_.head(client) : std::nullopt;
    if (!head)
        return std::nullopt;
    const steps::Progress progress = rows_.progress(client);
    Seq position = progress.cursor;
    for (const OpenDelivery& open : progress.open) {
        if (open.qos > 0 && !open.released && open.seq > subscription->after)
            position = std::min(position, open.seq.previous());
    }
    return Entry{std::max(position, subscription->after), client, head->owner.token};
}

Seq SessionHolds::firstAfter(ByFilter::value_type& filter) const
{
    auto& beginnings = filter.second.beginnings;
    for (; !beginnings.empty(); beginnings.erase(beginnings.begin())) {
        const auto& [after, client] = *beginnings.begin();
        if (const auto now = rows_.subscription(client, filter.first); now && now->after == after)
            return after;
    }
    return Seq(UINT64_MAX);
}

void SessionHolds::search(ByFilter::value_type& filter, const Question& question, const Access& access,
                          Behind& found)
{
    const auto hasNoToken = [&](const Entry& entry) { return access.open() || entry.token.empty(); };
    // An orphan waits for its heir, whose rights are unknown. It keeps what devices have sent.
    const auto mayRead = [&](const Entry& entry) {
        const TokenPtr token = hasNoToken(entry) ? nullptr : access.named(entry.token);
        if (!token)
            return hasNoToken(entry) || question.isFromMqtt;
        return (token->mayRead(question.topic) || token->may(Act::Read, question.topic, entry.client)) &&
               (question.isFromMqtt || !token->isMqttOnly(Act::Subscribe, question.topic));
    };
    std::set<Entry>& entries = filter.second.entries;
    for (auto entry = entries.begin(); entry != entries.end();) {
        const bool reads = mayRead(*entry);
        const bool isInTheWay = reads && entry->position < question.seq;
        if (isInTheWay || (!reads && !access.named(entry->token))) {
            if (auto now = current(entry->client, filter.first); now != *entry) {
                entry = entries.erase(entry);
                if (const auto moved = now ? entries.insert(std::move(*now)).first : entries.end();
                    moved != entries.end() && (entry == entries.end() || *moved < *entry))
                    entry = moved;
                continue;
            }
        }
        if (!reads) {
            ++entry;
            continue;
        }
        found.subscribedAfter = std::min(found.subscribedAfter, firstAfter(filter));
        if (entry->position < found.position) {
            found.position = entry->position;
            found.client = isInTheWay ? std::optional(entry->client) : std::nullopt;
        }
        return;
    }
}

SessionHolds::Behind SessionHolds::find(const Question& question, const Access& access)
{
    Behind found;
    tree_.match(question.topic,
                [&](ByFilter::value_type* filter) { search(*filter, question, access, found); });
    return found;
}

} // namespace dsmsg::messaging
