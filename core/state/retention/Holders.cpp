// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/Holders.h"

#include "core/state/StateMachine.h"
#include "core/state/sessions/Retained.h"

namespace dsmsg::messaging {

namespace {

bool hasWaitedItsWeek(const Message& message, UnixTime now)
{
    return std::max(message.receiveTs, message.at.value_or(message.receiveTs)) + unclaimedTime <= now;
}

/// Whether a rule says that its messages need no consumer. One that only keeps them for long does not.
bool makesHistory(const RetentionLimits& limits)
{
    return limits.lastValue || (limits.age > Duration{} && limits.age <= unclaimedTime) ||
           (!limits.isQuota && (limits.messages > 0 || limits.bytes > 0));
}

/// A part of a series is needed until an end follows it. The end is needed until the parts are removed, which
/// would otherwise look unfinished again.
Result<bool> isNeededBySeries(MessageReader& reader, const StoredMessage& stored)
{
    constexpr std::string_view endSuffix = "/end";
    const std::string& topic = stored.message.recipient;
    const bool isPart = stored.message.group == "dsmsg.series";
    if (!isPart && (stored.message.group != "dsmsg.series.end" || !topic.ends_with(endSuffix)))
        return false;
    PageQuery query;
    query.limit = 1;
    query.after = isPart ? stored.seq : Seq();
    query.recipient =
        isPart ? topic + std::string(endSuffix) : topic.substr(0, topic.size() - endSuffix.size());
    const auto page = reader.page(query);
    if (!page)
        return page.error();
    if (page->messages.empty())
        return isPart || (page->more && page->scannedThrough < stored.seq);
    return !isPart && page->messages.front().seq < stored.seq;
}

} // namespace

Holders::Holders(const StateMachine& machine, MessageReader& reader, std::span<const RetentionRule> rules,
                 UnixTime now)
    : machine_(machine)
    , ledger_(machine.queues().ledger())
    , reader_(reader)
    , rules_(rules)
    , now_(now)
{
}

Hold Holders::of(const StoredMessage& stored, const Respect& respect)
{
    const Message& message = stored.message;
    if (!stored.delivery && respect.delays)
        return {{Holder::Kind::Ordering}, Hold::Later::All};
    if (Hold bridge = respect.consumers && respect.delays ? bridgeOf(stored.seq, message.recipient) : Hold())
        return bridge;
    const Claim jobs = ofQueues(stored, respect);
    if (jobs.hold || !respect.consumers)
        return jobs.hold;
    if (Hold successor = successorOf(stored.seq))
        return successor;
    if (message.idSpace == mqttIdSpace &&
        retainedOf(machine_.queues().rows(), message.recipient) == stored.seq)
        return {{Holder::Kind::Retained}};
    if (message.at > respect.dueAfter) {
        if (const queues::QueueHead* own = ledger_.find(message.recipient);
            own == nullptr || own->rule.filter || isOrphan(Thing::queue(own->name)))
            return {{Holder::Kind::Unclaimed, message.recipient}};
    }
    // A rule with the recipient's name releases a hook's events to the room, but not to other rules.
    const auto releasesIt = [&](const RetentionRule& rule) {
        return rule.namesOneRecipient() && rule.recipient == message.recipient && makesHistory(rule.limits);
    };
    const bool isHookEvent = respect.hooks && isKeptHookEvent(message) &&
                             (!respect.room || std::ranges::none_of(rules_, releasesIt));
    if (!respect.room && !isHookEvent)
        return {};
    const Claim inboxes = ofInboxes(stored);
    if (inboxes.hold) // under a rule, a cursor holds only the events of hooks
        return {inboxes.hold, respect.room ? inboxes.hold.later : Hold::Later::Unknown};
    if (jobs.isTaken || inboxes.isTaken)
        return {};
    if (isHookEvent ||
        ((!message.ttl || checked(isNeededBySeries(reader_, stored))) && waitsForConsumer(message)))
        return {{Holder::Kind::Unclaimed, message.recipient}};
    return {};
}

Hold Holders::of(Seq seq, const std::string& recipient) const
{
    if (retainedOf(machine_.queues().rows(), recipient) == seq)
        return {{Holder::Kind::Retained}};
    StoredMessage unread;
    unread.seq = seq;
    unread.message.recipient = recipient;
    unread.message.idSpace = mqttIdSpace;
    Hold job = ofQueues(unread, {}).hold;
    if (!job)
        job = successorOf(seq);
    return job ? job : bridgeOf(seq, recipient);
}

Hold Holders::successorOf(Seq seq) const
{
    std::string queue = machine_.queues().graph().neededBy(seq);
    return queue.empty() ? Hold() : Hold{{Holder::Kind::Queue, std::move(queue)}};
}

Hold Holders::bridgeOf(Seq seq, std::string_view recipient) const
{
    Hold hold;
    for (const auto& [name, bridge] : *machine_.bridges().all()) {
        const Hold::Later later = bridge.holds.empty() ? Hold::Later::All : Hold::Later::OfRecipient;
        if (later > hold.later && bridge.needs(seq, recipient))
            hold = {{Holder::Kind::Bridge, name}, later};
    }
    return hold;
}

Holders::Claim Holders::ofQueues(const StoredMessage& stored, const Respect& respect) const
{
    Claim claim;
    claim.isTaken = stored.seq <= ledger_.removedThrough(stored.message.recipient);
    ledger_.forEachQueueOf(stored.message.recipient, [&](const queues::QueueHead& queue) {
        const bool isLeft = machine_.queues().owners().hasLeavers() && isOrphan(Thing::queue(queue.name));
        claim.isTaken = claim.isTaken || (stored.seq > queue.beganAfter && !isLeft);
        if (claim.hold && claim.hold.kind != Holder::Kind::Result)
            return;
        const bool isOpen = ledger_.isOpen(queue, stored.seq, stored.message.key);
        // A job that was sent to an orphan by name may wait for the next worker, as it does for the first.
        Respect own = respect;
        own.consumers =
            respect.consumers && (!isLeft || (!queue.rule.filter && waitsForConsumer(stored.message)));
        own.consumers = own.consumers && !isBeyondReach(queue, stored.message);
        if (Hold hold = isOpen ? ofOpenJob(queue, stored, own) : ofSettledJob(queue, stored, respect))
            claim.hold = std::move(hold);
    });
    return claim;
}

Hold Holders::ofOpenJob(const queues::QueueHead& queue, const StoredMessage& stored,
                        const Respect& respect) const
{
    const auto job = ledger_.job(queue, stored.seq);
    const JobState state = job ? job->state : JobState::Waiting;
    const bool isHalted =
        respect.room && queue.rule.isEndpoint() && (queue.rule.paused || !queue.rule.disabled.empty());
    const bool mayGo = !respect.consumers || (isHalted && hasWaitedItsWeek(stored.message, now_));
    if (mayGo && state != JobState::Leased)
        return {};
    const bool beginsBacklog =
        queue.number != 0 && stored.seq > queue.reach && !(isHalted && stored.message.at);
    return {{state == JobState::Dead ? Holder::Kind::DeadJob : Holder::Kind::Queue, queue.name},
            beginsBacklog ? Hold::Later::OfRecipient : Hold::Later::Unknown};
}

Hold Holders::ofSettledJob(const queues::QueueHead& queue, const StoredMessage& stored,
                           const Respect& respect) const
{
    const Message& message = stored.message;
    UnixTime until = UnixTime::min();
    if (const auto resultAt =
            respect.room ? ledger_.histories().resultAt(queue.name, stored.seq) : std::nullopt)
        until = *resultAt + resultTime;
    if (respect.keepDone && queue.rule.keepDone && stored.seq > queue.beganAfter) {
        const UnixTime doneAt =
            ledger_.doneTimes().find(queue.number, stored.seq).value_or(message.receiveTs);
        until = std::max(until, doneAt + *queue.rule.keepDone);
        if (const auto job = queue.totals.failed > 0 ? ledger_.job(queue, stored.seq) : std::nullopt;
            job && job->failed)
            until = std::max(until, job->at + failedJobTime);
    }
    // A test event stays for a minute, so that the client that asked for it can see its attempt.
    if (respect.keepDone && message.group == testGroup)
        until = std::max(until, message.receiveTs + std::chrono::minutes(1));
    return until > now_ ? Hold{{Holder::Kind::Result, queue.name}} : Hold();
}

std::vector<InboxCursor> Holders::readCursorsOf(const std::string& recipient)
{
    const auto isLeft = [this](const InboxCursor& cursor) {
        return isOrphan({Possession::Cursor, cursor.recipient});
    };
    if (recipient == everybody) {
        auto lowest =
            checked(reader_.inboxes(machine_.queues().owners().hasLeavers() ? cursorsMax : 1)).behind;
        const auto first = std::ranges::find_if_not(lowest, isLeft);
        return first != lowest.end() ? std::vector{*first} : std::vector<InboxCursor>();
    }
    if (!inboxFilters_) {
        inboxFilters_.emplace();
        for (const InboxFilter& one : checked(reader_.inboxFilters("", "\xff"))) {
            inboxFilters_->insert(one.filter, one.inbox);
            filteredInboxes_.insert(one.inbox);
        }
    }
    std::vector<InboxCursor> cursors;
    const auto add = [&](const std::string& inbox) {
        if (const auto seq = checked(reader_.cursor(inbox)))
            cursors.push_back({inbox, *seq});
    };
    if (!filteredInboxes_.contains(recipient))
        add(recipient);
    inboxFilters_->match(recipient, add);
    std::erase_if(cursors, isLeft);
    return cursors;
}

Holders::Claim Holders::ofInboxes(const StoredMessage& stored)
{
    const auto [known, isNew] = cursors_.try_emplace(stored.message.recipient);
    if (isNew)
        known->second = readCursorsOf(known->first);
    for (const InboxCursor& cursor : known->second) {
        if (cursor.seq < stored.seq)
            return {{{Holder::Kind::Inbox, cursor.recipient}, Hold::Later::OfRecipient}, true};
    }
    return {{}, !known->second.empty()};
}

/// In an open cluster anybody may use an orphan, and nothing notes that.
bool Holders::isOrphan(const Thing& thing) const
{
    return !machine_.access()->open() && machine_.queues().owners().isOrphan(thing);
}

/// The filter of a shared subscription also matches messages that its user will never get.
bool Holders::isBeyondReach(const queues::QueueHead& queue, const Message& message) const
{
    if (message.idSpace == mqttIdSpace || !queue.name.starts_with(sharePrefix))
        return false;
    const TokenPtr user =
        machine_.access()->named(machine_.queues().owners().keeperOf(Thing::queue(queue.name)));
    return user && user->isMqttOnly(Act::Subscribe, message.recipient);
}

bool Holders::isKeptHookEvent(const Message& message) const
{
    return message.idSpace.starts_with(hookPrefix) && !hasWaitedItsWeek(message, now_) &&
           (machine_.room().isSet() || machine_.keepsEventsOf(message.idSpace));
}

bool Holders::waitsForConsumer(const Message& message) const
{
    const auto namesIt = [&](const RetentionRule& rule) {
        // A prefix bounds a whole team, whose new queues must not lose their jobs to a neighbour's traffic.
        return rule.recipient && !rule.isPrefix && makesHistory(rule.limits) &&
               rule.covers(message.recipient);
    };
    return message.idSpace != mqttIdSpace && !hasWaitedItsWeek(message, now_) &&
           std::ranges::none_of(rules_, namesIt);
}

} // namespace dsmsg::messaging
