// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/RetentionScan.h"

#include <algorithm>

namespace dsmsg::messaging {

namespace {

/// Read at once, at most.
constexpr std::uint32_t pageMessages = 256;
constexpr std::size_t pageBytes = 1u << 20;
/// The most superseded messages of a rule that may await removal before the scan pauses its counting.
constexpr std::size_t outdatedMax = 500'000;

// A walk returns to spared messages after about a hundred times the time that reading them takes.
constexpr std::uint64_t restMicrosPerMessage = 50;
constexpr std::uint64_t restBytesPerMicro = 10;
constexpr std::uint64_t restMicrosPerSparsePage = 100'000;
constexpr Duration shortestRest = std::chrono::milliseconds(100);
/// How often a walk returns to its spared messages while nothing is applied.
constexpr Duration idleRest = std::chrono::hours(1);

/// For a page with `more`: whether the search among other recipients' messages has ended it.
bool isSparse(const Page& page)
{
    std::uint64_t bytes = 0;
    for (const StoredMessage& stored : page.messages)
        bytes += contentBytes(stored.message);
    return page.messages.size() < pageMessages && bytes < pageBytes;
}

} // namespace

Result<RetentionScan::Found> RetentionScan::find(Holders& holders, UnixTime now, RemovalQuota quota,
                                                 UnixTime stamp)
{
    holders_ = &holders;
    stamp_ = stamp;
    // The read budget of all rules. A recipient's rule reads each message twice: to count and to remove it.
    pagesLeft_ = 2 * std::max(quota.messages / pageMessages, quota.bytes / pageBytes / 2);
    RemovalDraft draft(quota);
    if (auto found = findExpired(now, quota.messages, draft); !found)
        return found.error();
    auto rules = store_.rules();
    if (!rules)
        return rules.error();
    follow(*rules);
    if (!draft.empty())
        return Found{draft.ranges(), true};
    // In turn: however much one rule has to do, and however many there are, the others come too.
    const auto isNext = [&](const RetentionRule& rule) { return rule.scope() >= turn_; };
    std::rotate(rules->begin(), std::find_if(rules->begin(), rules->end(), isNext), rules->end());
    for (std::size_t i = 0; quiet_ < rules->size(); i = (i + 1) % rules->size()) {
        auto unfinished = apply((*rules)[i], now, draft);
        if (!unfinished)
            return unfinished.error();
        // One cause at a time: what one removes, the next must not count any more.
        if (!draft.empty() || *unfinished) {
            quiet_ = draft.empty() ? quiet_ : 0;
            turn_ = (*rules)[draft.empty() ? i : (i + 1) % rules->size()].scope();
            return Found{draft.ranges(), true};
        }
        ++quiet_;
    }
    quiet_ = 0;
    turn_.clear();
    return Found{{}, false};
}

/// Drops what is known of the rules that are gone, or whose star has changed its meaning.
void RetentionScan::follow(std::span<const RetentionRule> rules)
{
    std::set<std::string> lasting;
    const auto prefixesBefore = std::exchange(prefixes_, {});
    filters_ = {};
    for (const RetentionRule& rule : rules) {
        if (rule.isPrefix == prefixesBefore.contains(rule.scope()))
            lasting.insert(rule.scope());
        if (rule.isPrefix)
            prefixes_.emplace(rule.scope(), rule);
        if (rule.isFilter)
            filters_.insert(*TopicFilter::parse(rule.recipient.value_or("")), rule.scope());
    }
    const auto hasNoRule = [&](const auto& of) { return !lasting.contains(of.first); };
    std::erase_if(counts_, hasNoRule);
    std::erase_if(passed_, hasNoRule);
}

std::vector<QuotaUse> RetentionScan::quotas(std::span<const RetentionRule> rules) const
{
    std::vector<QuotaUse> uses;
    for (const RetentionRule& rule : rules) {
        if (!rule.limits.isQuota)
            continue;
        const auto known = counts_.find(rule.scope());
        uses.push_back(known == counts_.end() ? QuotaUse{rule}
                                              : QuotaUse{rule, known->second.messages, known->second.bytes,
                                                         known->second.through >= store_.applied().lastSeq});
    }
    return uses;
}

Result<bool> RetentionScan::apply(const RetentionRule& rule, UnixTime now, RemovalDraft& draft)
{
    if (!rule.recipient) {
        const KeptMessages kept = store_.applied().kept;
        Walk walk{rule, now, kept.messages, kept.bytes, kept.first.previous()};
        return go(walk, draft);
    }
    Count& counted = counts_[rule.scope()];
    if (counted.last.has_value() != rule.limits.lastValue)
        counted = {.through = {},
                   .oldest = {},
                   .last = rule.limits.lastValue ? std::optional(LastValues()) : std::nullopt};
    auto uncounted = count(rule, counted);
    if (!uncounted)
        return uncounted;
    Walk walk{rule, now, counted.messages, counted.bytes, counted.oldest};
    if (auto taken = takeOutdated(counted, walk, draft); !taken)
        return taken.error();
    if (!draft.empty())
        return true;
    auto unfinished = go(walk, draft);
    if (!unfinished)
        return unfinished;
    counted.oldest = walk.after;
    return *uncounted || *unfinished;
}

Result<void> RetentionScan::findExpired(UnixTime now, std::uint64_t most, RemovalDraft& draft)
{
    const auto expired = store_.expired(now, most);
    if (!expired)
        return expired.error();
    for (const Seq seq : *expired) {
        const auto message = reader_.bySeq(seq);
        if (!message)
            return message.error();
        if (*message && !holders_->of(**message, {.consumers = false}) && !draft.take(**message))
            break;
    }
    return {};
}

Result<bool> RetentionScan::count(const RetentionRule& rule, Count& counted)
{
    PageQuery query;
    query.limit = pageMessages;
    query.bytesMax = pageBytes;
    rule.select(query);
    for (bool more = counted.through < store_.applied().lastSeq;
         more && counted.outdated.size() < outdatedMax;) {
        if (pagesLeft_ == 0)
            return true;
        --pagesLeft_;
        query.after = counted.through;
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        for (const StoredMessage& stored : page->messages) {
            if (const Seq outdated = counted.last ? counted.last->add(stored) : Seq())
                counted.outdated.insert(outdated);
            ++counted.messages;
            counted.bytes += contentBytes(stored.message);
        }
        counted.through = page->scannedThrough;
        more = page->more;
    }
    return false;
}

Result<void> RetentionScan::takeOutdated(Count& counted, const Walk& walk, RemovalDraft& draft)
{
    auto next = counted.outdated.upper_bound(std::exchange(counted.rechecked, {}));
    for (std::size_t held = 0; next != counted.outdated.end(); ++next) {
        if (draft.isFull() || held == pageMessages) {
            counted.rechecked = next->previous();
            break;
        }
        const auto read = reader_.bySeq(*next);
        if (!read)
            return read.error();
        const std::optional<StoredMessage>& stored = *read;
        if (stored && !stored->delivery)
            break;
        if (stored && !holders_->of(*stored, walk.respect()))
            draft.take(*stored);
        else
            ++held;
    }
    return {};
}

RetentionScan::Keep RetentionScan::whatStays(const StoredMessage& stored, const Walk& walk) const
{
    const Hold hold = holders_->of(stored, walk.respect());
    if (hold.later == Hold::Later::All ||
        (hold.kind == Holder::Kind::Bridge && hold.later == Hold::Later::OfRecipient &&
         walk.rule.namesOneRecipient()))
        return Keep::AllLater;
    if (!hold)
        return Keep::None;
    return hold.isAwaited() || hold.kind == Holder::Kind::Inbox ? Keep::Awhile : Keep::This;
}

void RetentionScan::Passed::add(const StoredMessage& stored, bool isAudit)
{
    const bool lasts = isAudit && audit.through == all.through;
    all = {stored.seq, all.messages + 1, all.bytes + contentBytes(stored.message)};
    audit = lasts ? all : audit;
}

void RetentionScan::Passed::skipTo(Seq seq)
{
    if (!all.through)
        return;
    audit.through = audit.through == all.through ? seq : audit.through;
    all.through = seq;
}

void RetentionScan::Passed::beginRest(UnixTime now)
{
    if (rest > Duration{})
        return;
    restBegan = now;
    rest = std::chrono::microseconds((all.messages - audit.messages) * restMicrosPerMessage +
                                     (all.bytes - audit.bytes) / restBytesPerMicro +
                                     sparsePages * restMicrosPerSparsePage);
    if (rest < shortestRest)
        comeBack();
}

bool RetentionScan::Passed::hasRested(UnixTime now, LogIndex applied) const
{
    const Duration due = applied == seenAt && !isTimed ? std::max(rest, idleRest) : rest;
    return rest > Duration{} && (now < restBegan || now >= restBegan + due);
}

bool RetentionScan::goThrough(const Page& page, Walk& walk, Passed& passed, RemovalDraft& draft)
{
    for (const StoredMessage& stored : page.messages) {
        // Not beyond what this call finds: it is still there, and its removal may be lost.
        if (draft.empty())
            passed.skipTo(stored.seq.previous());
        const bool mayBeOlderLater =
            walk.rule.limits.age > Duration{} && isFromWrongClock(stored.message.receiveTs, stamp_);
        const Keep keep = walk.wants(stored) ? whatStays(stored, walk)
                          : mayBeOlderLater  ? Keep::Awhile
                                             : Keep::AllLater;
        if (keep == Keep::AllLater)
            return false;
        walk.takes(stored);
        passed.isTimed = passed.isTimed || keep == Keep::Awhile;
        if (const bool isAudit = walk.sparesAsAudit(stored); isAudit || keep != Keep::None) {
            if (draft.empty())
                passed.add(stored, isAudit);
        } else if (!draft.take(stored)) {
            return true;
        }
    }
    if (draft.empty())
        passed.skipTo(page.scannedThrough);
    return page.more;
}

/// From the oldest on, since what is older goes first whichever limit is passed.
Result<bool> RetentionScan::go(Walk& walk, RemovalDraft& draft)
{
    Passed& passed = passed_[walk.rule.scope()];
    const LogIndex applied = store_.applied().index;
    if (passed.hasRested(walk.now, applied))
        passed.comeBack();
    if (passed.all.messages == passed.audit.messages)
        passed.seenAt = applied;
    walk.messages -= std::min(walk.messages, passed.all.messages);
    walk.bytes -= std::min(walk.bytes, passed.all.bytes);
    PageQuery query;
    query.after = std::max(walk.after, passed.all.through);
    query.limit = pageMessages;
    query.bytesMax = pageBytes;
    walk.rule.select(query);
    for (bool goesOn = walk.rule.limits.age > Duration{} || walk.passesCounts(); goesOn;) {
        if (pagesLeft_ == 0 || draft.isFull())
            return true;
        --pagesLeft_;
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        if (draft.empty() && !passed.all.through)
            walk.after =
                page->messages.empty() ? page->scannedThrough : page->messages.front().seq.previous();
        goesOn = goThrough(*page, walk, passed, draft);
        if (goesOn && draft.empty() && passed.all.messages > passed.audit.messages && isSparse(*page))
            ++passed.sparsePages;
        query.after = page->scannedThrough;
    }
    passed.beginRest(walk.now);
    return false;
}

bool RetentionScan::Walk::passesCounts() const
{
    const RetentionLimits& limits = rule.limits;
    if (limits.isQuota)
        return false;
    return (limits.messages > 0 && messages > limits.messages) || (limits.bytes > 0 && bytes > limits.bytes);
}

Respect RetentionScan::Walk::respect() const
{
    // The age of a delayed message counts from when it is due.
    return {.dueAfter = passesCounts() ? now : now - rule.limits.age, .hooks = !rule.namesOneRecipient()};
}

bool RetentionScan::Walk::wants(const StoredMessage& stored) const
{
    const RetentionLimits& limits = rule.limits;
    const bool tooOld = limits.age > Duration{} && stored.message.receiveTs + limits.age <= now;
    return (tooOld || passesCounts()) && stored.delivery;
}

bool RetentionScan::Walk::takes(const StoredMessage& stored)
{
    if (!wants(stored))
        return false;
    messages -= std::min<std::uint64_t>(messages, 1);
    bytes -= std::min(bytes, contentBytes(stored.message));
    return true;
}

void RetentionScan::removed(const std::string& scope, const RemovedMessage& message)
{
    if (const auto passed = passed_.find(scope); passed != passed_.end()) {
        for (Spared* spared : {&passed->second.audit, &passed->second.all}) {
            if (message.seq > spared->through)
                continue;
            spared->messages -= std::min<std::uint64_t>(spared->messages, 1);
            spared->bytes -= std::min(spared->bytes, message.bytes);
        }
    }
    const auto counted = counts_.find(scope);
    if (counted == counts_.end() || message.seq > counted->second.through)
        return;
    counted->second.outdated.erase(message.seq);
    if (auto& last = counted->second.last)
        last->removed(message);
    --counted->second.messages;
    counted->second.bytes -= message.bytes;
}

void RetentionScan::removed(std::span<const RemovedMessage> messages)
{
    const std::string ofCluster = RetentionRule().scope();
    for (const RemovedMessage& message : messages) {
        removed(ofCluster, message);
        if (counts_.empty())
            continue;
        if (const std::string own = RetentionRule{message.recipient, {}}.scope(); !prefixes_.contains(own))
            removed(own, message);
        for (const auto& [scope, rule] : prefixes_) {
            if (rule.covers(message.recipient))
                removed(scope, message);
        }
        filters_.match(message.recipient, [&](const std::string& scope) { removed(scope, message); });
    }
}

} // namespace dsmsg::messaging
