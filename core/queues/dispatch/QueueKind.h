// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a leader decides differently for each kind of queue. The folder kinds/ has the implementations.
#pragma once

#include "core/queues/dispatch/Decision.h"

namespace dsmsg::queues {

class QueueKind
{
public:
    /// Why the request is refused whatever the jobs are; none: it is served.
    virtual std::optional<Error> denial(const QueueRequest& request) const = 0;
    /// Chooses from which queues a take gets jobs, and how many.
    virtual Result<Reply> take(const TakeJobs& request) = 0;
    /// The next state of a job whose worker has reported Retry or Dead.
    virtual Job afterFailure(Decision& decision, const Job& job, const JobResult& result,
                             std::string reason) = 0;
    /// Changes the settings of a queue that has no unapplied change.
    virtual Result<Reply> changeRule(Decision& decision, const ChangeQueue& request) = 0;

protected:
    ~QueueKind() = default;
};

} // namespace dsmsg::queues
