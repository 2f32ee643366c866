// SPDX-License-Identifier: GPL-3.0-or-later
//
// The leader's part in outputs that are too large for one entry (state/StagedOutputs.h): it takes their
// parts, and stores those of a committed output as messages, one part in each batch.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class LargeOutputs
{
public:
    explicit LargeOutputs(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// The reply to a part that is staged already; none: it is new.
    std::optional<Reply> preempt(const SettleJobs& request) const;
    /// The reply to a new part that cannot be staged now; none: it can.
    std::optional<Reply> refusal(const SettleJobs& request) const;
    /// Stages a part that has passed all checks. The last one commits the output.
    Reply add(const SettleJobs& request, std::vector<Joiners> joiners, SettledJobs settled);
    /// Stores the next part, and drops the outputs that were given up.
    Result<void> advance(DecidedBatch& decided);
    /// When the next output is given up, unless it gets a part.
    UnixTime nextExpiry() const { return nextExpiry_; }

private:
    Result<void> store(const StagedOutput& output, DecidedBatch& decided);

    OpenBatch& batch_;
    /// The part whose predecessors are being looked up, which may take several batches, and its output.
    std::optional<SettleJobs> part_;
    std::pair<std::string, Seq> partOf_;
    /// The output that has had the last turn.
    std::size_t turn_ = 0;
    UnixTime nextExpiry_ = UnixTime::max();
};

} // namespace dsmsg::queues
