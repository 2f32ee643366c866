// SPDX-License-Identifier: GPL-3.0-or-later
//
// The newest ids, in memory: entries in the order they came and an open-addressed table of positions into
// them. The order of arrival is what makes a rollback exact: truncate() forgets everything added since.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/storage/index/IndexEntry.h"

namespace dsmsg::storage {

class Memtable
{
public:
    /// The table grows beyond `expected` entries by rehashing.
    explicit Memtable(std::size_t expected = 0);

    void add(const IndexEntry& entry);
    /// The greatest seq of that key.
    std::optional<Seq> find(const IndexKey& key) const;
    [[gnu::always_inline]] void prefetch(const IndexKey& key) const
    {
        __builtin_prefetch(&table_[key.low & (table_.size() - 1)]);
    }
    std::size_t size() const { return entries_.size(); }
    /// Keeps the first `size` entries; at most size().
    void truncate(std::size_t size);
    std::vector<IndexEntry> sorted() const;

private:
    struct Slot
    {
        std::uint32_t
            tag; ///< some bits of the key, so that a new id is told from others without touching them
        std::uint32_t position; ///< in entries_
    };

    void place(std::uint32_t position);
    void rebuild(std::size_t slots);

    std::vector<IndexEntry> entries_;
    std::vector<Slot> table_; ///< a power of two, never much more than half full
};

} // namespace dsmsg::storage
