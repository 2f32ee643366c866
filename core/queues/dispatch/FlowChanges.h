// SPDX-License-Identifier: GPL-3.0-or-later
//
// Serves an operator's change of a flow. A cancellation is one operation, which every node then carries out
// (state/FlowJobs.cpp). A retry takes as many batches as its jobs need.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"
#include "core/queues/dispatch/QueueInspector.h"

namespace dsmsg::queues {

class FlowChanges
{
public:
    FlowChanges(OpenBatch& batch, QueueInspector& inspector)
        : batch_(batch)
        , inspector_(inspector)
    {
    }

    Result<Reply> serve(ChangeFlow request);

private:
    Reply cancel(const Flow& flow, ChangeFlow request);
    Result<Reply> retry(const Flow& flow, ChangeFlow request);
    /// The next job of the flow that has not succeeded.
    std::optional<FlowMember> nextUnsuccessful(const Flow& flow, Seq after) const;
    /// False: the job stays as it is.
    Result<bool> runAgain(Decision& decision, Seq seq);

    OpenBatch& batch_;
    QueueInspector& inspector_;
};

} // namespace dsmsg::queues
