// SPDX-License-Identifier: GPL-3.0-or-later
//
// Serves an operator's change of one thing: the settings of a queue, or a job.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"
#include "core/queues/dispatch/QueueInspector.h"
#include "core/queues/dispatch/QueueKind.h"

namespace dsmsg::queues {

class Changes
{
public:
    Changes(OpenBatch& batch, QueueInspector& inspector)
        : batch_(batch)
        , inspector_(inspector)
    {
    }

    Result<Reply> serve(const ChangeQueue& request, QueueKind& kind);
    Result<Reply> serve(const ChangeJob& request);

private:
    /// Changes the job, or says why its state or its ttl does not allow that.
    std::optional<Error> change(Decision& decision, const ChangeJob& request, JobReport report);

    OpenBatch& batch_;
    QueueInspector& inspector_;
};

} // namespace dsmsg::queues
