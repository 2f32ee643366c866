// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/disk/DiskLocks.h"

#include <algorithm>
#include <span>

#include <sqlite3.h>

namespace dsmsg::testing {

bool DiskLocks::lock(Holder holder, int level)
{
    int others = SQLITE_LOCK_NONE;
    for (const auto& [other, held] : levels_) {
        if (other != holder)
            others = std::max(others, held);
    }
    int& own = levels_[holder];
    if (own >= level)
        return true;
    if (level == SQLITE_LOCK_SHARED ? others >= SQLITE_LOCK_PENDING : others >= SQLITE_LOCK_RESERVED)
        return false;
    if (level == SQLITE_LOCK_EXCLUSIVE && others != SQLITE_LOCK_NONE) {
        own = SQLITE_LOCK_PENDING; // no new reader begins
        return false;
    }
    own = level;
    return true;
}

void DiskLocks::unlock(Holder holder, int level)
{
    int& own = levels_[holder];
    own = std::min(own, level);
}

bool DiskLocks::isReserved() const
{
    return std::ranges::any_of(levels_, [](const auto& each) { return each.second >= SQLITE_LOCK_RESERVED; });
}

bool DiskLocks::lockShared(Holder holder, int first, int count, bool exclusively)
{
    const auto slots =
        std::span(slots_).subspan(static_cast<std::size_t>(first), static_cast<std::size_t>(count));
    const bool isFree = std::ranges::all_of(slots, [&](const Slot& slot) {
        const bool isRead =
            std::ranges::any_of(slot.readers, [&](Holder reader) { return reader != holder; });
        return (slot.writer == nullptr || slot.writer == holder) && !(exclusively && isRead);
    });
    if (!isFree)
        return false;
    for (Slot& slot : slots) {
        if (exclusively)
            slot.writer = holder;
        else if (std::ranges::find(slot.readers, holder) == slot.readers.end())
            slot.readers.push_back(holder);
    }
    return true;
}

void DiskLocks::unlockShared(Holder holder, int first, int count)
{
    for (Slot& slot :
         std::span(slots_).subspan(static_cast<std::size_t>(first), static_cast<std::size_t>(count))) {
        std::erase(slot.readers, holder);
        if (slot.writer == holder)
            slot.writer = nullptr;
    }
}

void* DiskLocks::region(Holder holder, std::size_t number, std::size_t bytes, bool add)
{
    users_.insert(holder);
    while (add && regions_.size() <= number)
        regions_.push_back(std::make_unique<char[]>(bytes)); // zeros
    return hasRegion(number) ? regions_[number].get() : nullptr;
}

void DiskLocks::unmap(Holder holder)
{
    unlockShared(holder, 0, static_cast<int>(slots_.size()));
    users_.erase(holder);
    if (users_.empty())
        regions_.clear();
}

void DiskLocks::forget(Holder holder)
{
    unmap(holder);
    levels_.erase(holder);
}

} // namespace dsmsg::testing
