// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entries, pieces of snapshots and parcels on their way to one peer. A frame may be as large as the largest
// message, and what is written behind it waits until all of it has gone; so large frames are cut into parts,
// handed out one at a time, and heartbeats and votes go between them. The bulk itself keeps its order.
#pragma once

#include <cstddef>
#include <deque>
#include <utility>

#include "core/net/Frame.h"
#include "core/net/ScatteredBytes.h"

namespace dsmsg::net {

class BulkQueue
{
public:
    static constexpr std::size_t partBytes = 256 * 1024;
    /// With more bytes queued, the peer is not reading: messages are dropped, and Raft resends them later.
    static constexpr std::size_t waitingBytesMax = 8u << 20;

    static bool isBulk(const Frame& frame);

    /// Drops the frame if the queue is full, or if the frame only repeats what is still queued.
    void add(const Frame& frame);
    bool full() const { return waitingBytes_ >= waitingBytesMax; }
    bool empty() const { return waiting_.empty() && cut_.empty(); }
    /// The next frame to write, encoded. Empty if that frame was too large for the peer, and was dropped.
    ScatteredBytes next();
    /// Called when the link breaks.
    void clear() { *this = BulkQueue(); }

private:
    bool repeats(const raft::Message& message);
    ScatteredBytes nextPart();

    std::deque<Frame> waiting_;
    std::size_t waitingBytes_ = 0;
    ScatteredBytes cut_; ///< an encoded frame that is being handed out
    std::size_t cutAt_ = 0;
    std::pair<Term, LogIndex> newest_; ///< term and first index of the entries that were added last
};

} // namespace dsmsg::net
