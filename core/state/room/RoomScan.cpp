// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/RoomScan.h"

#include "core/state/StateMachine.h"
#include "core/state/room/AccountTrim.h"

namespace dsmsg::messaging {

namespace {

/// So many of the largest pinned accounts are visited in every search, and as many of the others in turn.
constexpr std::size_t pinnedPerSearch = 6;
constexpr std::uint64_t urgentPercent = 3;

std::uint64_t usedOutsideRows(const StateMachine& machine)
{
    return machine.accounts().bytes() + idBytesOf(machine.applied());
}

} // namespace

std::uint64_t usedOfRoom(const StateMachine& machine)
{
    return usedOutsideRows(machine) + machine.queues().otherRowBytes();
}

bool RoomScan::isUrgent() const
{
    const Room& room = machine_.room();
    if (!room.isSet() || room != searched_)
        return room.isSet();
    const std::uint64_t limit = std::max(room.percent(fullPercent), usedAfter_ + room.percent(urgentPercent));
    // This runs for every entry. The first sum is quick, and counts the rows of messages twice.
    return usedOutsideRows(machine_) + machine_.queues().rowBytes() > limit && usedOfRoom(machine_) > limit;
}

Result<bool> RoomScan::trim(RoomSearch& search, std::span<AccountNeed> needs)
{
    const Room& room = machine_.room();
    std::uint64_t history = 0; // or not known to be needed
    for (const AccountNeed& need : needs)
        history += excessOf(need.account->size(), need.bytes);
    const std::size_t turns = needs.size() / pinnedPerSearch + 1;
    std::uint64_t level = 0; // the size of the largest account that has history left
    bool hasFound = false;
    for (std::size_t rank = 0; rank < needs.size(); ++rank) {
        AccountNeed& need = needs[rank];
        const Account& account = *need.account;
        const std::uint64_t wanted = excessOf(usedAfter_, room.percent(trimmedPercent));
        if (wanted == 0 || search.isOver() || account.size() < level)
            return wanted > 0;
        const std::uint64_t unknown = excessOf(account.size(), need.bytes);
        const std::uint64_t surplus = excessOf(history, room.percent(historyPercent));
        const bool isDue = rank < pinnedPerSearch || hasFound || (rank + searches_) % turns == 0;
        if ((unknown == 0 || surplus == 0) && (need.bytes == 0 || !isDue))
            continue;
        // Down to the size of the next account, but in large steps.
        const std::uint64_t next = rank + 1 < needs.size() ? needs[rank + 1].account->size() : 0;
        const std::uint64_t share = std::max(account.size() - next, account.size() / 4);
        AccountTrim visit(search, account, account.withoutRows(wanted),
                          account.withoutRows(std::min(share, surplus)));
        Result<void> done = isDue ? visit.recheck() : Result<void>();
        if (done)
            done = visit.advance();
        if (!done)
            return done.error();
        const std::uint64_t needed = account.needWith(visit.needed());
        hasFound = needed < need.bytes;
        usedAfter_ = excessOf(usedAfter_, account.withRows(visit.freed()));
        const bool isMostlyNew = visit.needed() > 2 * account.walk.pinned;
        need = {&account, needed, isMostlyNew ? Holder::Kind::Ordering : account.walk.holder.kind};
        const std::uint64_t left = excessOf(account.size(), account.withRows(visit.taken()));
        history = history - unknown + excessOf(left, need.bytes);
        level = history <= room.percent(historyPercent) ? 0 : std::max(level, visit.isUsedUp() ? 0 : left);
    }
    return search.isOver() || (level > 0 && usedAfter_ > room.percent(trimmedPercent));
}

Result<RetentionScan::Found> RoomScan::find(Holders& holders, UnixTime now, RemovalQuota quota)
{
    constexpr std::uint64_t bytesPerWork = 4096;
    const Room& room = machine_.room();
    const RoomAccounts& accounts = machine_.accounts();
    searched_ = room;
    const std::uint64_t used = usedAfter_ = usedOfRoom(machine_);
    const std::uint64_t limit =
        room.percent(std::exchange(isTrimming_, false) ? trimmedPercent : fullPercent);
    if (!accounts.isCounted() || usedAfter_ <= limit) {
        gate_.reset();
        return RetentionScan::Found();
    }
    ++searches_;
    std::vector<AccountNeed> needs;
    for (const Account* account : accounts.largest())
        needs.push_back({account, account->needWith(account->walk.pinned), account->walk.holder.kind});
    RoomSearch search{accounts,
                      reader_,
                      holders,
                      respectOfRoom(now),
                      RemovalDraft(quota),
                      4 * quota.messages + quota.bytes / bytesPerWork};
    const auto more = trim(search, needs);
    if (!more)
        return more.error();
    const auto gate = gateFor(room, used, idBytesOf(machine_.applied()), needs);
    // An empty queue has no account. Its next message opens one, so no wider account speaks for it.
    const auto isWideAndRefused = [&](const AccountNeed& need) {
        return need.account->isWide() && gate->refuses(need.account->name);
    };
    if (gate && (gate->refusesUnlisted || std::ranges::any_of(needs, isWideAndRefused))) {
        for (const auto& [name, queue] : machine_.queues().ledger().all())
            gate->accounts.try_emplace(name);
    }
    gate_ = gate;
    std::vector<SeqRange> ranges = search.draft.ranges();
    isTrimming_ = *more || countOf(ranges) < search.draft.size();
    return RetentionScan::Found{std::move(ranges), isTrimming_};
}

} // namespace dsmsg::messaging
