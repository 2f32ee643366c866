// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the pieces of a snapshot from a state that keeps changing. It blocks nothing: no transaction stays
// open, and no removal waits.
//
// Messages go in the order of their seqs. One that is removed or forgotten after its piece was read is named
// in a later piece. The source learns of those from RecentRemovals. Where that list does not reach, as for a
// reader that comes from another leader, it checks the store itself, some rows with each piece.
//
// Leaves change: once the reader has all messages, they go in the order in which they were last written, and
// one that is written again is sent again. The snapshot is complete when one piece reaches the end of all.
//
// That order is local to a store. So from the end of the messages on, a position is a bookmark that only this
// source knows. Another source answers it with a piece that rewinds: the reader keeps the messages, and gets
// the leaves anew.
//
// A state that forgets sends its order of delivery beside the leaves, under the same bookmarks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "core/base/Releases.h"
#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/state/snapshots/RecentRemovals.h"

namespace dsmsg::messaging {

struct SnapshotReader
{
    std::uint64_t id = 0; ///< tells readers apart that are at the same position
    /// The reader runs at least this release. `dsmsg backup` of 1.0 takes removals only in the last piece,
    /// and begins again if they were too many.
    Release release = oldestMember;
    /// Grow each piece by twice what was applied since the last one, so that a long round trip is no limit.
    bool keepsUp = false;
};

class SnapshotSource
{
public:
    /// Both outlive the source. `recent` must record every removal from `store` meanwhile.
    SnapshotSource(Store& store, const RecentRemovals& recent)
        : store_(store)
        , recent_(recent)
    {
    }

    /// The piece that continues `position`. Errors as Store::readChunk().
    Result<StateChunk> read(std::uint64_t position, std::size_t bytesMax, const SnapshotReader& reader = {});
    /// Reports that entries of this total size were applied.
    void applied(std::uint64_t bytes) { appliedBytes_ += bytes; }

private:
    /// The progress of a reader at one position.
    struct Place
    {
        std::uint64_t reader = 0;
        std::uint64_t position = 0;
        Seq through;
        std::uint64_t stamp = 0; ///< of the leaves
        DeliverySeq delivered{};
        RecentRemovals::Serial serial = 0;
        std::vector<SeqRange> unchecked{}; ///< here the reader may hold messages that are gone
        std::uint64_t appliedBytes = 0;
    };

    /// The reader's progress at `position`. None: that is a bookmark which this source does not know.
    std::optional<Place> placeOf(std::uint64_t position, const SnapshotReader& reader) const;
    void remember(Place place);
    // Each adds what follows `place` to the chunk, and moves `place` past it. True: more is left.
    Result<bool> addChanging(StateChunk& chunk, Place& place, std::size_t bytesMax);
    Result<bool> addRemovals(StateChunk& chunk, Place& place, std::size_t bytesMax);

    Store& store_;
    const RecentRemovals& recent_;
    std::deque<Place> places_; ///< the newest first
    std::uint64_t appliedBytes_ = 0;
};

} // namespace dsmsg::messaging
