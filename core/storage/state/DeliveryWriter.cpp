// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/state/DeliveryWriter.h"

#include <algorithm>
#include <utility>

namespace dsmsg::storage {

using messaging::DeliveryRun;
using messaging::SeqRange;

namespace {

/// Takes the seqs of `ranges` out of the runs, and returns how many there were.
std::uint64_t blank(std::vector<DeliveryRun>& runs, std::span<const SeqRange> ranges)
{
    std::uint64_t found = 0;
    for (DeliveryRun rest : std::exchange(runs, {})) {
        for (const SeqRange& range : messaging::rangesFrom(ranges, rest.firstSeq)) {
            if (!rest.firstSeq || rest.count == 0 || range.first >= rest.endSeq())
                break;
            const std::uint64_t before = range.first - rest.firstSeq;
            const std::uint64_t through = std::min(rest.count, range.end() - rest.firstSeq);
            if (before > 0)
                appendRun(runs, {rest.firstSeq, before, rest.late});
            appendRun(runs, {Seq(), through - before, false});
            found += through - before;
            rest = rest.after(through);
        }
        if (rest.count > 0)
            appendRun(runs, rest);
    }
    return found;
}

void join(DeliveryRow& row, const DeliveryRow& next)
{
    for (const DeliveryRun& run : next.runs)
        appendRun(row.runs, run);
    row.count += next.count;
}

} // namespace

Result<void> DeliveryWriter::load()
{
    auto last = table_.last();
    if (!last)
        return last.error();
    tail_ = last->value_or(DeliveryRow{DeliverySeq(1), 0, {}, {}});
    tailBytes_ = encodedBytes(tail_.runs);
    dirty_ = false;
    loaded_ = true;
    return {};
}

Result<void> DeliveryWriter::add(std::span<const DeliveryRun> runs)
{
    constexpr std::size_t bytesPerRun = 5; // usually less, but a run's count may still grow
    if (!loaded_) {
        if (auto loaded = load(); !loaded)
            return loaded;
    }
    for (const DeliveryRun& run : runs) {
        if (tailBytes_ > deliveryRowBytes) {
            if (auto stored = table_.store(tail_); !stored)
                return stored;
            tail_ = {tail_.end(), 0, tail_.reach, {}};
            tailBytes_ = 0;
        }
        dirty_ = true;
        tail_.count += run.count;
        tail_.reach = std::max(tail_.reach, run.firstSeq ? run.endSeq().previous() : Seq());
        if (!appendRun(tail_.runs, run))
            tailBytes_ += bytesPerRun;
    }
    return {};
}

Result<void> DeliveryWriter::flush()
{
    if (!std::exchange(dirty_, false))
        return {};
    return table_.store(tail_);
}

Result<void> DeliveryWriter::rewrite(const DeliveryRow& row)
{
    const auto before = table_.containing(row.first.previous());
    const auto after = table_.containing(row.end());
    if (!before || !after)
        return before ? after.error() : before.error();
    DeliveryRow joined = row;
    const auto fits = [&](const DeliveryRow& other) {
        return encodedBytes(other.runs) + encodedBytes(joined.runs) < deliveryRowBytes;
    };
    joined.reach = {};
    if (const std::optional<DeliveryRow>& earlier = *before) {
        if (fits(*earlier)) {
            joined = *earlier;
            join(joined, row);
        }
        joined.reach = earlier->reach;
    }
    if (const std::optional<DeliveryRow>& later = *after; later && fits(*later))
        join(joined, *later);
    return table_.replace(joined);
}

/// Walks the rows until all seqs of `ranges` are found, or the table ends: a snapshot may have brought some
/// of the runs with their seqs already blanked out.
Result<void> DeliveryWriter::forget(std::span<const SeqRange> ranges)
{
    if (auto flushed = flush(); !flushed)
        return flushed;
    loaded_ = false;
    auto ahead = ranges.begin(); // the first range that no row so far has reached
    std::uint64_t missing = 0;   // seqs in the ranges before `ahead` that are not found yet
    for (DeliverySeq at(1); missing > 0 || ahead != ranges.end();) {
        if (missing == 0) {
            const auto reaching = table_.firstReaching(ahead->first);
            if (!reaching)
                return reaching.error();
            at = std::max(at, reaching->value_or(DeliverySeq(INT64_MAX)));
        }
        auto found = table_.containing(at);
        if (!found)
            return found.error();
        std::optional<DeliveryRow>& row = *found;
        if (!row)
            break;
        at = row->end();
        for (; ahead != ranges.end() && ahead->first <= row->reach; ++ahead)
            missing += ahead->count;
        const std::uint64_t blanked = blank(row->runs, ranges);
        missing -= blanked;
        if (auto written = blanked > 0 ? rewrite(*row) : Result<void>(); !written)
            return written;
    }
    return {};
}

} // namespace dsmsg::storage
