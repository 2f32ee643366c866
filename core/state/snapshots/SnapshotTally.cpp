// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/snapshots/SnapshotTally.h"

#include <algorithm>

#include "core/messaging/Command.h"

namespace dsmsg::messaging {

void SnapshotTally::take(const StateSegment& segment)
{
    if (segment.isGap()) {
        removed_.add({segment.firstSeq, segment.count});
        return forgotten_.add({segment.firstSeq, segment.count});
    }
    const auto messages = splitBatch(segment.command);
    std::vector<SeqRange> tombstones;
    Seq seq = segment.firstSeq;
    for (std::uint32_t position = 0; messages && position < messages->size(); ++position) {
        if (std::ranges::binary_search(segment.skipped, position))
            continue;
        if (const auto message = decodeMessage((*messages)[position]); message && message->remnantOf)
            appendRange(tombstones, {seq, 1});
        ++seq;
    }
    removed_.add(tombstones);
}

bool SnapshotTally::take(const StateChunk& chunk)
{
    for (const StateSegment& segment : chunk.segments)
        take(segment);
    removed_.add(chunk.removed);
    removed_.add(chunk.forgotten);
    forgotten_.add(chunk.forgotten);
    if (!chunk.finished)
        return true;
    const AppliedState& state = *chunk.finished;
    removed_.add({Seq(1), state.kept.first - Seq(1)});
    return removed_.size() + state.kept.messages == state.lastSeq.value &&
           forgotten_.size() == state.forgetting.forgotten;
}

} // namespace dsmsg::messaging
