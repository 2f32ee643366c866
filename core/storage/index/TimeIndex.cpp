// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/index/TimeIndex.h"

#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

Result<void> TimeIndex::load()
{
    const auto end = table_.end();
    if (!end)
        return end.error();
    open_ = {*end};
    return {};
}

Result<void> TimeIndex::passTo(Seq end)
{
    for (TimeBlock block; (block = TimeBlock::with(open_.next, 0)).seqs().end() <= end;) {
        // A gap may be of any length, so it gets the largest blocks that fit. They need none below them.
        while (block.height + 1 < TimeBlock::heights) {
            const TimeBlock above = TimeBlock::with(open_.next, block.height + 1);
            if (above.seqs().first != open_.next || above.seqs().end() > end)
                break;
            block = above;
        }
        if (auto stored = table_.append(block, open_.spans); !stored)
            return stored;
        open_ = {block.seqs().end()};
    }
    open_.next = std::max(open_.next, end);
    return {};
}

Result<void> TimeIndex::add(const messaging::BatchRecord& batch)
{
    if (batch.firstSeq != open_.next)
        return {};
    for (std::span<const UnixTime> rest = batch.times; !rest.empty();) {
        const std::size_t count =
            std::min<std::size_t>(rest.size(), TimeBlock::with(open_.next, 0).seqs().end() - open_.next);
        for (const UnixTime time : rest.first(count))
            open_.spans.add(time);
        if (auto passed = passTo(open_.next + count); !passed)
            return passed;
        rest = rest.subspan(count);
    }
    return {};
}

Result<void> TimeIndex::step()
{
    constexpr std::size_t stepBytes = 256 * 1024;
    constexpr std::size_t rowCostBytes = 256;
    std::size_t bytes = 0;
    // No row is written while the batches are read.
    std::vector<std::pair<Seq, UnixTime>> times;
    Seq end = open_.next;
    auto done = batches_.forEach(open_.next, [&](const BatchRow& row) -> Result<bool> {
        const auto batch = unpackBatch(row.firstSeq, row.count, row.segments);
        if (!batch)
            return batch.error();
        const auto read =
            batch->forEach(open_.next, [&](Seq seq, const auto&, const messaging::MessageView& message) {
                if (!message.remnantOf)
                    times.emplace_back(seq, message.correctedTs());
                return true;
            });
        end = row.endSeq();
        bytes += viewOf(row.segments).size() + rowCostBytes;
        return read ? Result<bool>(bytes < stepBytes) : read.error();
    });
    for (auto time = times.begin(); done && time != times.end(); ++time) {
        done = passTo(time->first);
        open_.spans.add(time->second);
        if (done)
            done = passTo(time->first.next());
    }
    return done ? passTo(end) : done;
}

Result<void> TimeIndex::forget(std::span<const messaging::SeqRange> ranges)
{
    for (Seq next; !ranges.empty(); ranges = messaging::rangesFrom(ranges, next)) {
        const auto found = batches_.boundsContaining(std::max(next, ranges.front().first));
        if (!found)
            return found.error();
        const BatchBounds row = found->value_or(BatchBounds{ranges.back().end()});
        next = row.endSeq();
        if (row.bytes != gapBytes)
            continue;
        if (auto removed = table_.removeWithin({row.firstSeq, std::min(next, open_.next) - row.firstSeq});
            !removed)
            return removed;
    }
    return {};
}

} // namespace dsmsg::storage
