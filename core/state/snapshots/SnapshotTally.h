// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts what the pieces of a snapshot keep, without a store. A node of an earlier version names only
// its most recent removals. A follower that misses some begins again; a backup would show it only when it is
// restored.
#pragma once

#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class SnapshotTally
{
public:
    /// The chunks in their order. False: this one finishes, and SnapshotBuilder would refuse it for its
    /// counts.
    bool take(const StateChunk& chunk);

private:
    void take(const StateSegment& segment);

    SeqSet removed_;
    SeqSet forgotten_;
};

} // namespace dsmsg::messaging
