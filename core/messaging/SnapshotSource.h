// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the pieces of a snapshot from a state that goes on changing.
//
// Messages never change, so they go in the order of their seqs. Leaves do change: once the receiver has all
// messages, they go in the order in which they were last written, and one that is written again is sent
// again. The snapshot is complete when one piece reaches the end of both.
//
// That order is local to a store. So from the first leaf on, a position is a bookmark that only this source
// knows. Another source answers it with a piece that rewinds: the receiver keeps the messages, and gets the
// leaves anew.
//
// A state that forgets sends its order of delivery beside the leaves, under the same bookmarks.
#pragma once

#include <deque>

#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class SnapshotSource
{
public:
    /// `store` outlives the source.
    explicit SnapshotSource(Store& store)
        : store_(store)
    {
    }

    /// The piece that continues `position`. Errors as Store::readChunk().
    Result<StateChunk> read(std::uint64_t position, std::size_t bytesMax);

private:
    struct Bookmark
    {
        std::uint64_t position = 0;
        Seq through;
        std::uint64_t stamp = 0;
        DeliverySeq delivered{};
    };

    /// Adds what follows `from` to a chunk that has the last messages, and moves `from` behind it.
    Result<void> addChanging(StateChunk& chunk, Bookmark& from, std::size_t bytesMax);

    Store& store_;
    std::deque<Bookmark> bookmarks_; ///< the newest first
};

} // namespace dsmsg::messaging
