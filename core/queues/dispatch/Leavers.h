// SPDX-License-Identifier: GPL-3.0-or-later
//
// Goes through the things of owners that have left, some hundred in each batch. It decides on queues,
// endpoints and schedules itself, so that no other decision can bring them back. The others are listed in an
// OwnerUpkeep, which state/owners/Ownership.h carries out.
#pragma once

#include "core/queues/dispatch/kinds/QueueKinds.h"

namespace dsmsg::queues {

class Leavers
{
public:
    Leavers(OpenBatch& batch, QueueKinds& kinds)
        : batch_(batch)
        , kinds_(kinds)
    {
    }

    void advance(DecidedBatch& decided);
    bool isIdle() const { return batch_.state().owners().leaverAfter(0, Owner::Work::Things).number == 0; }

private:
    /// Handles the things after `last_`, until `left` is used up.
    messaging::OwnerUpkeep goThrough(const Owner& leaver, std::size_t& left);
    /// Whether a purge must leave the queue or cursor as an orphan: its messages stay, and without it the
    /// next consumer would get those again that are done.
    bool outlastsPurge(const Owner& leaver, const Thing& thing) const;
    /// False: a batch in the log concerns the thing, so it must wait.
    bool decide(const Owner& leaver, const Thing& thing);

    OpenBatch& batch_;
    QueueKinds& kinds_;
    /// The leaver that the last batch has not finished, and its last thing that is handled. A step may be
    /// repeated, so a new leader begins anew.
    std::uint64_t unfinished_ = 0;
    Thing last_{Possession::Session, {}};
    /// Whether this pass over a leaver that is purged has removed something. Only a pass without that ends
    /// it.
    bool hasRemoved_ = false;
};

} // namespace dsmsg::queues
