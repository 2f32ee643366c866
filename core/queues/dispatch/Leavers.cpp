// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Leavers.h"

#include "core/messaging/owners/OwnerNames.h"
#include "core/queues/dispatch/QueueRemoval.h"

namespace dsmsg::queues {

namespace {

bool hasHadJobs(const QueueHead& queue)
{
    return queue.leases != 0 || queue.totals != JobTotals();
}

} // namespace

bool Leavers::outlastsPurge(const Owner& leaver, const Thing& thing) const
{
    if (!leaver.isPurged || (thing.kind != Possession::Queue && thing.kind != Possession::Cursor) ||
        !batch_.state().owners().isOrphan(thing) ||
        messaging::readerOf(leaver.names).may(messaging::Act::Read, thing.name))
        return false;
    if (thing.kind == Possession::Cursor) { // one that cannot be read stays
        const auto cursor = batch_.reader().cursor(thing.name);
        const auto filter = batch_.reader().inboxFilter(thing.name);
        return !cursor || !filter || (!*filter && cursor->value_or(Seq()));
    }
    const QueueHead* queue = batch_.ledger().find(thing.name);
    return queue != nullptr && !queue->rule.filter && hasHadJobs(*queue);
}

bool Leavers::decide(const Owner& leaver, const Thing& thing)
{
    if (thing.kind != Possession::Schedule && !isQueue(thing.kind))
        return true;
    const bool namesOwner = isQueue(thing.kind) && traitsOf(thing.name).namesOwner;
    const bool isPurged = leaver.isPurged && batch_.state().owners().isOrphan(thing) &&
                          traitsOf(thing.name).origin != QueueTraits::Origin::Subscription;
    if (!isPurged && (!namesOwner || leaver.heir.empty())) {
        if (namesOwner)
            kinds_.orphaned(thing.name);
        return true;
    }
    if (thing.kind == Possession::Schedule) {
        const auto [queue, name] = thing.scheduleNames();
        Decision& decision = batch_.decision(queue);
        if (!decision.maySetSchedule(name))
            return false;
        decision.isExclusive = true;
        decision.operations.emplace_back(SetSchedule{queue, name, std::nullopt});
        return true;
    }
    Decision& decision = batch_.decision(thing.name);
    if (!decision.isUndisturbed())
        return false;
    if (isPurged) {
        // Messages after its reach may be those of the name's next owner.
        if (const QueueHead* queue = decision.head)
            removeQueue(batch_, decision, hasHadJobs(*queue) ? queue->reach : Seq());
        else
            batch_.setRule(decision, std::nullopt);
        return true;
    }
    const messaging::TokenPtr heir = batch_.machine().access()->named(leaver.heir);
    batch_.setRule(decision, QueueKinds::handedOver(
                                 decision.rule(), heir && heir->administers() ? std::string() : leaver.heir));
    return true;
}

messaging::OwnerUpkeep Leavers::goThrough(const Owner& leaver, std::size_t& left)
{
    messaging::OwnerUpkeep upkeep{leaver.number};
    for (; left > 0 && batch_.hasRoom(); --left) {
        auto thing = batch_.state().owners().thingAfter(leaver.number, last_);
        // Retained topics come last. They can be very many, and as orphans they need no step.
        upkeep.isLast =
            !thing || (thing->kind == Possession::Retained && !leaver.isPurged && leaver.heir.empty());
        if (!thing || upkeep.isLast)
            break;
        if (outlastsPurge(leaver, *thing)) {
            last_ = std::move(*thing);
            continue;
        }
        if (!decide(leaver, *thing))
            break;
        hasRemoved_ = leaver.isPurged;
        batch_.used().noteBytes += thing->name.size();
        last_ = upkeep.things.emplace_back(std::move(*thing));
    }
    return upkeep;
}

void Leavers::advance(DecidedBatch& decided)
{
    constexpr std::size_t stepsMax = 500;
    const OwnerLedger& owners = batch_.state().owners();
    if (!owners.hasLeavers())
        return;
    std::uint64_t after = unfinished_ != 0 ? unfinished_ - 1 : 0;
    for (std::size_t left = stepsMax; left > 1;) {
        const Owner leaver = owners.leaverAfter(after, Owner::Work::Things);
        if (leaver.number != std::exchange(unfinished_, leaver.number)) {
            last_ = {Possession::Session, {}};
            hasRemoved_ = false;
        }
        if (leaver.number == 0)
            return;
        messaging::OwnerUpkeep upkeep = goThrough(leaver, --left);
        const bool isFinished = upkeep.isLast;
        upkeep.isLast = isFinished && !hasRemoved_;
        if (upkeep.isLast || !upkeep.things.empty()) {
            decided.isExclusive = true;
            decided.operations.emplace_back(std::move(upkeep));
        }
        if (!isFinished)
            return;
        after = std::exchange(unfinished_, 0);
    }
}

} // namespace dsmsg::queues
