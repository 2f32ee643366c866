// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/Holders.h"

#include "core/messaging/jobs/Endpoint.h"
#include "core/state/StateMachine.h"
#include "core/state/sessions/Retained.h"

namespace dsmsg::messaging {

namespace {

/// A name without a "/" is that of a queue or an inbox, which is a consumer even before it exists. A topic
/// has no consumer of its own, so any will do.
bool isTopic(std::string_view recipient)
{
    return recipient.contains('/') || recipient == everybody;
}

bool isTakenBy(const queues::QueueHead& queue, std::string_view recipient)
{
    const auto standsForIt = [&](const TopicFilter& filter) {
        return filter.text() == recipient && queues::standsForName(queue.rule, filter);
    };
    return queue.name == recipient || isTopic(recipient) ||
           (queue.rule.isEndpoint() && std::ranges::any_of(queue.rule.allFilters(), standsForIt));
}

bool isAtMostOnce(const Message& message)
{
    return message.idSpace == mqttIdSpace &&
           std::ranges::count(message.headers, Headers::value_type("mqtt-qos", "0")) > 0;
}

bool isOfSeries(const Message& message)
{
    return message.ttl && (message.group == "dsmsg.series" || message.group == "dsmsg.series.end");
}

/// A part of a series is needed until an end follows it. The end is needed until the parts are removed, which
/// would otherwise look unfinished again.
Result<bool> isNeededBySeries(MessageReader& reader, const StoredMessage& stored)
{
    constexpr std::string_view endSuffix = "/end";
    const std::string& topic = stored.message.recipient;
    const bool isPart = stored.message.group == "dsmsg.series";
    if (!isPart && !topic.ends_with(endSuffix))
        return true;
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

Holders::Holders(const StateMachine& machine, MessageReader& reader, UnixTime now)
    : machine_(machine)
    , ledger_(machine.queues().ledger())
    , reader_(reader)
    , now_(now)
{
}

Hold Holders::of(const StoredMessage& stored, const Respect& respect)
{
    const Message& message = stored.message;
    if (!stored.delivery && respect.delays)
        return {{Holder::Kind::Ordering}, Hold::Later::All};
    if (Hold bridge = respect.consumers && respect.delays
                          ? bridgeOf(stored.seq, message.recipient, message.sender)
                          : Hold())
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
            own == nullptr || own->rule.filter)
            return {{Holder::Kind::Unclaimed, message.recipient}};
    }
    const bool isHookEvent = respect.hooks && isKeptHookEvent(message);
    if (!respect.readers && !isHookEvent)
        return {};
    const Claim inboxes = ofInboxes(stored);
    if (inboxes.hold) // under a rule, a cursor holds only the events of hooks
        return {inboxes.hold, respect.readers ? inboxes.hold.later : Hold::Later::Unknown};
    const Claim sessions = respect.readers ? ofSessions(stored) : Claim();
    if (sessions.hold || jobs.isTaken || inboxes.isTaken || sessions.isTaken)
        return sessions.hold;
    if (!isHookEvent && !(respect.room && waitsForConsumer(stored)))
        return {};
    return {{message.ttl ? Holder::Kind::Ttl : Holder::Kind::Unclaimed, message.recipient}};
}

Hold Holders::of(Seq seq, const std::string& recipient)
{
    if (retainedOf(machine_.queues().rows(), recipient) == seq)
        return {{Holder::Kind::Retained}};
    StoredMessage unread;
    unread.seq = seq;
    unread.message.recipient = recipient;
    unread.message.idSpace = mqttIdSpace;
    Hold hold = of(unread, {.readers = true, .delays = false});
    return hold ? hold : bridgeOf(seq, recipient);
}

Hold Holders::successorOf(Seq seq) const
{
    std::string queue = machine_.queues().flowJobs().neededBy(seq);
    return queue.empty() ? Hold() : Hold{{Holder::Kind::Queue, std::move(queue)}};
}

Hold Holders::bridgeOf(Seq seq, std::string_view recipient, std::optional<std::string_view> sender) const
{
    Hold hold;
    for (const auto& [name, bridge] : *machine_.bridges().all()) {
        const bool takesAll = bridge.holds.empty() && bridge.recipient.empty() && !bridge.filter;
        const Hold::Later later = !bridge.sender.empty() ? Hold::Later::Unknown
                                  : takesAll             ? Hold::Later::All
                                                         : Hold::Later::OfRecipient;
        if ((!hold || later > hold.later) && seq > bridge.through && bridge.needs(recipient, sender))
            hold = {{Holder::Kind::Bridge, name}, later};
    }
    return hold;
}

Holders::Claim Holders::ofQueues(const StoredMessage& stored, const Respect& respect)
{
    const std::string& recipient = stored.message.recipient;
    // The room names an open job rather than a result.
    const auto isFinal = [&](const Hold& hold) {
        return hold && (!respect.room || hold.kind != Holder::Kind::Result);
    };
    Claim claim;
    if (laggard_ != nullptr && laggard_->rule.firstMatch(recipient))
        claim.hold = ofJob(*laggard_, stored, respect);
    if (isFinal(claim.hold))
        return claim;
    claim.isTaken = stored.seq <= ledger_.removedThrough(recipient);
    ledger_.forEachQueueOf(recipient, [&](const queues::QueueHead& queue) {
        if (isFinal(claim.hold))
            return;
        claim.isTaken = claim.isTaken || (stored.seq > queue.beganAfter && isTakenBy(queue, recipient) &&
                                          !isBeyondReach(queue, stored.message));
        if (Hold hold = ofJob(queue, stored, respect)) {
            claim.hold = std::move(hold);
            laggard_ = queue.rule.filter ? &queue : laggard_;
        }
    });
    return claim;
}

Hold Holders::ofJob(const queues::QueueHead& queue, const StoredMessage& stored, const Respect& respect) const
{
    if (!ledger_.isOpen(queue, stored.seq, stored.message.key))
        return ofSettledJob(queue, stored, respect);
    const auto job = ledger_.job(queue, stored.seq);
    const JobState state = job ? job->state : JobState::Waiting;
    const bool mayGo = !respect.consumers || isBeyondReach(queue, stored.message);
    if (mayGo && state != JobState::Leased)
        return {};
    const bool beginsBacklog = queue.number != 0 && stored.seq > queue.reach;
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
    if (recipient == everybody)
        return checked(reader_.inboxes(1)).behind;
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
    return cursors;
}

Holders::Claim Holders::ofInboxes(const StoredMessage& stored)
{
    const auto [known, isNew] = cursors_.try_emplace(stored.message.recipient);
    if (isNew)
        known->second = readCursorsOf(known->first);
    bool isTaken = false;
    for (const InboxCursor& cursor : known->second) {
        if (cursor.seq < stored.seq)
            return {{{Holder::Kind::Inbox, cursor.recipient}, Hold::Later::OfRecipient}, true};
        isTaken = isTaken || cursor.recipient == known->first || isTopic(known->first);
    }
    return {{}, isTaken};
}

Holders::Claim Holders::ofSessions(const StoredMessage& stored)
{
    const Message& message = stored.message;
    if (machine_.sessions().outlook().counts.filters == 0 || isAtMostOnce(message))
        return {};
    SessionHolds& holds = machine_.sessions().sessionHolds();
    if (!knowsSessions_)
        knowsSessions_ = holds.read();
    const bool sessionsHold = machine_.queues().limits().sessionsHold;
    if (!*knowsSessions_)
        return {{{sessionsHold ? Holder::Kind::Session : Holder::Kind::Nobody}}};
    const bool isFromMqtt = message.idSpace == mqttIdSpace;
    const auto [known, isNew] = sessions_.try_emplace({message.recipient, isFromMqtt});
    SessionHolds::Behind& behind = known->second;
    if (isNew || (behind.position < stored.seq && !behind.client))
        behind = holds.find({message.recipient, isFromMqtt, stored.seq}, *machine_.access());
    if (sessionsHold && behind.position < stored.seq)
        return {{{Holder::Kind::Session, behind.client.value_or("")}}, true};
    return {{}, behind.subscribedAfter < stored.seq && isTopic(message.recipient)};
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
    return message.idSpace.starts_with(hookPrefix) && message.receiveTs + noticeTime > now_ &&
           (machine_.room().isSet() || machine_.keepsEventsOf(message.idSpace));
}

bool Holders::hadFormerConsumer(const StoredMessage& stored)
{
    if (!formerFilters_) {
        formerFilters_.emplace();
        for (const auto& former : machine_.queues().formerConsumers().from(machine_.applied().kept.first)) {
            if (!former.isFilter)
                formerNames_.emplace(former.selection, Span(former.after, former.through));
            else if (const auto filter = TopicFilter::parse(former.selection, topicBytesMax))
                formerFilters_->insert(*filter, {former.after, former.through});
        }
    }
    bool had = false;
    const auto look = [&](const Span& span) {
        had = had || (span.first < stored.seq && stored.seq <= span.second);
    };
    const std::string& recipient = stored.message.recipient;
    for (auto [named, end] = formerNames_.equal_range(recipient); named != end; ++named)
        look(named->second);
    if (isTopic(recipient))
        formerFilters_->match(recipient, look);
    return had;
}

bool Holders::waitsForConsumer(const StoredMessage& stored)
{
    const Message& message = stored.message;
    if (message.idSpace == mqttIdSpace)
        return false;
    if (message.recipient == auditRecipient || getsNotices(message.recipient))
        return message.receiveTs + noticeTime > now_;
    if (isOfSeries(message))
        return checked(isNeededBySeries(reader_, stored));
    const auto hasForwardedIt = [&](const auto& named) {
        return named.second.needs(message.recipient, message.sender);
    };
    if (isTopic(message.recipient) && std::ranges::any_of(*machine_.bridges().all(), hasForwardedIt))
        return false;
    return !hadFormerConsumer(stored);
}

} // namespace dsmsg::messaging
