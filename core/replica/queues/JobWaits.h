// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that wait at a leader for the end of a job or of a flow.
#pragma once

#include <functional>
#include <map>

#include "core/messaging/AppliedEntry.h"
#include "core/queues/QueueQueries.h"

namespace dsmsg::replica {

class JobWaits
{
public:
    /// Looks at the job again. It may call add().
    using Wake = std::function<void()>;

    std::size_t size() const { return waits_.size(); }
    void add(const std::string& queue, Seq seq, Instant end, queues::Cancellation cancelled, Wake wake);
    /// Wakes the requests whose jobs the entry may have ended.
    void applied(const messaging::AppliedEntry& entry);
    /// Wakes the requests whose time is over, or whose clients have left.
    void expire(Instant now);
    void wakeAll();

private:
    struct Wait
    {
        std::string queue;
        Instant end;
        queues::Cancellation cancelled;
        Wake wake;
    };
    void wakeWhere(const std::function<bool(const Wait&)>& condition);
    void wakeFor(Seq seq);

    /// The waiting requests, by the seq of their job. A wait is taken out before it is woken.
    std::multimap<Seq, Wait> waits_;
    /// When expire() next looks for clients that have left.
    Instant nextCheck_{};
    /// A lower bound on the ends of all waits. add() lowers it, and only a pass over all waits raises it.
    Instant firstEnd_ = Instant::max();
};

} // namespace dsmsg::replica
