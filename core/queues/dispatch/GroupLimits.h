// SPDX-License-Identifier: GPL-3.0-or-later
//
// The limits of each group of a queue: its concurrency, its rate, its pause, and the wait that a worker has
// asked for. A decision holds what its batch does to a group, so two batches in flight count together.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

/// Why a group gets no job.
struct GroupLimit
{
    std::string_view name{};          ///< as users see it; empty: it is at no limit
    UnixTime until = UnixTime::max(); ///< the maximum: until a lease ends, or a setting changes
};

GroupLimit limitOf(const Group& group, const QueueRule& rule, std::uint64_t leased, UnixTime now);

class GroupLimits
{
public:
    explicit GroupLimits(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Whether a ready job with a group may be leased. If not, later batches pass over its lane, too.
    bool admits(Decision& decision, const IndexedJob& job);
    /// Counts the lease of a job that admits() has admitted.
    void leased(Decision& decision, const IndexedJob& job);
    void released(Decision& decision, Seq seq);
    /// No job of this job's group is handed out for so long.
    Result<void> putOff(Decision& decision, Seq seq, Duration wait);
    /// Changes an exception, in a queue without unapplied changes.
    Reply change(Decision& decision, const messaging::Patch<Group>& patch);

private:
    /// The group as both batches leave it; null: neither has changed it.
    static const Group* changed(const Decision& decision, const std::string& key);
    /// The group's new state in this batch.
    Group& edit(Decision& decision, const std::string& key);

    OpenBatch& batch_;
};

} // namespace dsmsg::queues
