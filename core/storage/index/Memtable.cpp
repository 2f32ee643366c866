// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/index/Memtable.h"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

#include "core/base/Assert.h"

namespace dsmsg::storage {

namespace {
constexpr std::size_t slotsAtStart = 1024;
constexpr std::size_t eighthsFullMax = 5;
constexpr std::uint32_t empty = UINT32_MAX;

/// Other bits than those that choose the slot.
std::uint32_t tagOf(std::uint64_t low)
{
    return static_cast<std::uint32_t>(low >> 32);
}
} // namespace

Memtable::Memtable(std::size_t expected)
    : table_(std::max(slotsAtStart, std::bit_ceil(expected * 8 / eighthsFullMax)), Slot{0, empty})
{
    entries_.reserve(table_.size() / 8 * eighthsFullMax);
}

void Memtable::place(std::uint32_t position)
{
    const std::size_t mask = table_.size() - 1;
    const std::uint64_t low = entries_[position].key.low;
    std::size_t slot = low & mask;
    while (table_[slot].position != empty)
        slot = (slot + 1) & mask;
    table_[slot] = {tagOf(low), position};
}

void Memtable::rebuild(std::size_t slots)
{
    table_.assign(slots, Slot{0, empty});
    for (std::size_t position = 0; position < entries_.size(); ++position)
        place(static_cast<std::uint32_t>(position));
}

void Memtable::add(const IndexEntry& entry)
{
    if (entries_.size() >= table_.size() / 8 * eighthsFullMax)
        rebuild(table_.size() * 2);
    entries_.push_back(entry);
    place(static_cast<std::uint32_t>(entries_.size() - 1));
}

std::optional<Seq> Memtable::find(const IndexKey& key) const
{
    const std::size_t mask = table_.size() - 1;
    const std::uint32_t tag = tagOf(key.low);
    std::optional<Seq> found;
    for (std::size_t slot = key.low & mask; table_[slot].position != empty; slot = (slot + 1) & mask) {
        if (table_[slot].tag == tag && entries_[table_[slot].position].key == key)
            found = std::max(found.value_or(Seq()), entries_[table_[slot].position].seq);
    }
    return found;
}

void Memtable::truncate(std::size_t size)
{
    DSMSG_ASSERT(size <= entries_.size(), "a rollback cannot bring back entries");
    if (size == entries_.size())
        return;
    entries_.resize(size);
    rebuild(table_.size());
}

/// A bucket sort: keys are uniform, so their first bits leave only a few in each bucket.
std::vector<IndexEntry> Memtable::sorted() const
{
    constexpr int bucketBits = 14;
    const auto bucketOf = [](const IndexEntry& entry) { return entry.key.high >> (64 - bucketBits); };
    std::vector<std::uint32_t> ends(std::size_t(1) << bucketBits);
    for (const IndexEntry& entry : entries_)
        ++ends[bucketOf(entry)];
    std::exclusive_scan(ends.begin(), ends.end(), ends.begin(), 0U);
    std::vector<IndexEntry> entries(entries_.size());
    for (const IndexEntry& entry : entries_)
        entries[ends[bucketOf(entry)]++] = entry;
    std::uint32_t begin = 0;
    for (const std::uint32_t end : ends)
        std::sort(entries.begin() + std::exchange(begin, end), entries.begin() + end, sortsBefore);
    return entries;
}

} // namespace dsmsg::storage
