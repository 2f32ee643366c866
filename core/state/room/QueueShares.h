// SPDX-License-Identifier: GPL-3.0-or-later
//
// Charges the rows of each queue to the accounts of its jobs (Account::rows). The size of the rows is known,
// but a queue with a filter does not know the recipients of its jobs. So this reads a sample of such jobs,
// spread evenly over the bytes of all those queues. Runs on the leader.
#pragma once

#include "core/state/room/Account.h"

namespace dsmsg::messaging {

class StateMachine;

class QueueShares
{
public:
    /// The arguments outlive this.
    QueueShares(const StateMachine& machine, MessageReader& reader)
        : machine_(machine)
        , reader_(reader)
    {
    }

    Result<void> charge();
    /// As charge(), unless the rows have hardly changed since. For regular calls.
    Result<void> chargeIfDue();

private:
    /// The recipient and the seq of a job, `place` of the way from the queue's first to its last. None: the
    /// search has found none.
    using Job = std::optional<std::pair<std::string, Seq>>;
    Result<Job> jobAt(const std::string& queue, double place, bool isOpen) const;
    Result<void> chargeRows(bool areOpen);

    const StateMachine& machine_;
    MessageReader& reader_;
    std::uint64_t charged_ = 0; ///< QueueState::otherRowBytes() at the last charge()
    int skipped_ = 0;           ///< calls since then
};

} // namespace dsmsg::messaging
