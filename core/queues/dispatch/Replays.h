// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs the jobs of a span of time again, the oldest first, in as many batches as they need.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class Replays
{
public:
    explicit Replays(OpenBatch& batch)
        : batch_(batch)
    {
    }

    Result<Reply> serve(Decision& decision, ReviveJobs request);

private:
    void replayIfFailed(Decision& decision, const IndexedJob& job, ReviveJobs& request);
    void replayOpenJobs(Decision& decision, ReviveJobs& request);
    Result<void> replayMessages(Decision& decision, ReviveJobs& request);

    OpenBatch& batch_;
};

} // namespace dsmsg::queues
