// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/state/MessageRemover.h"

#include <algorithm>

#include "core/storage/index/PostingIndex.h"
#include "core/storage/index/TopicNames.h"

namespace dsmsg::storage {

namespace {

/// What the messages of a row come to.
struct Sorted
{
    std::vector<messaging::Expiry> expiries; ///< of the removed
    std::vector<std::string_view> senders;   ///< of the kept; views into the row
    std::vector<std::string_view> recipients;
};

} // namespace

Result<MessageRemover::Removed> MessageRemover::remove(std::span<const messaging::SeqRange> ranges,
                                                       const Form& form)
{
    Removed out;
    out.messages.reserve(std::min<std::uint64_t>(messaging::countOf(ranges), messaging::removalsMax));
    Seq next;
    for (auto range = ranges.begin(); range != ranges.end();) {
        next = std::max(next, range->first);
        const auto row = batches_.required(next);
        if (!row)
            return row.error();
        next = row->endSeq();
        const std::span<const messaging::SeqRange> rest(range, ranges.end());
        range = messaging::rangesFrom(rest, next).begin();
        if (!row->anyKept())
            continue;
        if (auto rewritten = rewrite(*row, rest, form, out); !rewritten)
            return rewritten.error();
    }
    return out;
}

Result<Seq> MessageRemover::reach(std::span<const messaging::SeqRange> ranges, std::size_t bytesMax)
{
    Seq next;
    for (std::uint64_t bytes = 0; !ranges.empty() && bytes <= bytesMax;
         ranges = messaging::rangesFrom(ranges, next)) {
        const auto row = batches_.boundsContaining(std::max(next, ranges.front().first));
        if (!row)
            return row.error();
        const BatchBounds bounds =
            row->value_or(BatchBounds{ranges.back().end()}); // remove() will report the damage
        next = bounds.endSeq();
        bytes += bounds.anyKept ? bounds.bytes : 0;
    }
    return next;
}

Result<void> MessageRemover::rewrite(const BatchRow& row, std::span<const messaging::SeqRange> ranges,
                                     const Form& form, Removed& out)
{
    Sorted sorted;
    const std::size_t removedBefore = out.messages.size();
    const auto sort = [&](Seq seq, const messaging::MessageView& message) {
        if (!messaging::isAmong(ranges, seq)) {
            sorted.senders.push_back(message.sender);
            sorted.recipients.push_back(message.recipient);
            return false;
        }
        out.messages.push_back({seq, std::string(message.recipient), messaging::contentBytes(message),
                                message.idNeededUntil(), messaging::isOwedToSessions(message),
                                static_cast<std::uint32_t>(message.key.size())});
        if (const auto expiry = message.expiry())
            sorted.expiries.push_back({seq, *expiry});
        return true;
    };
    const auto segments =
        leaveRemnants(row.firstSeq, viewOf(row.segments), sort, form.tombstones, form.removedAt);
    if (!segments)
        return segments.error();
    if (out.messages.size() == removedBefore)
        return {};
    // A row that has topic postings keeps them.
    const auto before = decodeNames(viewOf(row.names));
    if (!before)
        return before.error();
    std::vector<NameHash> left = namesWithTopics(sorted.senders, sorted.recipients);
    std::erase_if(left, [&](NameHash name) { return !std::ranges::binary_search(*before, name); });
    const std::string names = encodeNames(left);
    if (auto replaced = batches_.replace({row.firstSeq, row.count, rawBlob(names), rawBlob(*segments)});
        !replaced)
        return replaced;
    for (const messaging::Expiry& expiry : sorted.expiries) {
        if (auto removed = expiries_.remove(expiry); !removed)
            return removed;
    }
    merger_.shrunk(row.firstSeq, static_cast<std::uint64_t>(row.segments.size()), segments->size());
    out.bytes += segments->size() + names.size();
    ++out.rows;
    return {};
}

Result<Seq> MessageRemover::nextKept(Seq from, Seq end)
{
    while (from < end) {
        const auto row = batches_.required(from);
        if (!row)
            return row.error();
        if (row->anyKept()) {
            const auto batch = unpackBatch(row->firstSeq, row->count, row->segments);
            if (!batch)
                return batch.error();
            Seq kept;
            const auto read =
                batch->forEach(from, [&](Seq seq, const auto&, const messaging::MessageView& message) {
                    kept = message.remnantOf ? Seq() : seq;
                    return !kept;
                });
            if (!read || kept)
                return read ? Result<Seq>(kept) : read.error();
        }
        const auto next = batches_.nextWithKept(row->endSeq(), end);
        if (!next)
            return next.error();
        from = next->value_or(end);
    }
    return end;
}

} // namespace dsmsg::storage
