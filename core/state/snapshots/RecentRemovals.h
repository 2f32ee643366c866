// SPDX-License-Identifier: GPL-3.0-or-later
//
// The seqs that were removed or forgotten lately, for readers of snapshots: an earlier piece may still hold
// those messages. The list is bounded, and only saves work. For the items that it drops it keeps a covering
// range, in which SnapshotSource checks the store instead.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include "core/messaging/SeqSet.h"

namespace dsmsg::messaging {

class RecentRemovals
{
public:
    /// Counts the ranges that were ever added.
    using Serial = std::uint64_t;

    enum class Kind : std::uint8_t
    {
        Removed,
        Forgotten
    };

    /// Each list ascends, and its ranges do not overlap.
    struct Changes
    {
        std::vector<SeqRange> removed;
        std::vector<SeqRange> forgotten;
        std::vector<SeqRange> unknown; ///< further changes may lie here
    };

    explicit RecentRemovals(std::size_t rangesMax)
        : rangesMax_(rangesMax)
    {
    }

    // Call these at the beginning of a transaction, within it, and at its end.
    void begin() { pending_.clear(); }
    void add(Kind kind, std::span<const SeqRange> ranges);
    void committed();

    Serial serial() const { return first_ + items_.size(); }
    /// The changes to messages up to `through` that were committed since serial() was `serial`.
    Changes since(Serial serial, Seq through) const;

private:
    struct Item
    {
        SeqRange seqs;
        Kind kind = Kind::Removed;
    };
    struct Dropped
    {
        SeqRange hull;
        Serial end = 0;
    };

    void drop(std::size_t count);

    const std::size_t rangesMax_;
    std::vector<Item> pending_;
    std::deque<Item> items_;
    Serial first_ = 0;            ///< the serial of the first of `items_`
    std::deque<Dropped> dropped_; ///< covers all items before `first_`
};

} // namespace dsmsg::messaging
