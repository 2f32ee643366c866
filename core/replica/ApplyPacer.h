// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides when a follower applies committed entries. A transaction of the state costs as much as fifty
// messages in it, so in steady traffic a follower without clients gathers entries for a few milliseconds. No
// acknowledgement waits for that: it needs the follower's log, not its state. No thread, no clock.
#pragma once

#include "core/base/Clock.h"

namespace dsmsg::replica {

class ApplyPacer
{
public:
    struct Times
    {
        /// The pause between two transactions, and so the longest that an entry waits.
        Milliseconds pause{5};
        /// Traffic is steady when it has lasted this long with no gap longer than gapMax.
        Milliseconds steadyAfter{100};
        Milliseconds gapMax{20};
        /// The node counts as in use for this long after a client has read or sent here.
        Milliseconds useLasts{10'000};
    };

    explicit ApplyPacer(const Times& times)
        : times_(times)
    {
    }

    void used(Instant now) { usedUntil_ = now + times_.useLasts; }
    /// More entries are committed and can be applied.
    void committed(Instant now)
    {
        if (now > committedAt_ + times_.gapMax)
            trafficSince_ = now;
        committedAt_ = now;
    }
    void applied(Instant now) { appliedAt_ = now; }

    /// When to apply the waiting entries. A time that is not after `now` means at once.
    Instant due(Instant now) const
    {
        const bool steady = committedAt_ >= trafficSince_ + times_.steadyAfter;
        return steady && now >= usedUntil_ ? appliedAt_ + times_.pause : now;
    }

private:
    const Times times_;
    Instant usedUntil_ = Instant::min();
    Instant committedAt_ = Instant::min();
    Instant trafficSince_ = Instant::min();
    Instant appliedAt_ = Instant::min();
};

} // namespace dsmsg::replica
