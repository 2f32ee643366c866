// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/owners/Ownership.h"

#include "core/messaging/owners/OwnerNames.h"

namespace dsmsg::messaging {

namespace {

std::string ownerOfEndpoint(const QueueRule& rule)
{
    return rule.isEndpoint() ? Endpoint::decoded(rule.endpoint).owner : std::string();
}

} // namespace

void Ownership::beginCommand(const CommandRules& rules, UnixTime stamp)
{
    keepsOwners_ = rules.keepsOwners;
    fixesPurges_ = rules.fixesPurges;
    keepsOwed_ = rules.keepsOwed;
    stamp_ = stamp;
    if (!keepsOwners_ || std::exchange(isInStep_, true))
        return;
    // A node that does this again after a restart changes nothing, because every command keeps both true.
    if (owners_.wasUsed())
        dismissOwnersWithoutToken({}, {}); // a restore can leave tokens out
    else
        adoptEarlierThings();
}

/// Endpoints and sessions of earlier releases name their token. Other things go to their next user.
void Ownership::adoptEarlierThings()
{
    for (const auto& [name, head] : queues_.ledger().all())
        give(Thing::queue(name), ownerOfEndpoint(head.rule));
    sessions_.noteOwners(*access_, stamp_);
}

void Ownership::adoptQueuesOf(const Token& token)
{
    const Token reader = readerOf(namesOfNobodyElse(namesOf(token), *access_, token.name));
    for (const auto& [name, head] : queues_.ledger().all()) {
        if (name != everybody && reader.may(Act::Read, name) &&
            owners_.ownerOf(Thing::queue(name)).number == 0)
            give(Thing::queue(name), token.name);
    }
}

bool Ownership::setQueue(const SetQueue& order)
{
    if (!keepsOwners_ || !order.rule || !order.rule->isEndpoint())
        return queues_.carryOut(order);
    // An endpoint that goes on by an administrator's rights still ends with its customer.
    const queues::QueueHead* head = queues_.ledger().find(order.queue);
    const std::string before = head != nullptr ? ownerOfEndpoint(head->rule) : std::string();
    if (!queues_.carryOut(order))
        return false;
    if (const std::string after = ownerOfEndpoint(*order.rule); after != before && !after.empty())
        give(Thing::queue(order.queue), after);
    return true;
}

Result<OrderOutcome> Ownership::setBridge(const SetBridge& order)
{
    const bool isNew = order.bridge && !bridges_.all()->contains(order.name);
    if (auto why = isNew ? owners_.refusal(*access_, order.by, Possession::Bridge, bridges_.all()->size())
                         : std::nullopt)
        return OrderOutcome::refused(std::move(*why));
    const auto part = bridges_.set(order);
    if (!part)
        return OrderOutcome{false, {}, true};
    if (auto set = store_.setPart(*part); !set)
        return set.error();
    const Thing thing{Possession::Bridge, order.name};
    bridges_.all()->contains(order.name) ? owners_.noteUse(thing, order.by, *access_, stamp_)
                                         : owners_.release(thing);
    return OrderOutcome{true};
}

bool Ownership::claim(const Claim& order)
{
    const Thing& thing = order.thing;
    if (thing.kind == Possession::Queue && queues_.ledger().find(thing.name) != nullptr) {
        owners_.noteUse(thing, order.token, *access_, stamp_);
        return true;
    }
    const auto [queue, name] = thing.scheduleNames();
    if (thing.kind != Possession::Schedule || !queues_.schedules().of(queue).contains(name))
        return false;
    give(thing, order.token); // its message and its times are this token's now
    return true;
}

void Ownership::dismissOwnersWithoutToken(std::string_view prefix, Token former)
{
    for (std::string& name : owners_.tokensWith(prefix)) {
        former.name = std::move(name);
        if (former.name != nodeAdministrator && !access_->named(former.name))
            owners_.leave(former, stamp_, {});
    }
}

void Ownership::revoked(const Token& token, Seq lastSeq)
{
    owners_.leave(token, stamp_, fixesPurges_ ? lastSeq : Seq());
    if (token.name == anyCertifiedUser)
        dismissOwnersWithoutToken(userPrefix, token);
}

std::optional<Error> Ownership::depart(const Departure& order, Seq lastSeq)
{
    const TokenPtr token = order.token.empty() ? nullptr : access_->named(order.token);
    Owner leaver = order.token.empty() ? owners_.owner(order.number) : Owner();
    if (!token && !leaver.left)
        return Error{Error::Kind::NotFound,
                     order.token.empty()
                         ? "there are no orphans with that id; dsmsg token orphans lists the ids"
                         : "there is no token named \"" + order.token +
                               "\"; dsmsg token orphans lists what revoked tokens have left"};
    if (auto why = token ? access_->objection({order.token, std::nullopt}) : std::nullopt)
        return why;
    if (token && access_->size() == 1 && !token->isUser())
        return Error{
            Error::Kind::Refused,
            "this is the last token, and a cluster without tokens has no owners; revoke it without handing over or purging"};
    if (token && token->name == anyCertifiedUser)
        return Error{Error::Kind::Refused,
                     "each certificate is a separate owner; remove this user, and see dsmsg token orphans"};
    if (!order.heir.empty() && (order.heir == order.token || !access_->named(order.heir)))
        return Error{Error::Kind::Invalid, "there is no other token named \"" + order.heir +
                                               "\" to hand over to; see dsmsg token list"};
    if (leaver.isPurged && !order.heir.empty())
        return Error{Error::Kind::Refused, "these things are being purged already"};

    if (token) {
        adoptQueuesOf(*token);
        leaver = owners_.leave(*token, stamp_, fixesPurges_ ? lastSeq : Seq(), true);
    }
    leaver.work = Owner::Work::Things;
    leaver.heir = order.heir;
    leaver.isPurged = order.heir.empty();
    if (leaver.isPurged)
        leaver.names = namesOfNobodyElse(std::move(leaver.names), *access_, order.token);
    owners_.put(leaver);
    return std::nullopt;
}

Result<void> Ownership::abandonBridge(const std::string& name, bool forgets)
{
    const auto known = bridges_.all()->find(name);
    SetBridge order{name, std::nullopt};
    if (!forgets && known != bridges_.all()->end()) {
        Bridge& report = order.bridge.emplace(known->second);
        report.needed = report.needed && keepsOwed_;
        report.trouble = "its token is revoked; give it a new one, or forget the bridge";
        report.moved = report.failures = report.lost = 0; // a report adds to these
    }
    const auto outcome = setBridge(order);
    return outcome ? Result<void>() : outcome.error();
}

Result<void> Ownership::windUp(const Owner& leaver, const Thing& thing, std::vector<JobChange>& changes)
{
    const std::string keeper = owners_.keeperOf(thing);
    if (thing.kind == Possession::Session) {
        for (std::string& queue : sessions_.handOver(thing.name, keeper, *access_, stamp_))
            changes.push_back({std::move(queue), {}, true, {}, {}, {}});
        return {};
    }
    if (const TokenPtr heir = thing.kind == Possession::Endpoint ? access_->named(keeper) : nullptr;
        heir && heir->administers()) {
        owners_.release(thing); // as if it had made the endpoint
        return {};
    }
    // A shared subscription lasts as long as it has members, whoever has made it.
    if (!keeper.empty() || (thing.kind == Possession::Queue && thing.name.starts_with(sharePrefix)))
        give(thing, keeper);
    else if (thing.kind == Possession::Bridge)
        return abandonBridge(thing.name, leaver.isPurged);
    else if (thing.kind == Possession::Cursor && leaver.isPurged)
        return cursors_.remove(thing.name);
    else if (thing.kind == Possession::Retained && leaver.isPurged)
        sessions_.clearRetained(thing.name);
    return {};
}

Result<void> Ownership::upkeep(const OwnerUpkeep& order, Seq lastSeq, std::vector<JobChange>& changes)
{
    Owner leaver = owners_.owner(order.number);
    if (!leaver.left || leaver.work != order.work)
        return {};
    for (const Thing& thing : order.things) {
        if (auto done = owners_.ownerOf(thing).number == leaver.number ? windUp(leaver, thing, changes)
                                                                       : Result<void>();
            !done)
            return done;
    }
    leaver = owners_.owner(order.number);
    // What has come meanwhile must be handed over or ended, too, so the leader goes through the rest again.
    if (!order.isLast || leaver.count(Possession::Session) > 0 ||
        (!leaver.heir.empty() && !leaver.ownsNothing()))
        return {};
    const bool hasMessages = order.work == Owner::Work::Things && leaver.isPurged && !leaver.names.empty();
    leaver.work = hasMessages ? Owner::Work::Messages : Owner::Work::None;
    leaver.isPurged = hasMessages;
    // An owner that has left before 2.0 has no extent until it is purged.
    if (!fixesPurges_ || (hasMessages && !leaver.through))
        leaver.through = lastSeq;
    owners_.put(leaver);
    return {};
}

} // namespace dsmsg::messaging
