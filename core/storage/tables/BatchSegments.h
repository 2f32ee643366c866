// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a batch row holds: one segment per applied entry, with its term, its index, the positions of the
// duplicates it contained and the command's bytes exactly as the log has them. Joining rows is therefore
// putting their segments one after another; nothing is encoded again. Only where a message was removed is the
// command another one: without duplicates, and with a tombstone in the message's place. Forgotten
// messages cut their segment into several, with gaps between them that hold only a count.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <QByteArray>

#include "core/base/Result.h"
#include "core/messaging/Command.h"
#include "core/messaging/Store.h"

namespace dsmsg::storage {

/// The part of a segment before its command.
void appendSegmentHead(std::string& out, const messaging::BatchRecord& batch);
void appendGap(std::string& out, std::uint64_t count);
/// The size of a gap. No other segment is as small, so a row of this size is one gap.
inline constexpr std::uint64_t gapBytes = 24;

/// A row's messages found but not decoded; seqs firstSeq, firstSeq + 1, ...
struct UnpackedBatch
{
    struct Item
    {
        std::string_view encoded; ///< for messaging::decodeMessage; a view into `bytes`; empty in a gap
        Term term;
        LogIndex index;
    };

    Seq firstSeq;
    std::uint64_t count = 0;
    std::vector<Item> items; ///< none if the row is one gap, which may be of any length
    QByteArray bytes;

    bool anyKept = true; ///< false: only remnants

    Seq endSeq() const { return firstSeq + count; } ///< one past the last
    bool contains(Seq seq) const { return seq >= firstSeq && seq < endSeq(); }
    /// Calls `visit(seq, item, view)` for each message from `from` on that is not forgotten, until it returns
    /// false. Corrupt: one does not decode.
    Result<void> forEach(Seq from, const auto& visit) const
    {
        for (std::size_t n = from - firstSeq; n < items.size(); ++n) {
            if (items[n].encoded.empty())
                continue;
            const auto view = messaging::decodeMessage(items[n].encoded);
            if (!view)
                return view.error();
            if (!visit(firstSeq + n, items[n], *view))
                break;
        }
        return {};
    }
    bool isForgotten(Seq seq) const { return items.empty() || items[seq - firstSeq].encoded.empty(); }
    /// `seq` must be contained. Corrupt: the message does not decode.
    Result<messaging::StoredMessage> message(Seq seq) const;
};

/// Splits a row into its messages. Corrupt: the bytes are not segments, or do not hold `count` messages.
Result<UnpackedBatch> unpackBatch(Seq firstSeq, std::size_t count, QByteArray segments);

/// A row's segments with remnants for the messages of which `goes` says so, and otherwise as they were.
/// `goes` is asked about every message in order that is no remnant yet. Corrupt: malformed.
using RemovalChoice = std::function<bool(Seq seq, const messaging::MessageView& message)>;
Result<std::string> leaveRemnants(Seq firstSeq, std::string_view segments, const RemovalChoice& goes,
                                  messaging::TombstoneForm form, std::optional<UnixTime> removedAt);

/// A row's segments with gaps for the tombstones in `ranges`, whose seqs are appended to `forgotten`.
Result<std::string> leaveGaps(Seq firstSeq, std::string_view segments,
                              std::span<const messaging::SeqRange> ranges,
                              std::vector<messaging::SeqRange>& forgotten);

/// A row's segments, for a snapshot. Corrupt as above.
Result<std::vector<messaging::StateSegment>> unpackSegments(Seq firstSeq, std::size_t count,
                                                            std::string_view segments);

} // namespace dsmsg::storage
