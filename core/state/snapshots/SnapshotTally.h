// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts the kept messages in the pieces of a snapshot, without a store, to validate a backup. A node of an
// earlier version lists only its most recent removals. A follower that misses some starts over, but a backup
// would fail only when it is restored.
#pragma once

#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class SnapshotTally
{
public:
    /// Call with the chunks in order. False: this is the last one, and SnapshotBuilder would refuse its
    /// counts.
    bool take(const StateChunk& chunk);

private:
    void take(const StateSegment& segment);

    SeqSet removed_;
    SeqSet forgotten_;
};

} // namespace dsmsg::messaging
