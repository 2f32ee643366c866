// SPDX-License-Identifier: GPL-3.0-or-later
//
// In a cluster with a room, forgets the queues that only an empty take has created, when queues get scarce.
// It begins before the last tenth, in which tokens are held to their shares (messaging::Stock).
#pragma once

#include "core/queues/dispatch/Attendance.h"
#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class UnusedQueues
{
public:
    static constexpr std::size_t crowdedFrom = messaging::queuesMax / 100 * 88;

    UnusedQueues(OpenBatch& batch, const Attendance& attendance)
        : batch_(batch)
        , attendance_(attendance)
    {
    }

    /// Looks at the next queues, if that is due. Call it after all other decisions of the batch.
    void advance();
    /// When advance() wants a batch. It also does without a room, because setting one causes no batch.
    Instant nextStep() const { return batch_.ledger().all().size() >= crowdedFrom ? next_ : Instant::max(); }

private:
    bool isUnused(const QueueHead& queue) const;

    OpenBatch& batch_;
    const Attendance& attendance_;
    std::string from_; ///< the next step begins at this name
    Instant next_{};
};

} // namespace dsmsg::queues
