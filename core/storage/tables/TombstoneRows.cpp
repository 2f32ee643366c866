// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/tables/TombstoneRows.h"

#include <algorithm>

#include "core/storage/index/PostingIndex.h"
#include "core/storage/sqlite/Bytes.h"
#include "core/storage/tables/BatchSegments.h"

namespace dsmsg::storage {

using messaging::SeqRange;

Result<void> TombstoneRows::insertGap(SeqRange seqs)
{
    std::string segments;
    appendGap(segments, seqs.count);
    return batches_.insert({seqs.first, seqs.count, rawBlob(noNames), rawBlob(segments)});
}

Result<void> TombstoneRows::replaceByGap(const BatchRow& row)
{
    Seq first = row.firstSeq;
    Seq end = row.endSeq();
    for (const Seq beside : {first.previous(), end}) {
        const auto neighbour = batches_.boundsContaining(beside);
        if (!neighbour)
            return neighbour.error();
        if (const std::optional<BatchBounds>& bounds = *neighbour; bounds && bounds->bytes == gapBytes) {
            first = std::min(first, bounds->firstSeq);
            end = std::max(end, bounds->endSeq());
        }
    }
    if (auto removed = batches_.remove(first, end); !removed)
        return removed;
    return insertGap({first, end - first});
}

Result<TombstoneRows::Forgotten> TombstoneRows::forget(std::span<const SeqRange> ranges)
{
    Forgotten out;
    for (Seq next; !ranges.empty(); ranges = messaging::rangesFrom(ranges, next)) {
        const auto row = batches_.required(std::max(next, ranges.front().first));
        if (!row)
            return row.error();
        next = row->endSeq();
        const auto segments = leaveGaps(row->firstSeq, viewOf(row->segments), ranges, out.ranges);
        if (!segments)
            return segments.error();
        const auto written =
            segments->size() == gapBytes
                ? replaceByGap(*row)
                : batches_.replace({row->firstSeq, row->count, row->names, rawBlob(*segments)});
        if (!written)
            return written.error();
        out.bytes += segments->size() + databasePageBytes;
    }
    return out;
}

Result<messaging::TombstonePage> TombstoneRows::read(SeqRange range, std::size_t bytesMax)
{
    constexpr std::size_t rowCostBytes = 1024;
    messaging::TombstonePage page{{}, range.first};
    Seq next = range.first; // after the last message that is not forgotten
    const auto passTo = [&](Seq seq) {
        if (next < seq)
            messaging::appendRange(page.gaps, {next, seq - next});
        next = seq.next();
    };
    const auto note = [&](Seq seq, const auto&, const messaging::MessageView& message) {
        passTo(std::min(seq, range.end()));
        if (message.remnantOf && seq < range.end()) {
            const auto& marks = message.tombstoneMarks;
            page.tombstones.push_back({seq, marks ? std::optional(marks->recipient) : std::nullopt,
                                       message.removedAt, message.idNeededUntil()});
        }
        return seq < range.end();
    };
    const auto read = batches_.forEach(range.first, [&](const BatchRow& row) -> Result<bool> {
        const auto batch = unpackBatch(row.firstSeq, row.count, row.segments);
        if (const auto noted = batch ? batch->forEach(range.first, note) : batch.error(); !noted)
            return noted.error();
        page.end = std::min(row.endSeq(), range.end());
        page.bytes += static_cast<std::size_t>(row.segments.size()) + rowCostBytes;
        return page.end < range.end() && page.bytes < bytesMax;
    });
    passTo(page.end);
    return read ? Result<messaging::TombstonePage>(std::move(page)) : read.error();
}

} // namespace dsmsg::storage
