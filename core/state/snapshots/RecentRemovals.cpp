// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/snapshots/RecentRemovals.h"

#include <algorithm>

namespace dsmsg::messaging {

void RecentRemovals::add(Kind kind, std::span<const SeqRange> ranges)
{
    for (const SeqRange& range : ranges)
        pending_.push_back({range, kind});
}

void RecentRemovals::committed()
{
    if (pending_.empty())
        return;
    items_.insert(items_.end(), pending_.begin(), pending_.end());
    pending_.clear();
    if (items_.size() > rangesMax_)
        drop(items_.size() - rangesMax_ / 2);
}

void RecentRemovals::drop(std::size_t count)
{
    constexpr std::size_t hullsMax = 32;
    SeqRange hull = items_.front().seqs;
    for (std::size_t n = 0; n < count; ++n, items_.pop_front())
        hull = hullOf(hull, items_.front().seqs);
    first_ += count;
    dropped_.push_back({hull, first_});
    if (dropped_.size() > hullsMax) {
        dropped_[1].hull = hullOf(dropped_[0].hull, dropped_[1].hull);
        dropped_.pop_front();
    }
}

RecentRemovals::Changes RecentRemovals::since(Serial serial, Seq through) const
{
    const auto add = [through](std::vector<SeqRange>& ranges, SeqRange range) {
        if (range.first <= through)
            ranges.push_back({range.first, std::min(range.end(), through.next()) - range.first});
    };
    Changes changes;
    for (const Dropped& dropped : dropped_) {
        if (dropped.end > serial)
            add(changes.unknown, dropped.hull);
    }
    for (std::size_t n = std::max(serial, first_) - first_; n < items_.size(); ++n)
        add(items_[n].kind == Kind::Removed ? changes.removed : changes.forgotten, items_[n].seqs);
    for (std::vector<SeqRange>* ranges : {&changes.removed, &changes.forgotten, &changes.unknown})
        normalise(*ranges);
    return changes;
}

} // namespace dsmsg::messaging
