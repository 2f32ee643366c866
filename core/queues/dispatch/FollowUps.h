// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the ids of the messages that a worker sends together with its results.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class FollowUps
{
public:
    explicit FollowUps(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Refuses the request if an id in `sent` belongs to another message (messaging/Repeats.h). A derived id
    /// keeps the first, which is the output of an earlier attempt.
    Result<std::optional<Error>> idConflict(const SettleJobs& request, const std::vector<SentMessage>& sent);
    /// Gives a job's output another id in `sent` if an earlier output has the derived one: the job is a
    /// rerun, or reuses the forgotten id of an earlier job. Refuses the request if it is not clear to which
    /// of its jobs the output belongs.
    Result<std::optional<Error>> staleOutput(const SettleJobs& request, std::vector<SentMessage>& sent);
    /// The reply to a graph that is not stored, because its unique name is taken; none: it can be stored.
    Result<std::optional<Reply>> yieldToFlow(const SettleJobs& request, SettledJobs& settled);
    /// The messages in `send` that are stored already. If all are, the request is a repeat.
    Result<std::vector<SentMessage>> sentBefore(const SettleJobs& request);

private:
    OpenBatch& batch_;
};

} // namespace dsmsg::queues
