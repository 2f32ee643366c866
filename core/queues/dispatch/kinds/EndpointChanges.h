// SPDX-License-Identifier: GPL-3.0-or-later
//
// Creates and changes endpoints.
#pragma once

#include "core/queues/dispatch/Replays.h"

#include "core/queues/dispatch/kinds/EndpointCeilings.h"

namespace dsmsg::queues {

class EndpointChanges
{
public:
    EndpointChanges(OpenBatch& batch, Replays& replays)
        : batch_(batch)
        , replays_(replays)
    {
    }

    Result<Reply> serve(Decision& decision, const ChangeQueue& request);
    EndpointCeilings& ceilings() { return ceilings_; }

private:
    /// The rule that the endpoint has after the request, or why the request is refused.
    Result<QueueRule> ruleOfEndpoint(const Decision& decision, const ChangeQueue& request);
    /// Prepares the open jobs for the filters of `rule`. None: that is done.
    Result<std::optional<Reply>> pinJobs(Decision& decision, const QueueRule& rule, ChangeQueue request);
    /// Makes the retries due, after a change that may have mended the endpoint.
    Result<Reply> hastenRetries(Decision& decision, ChangeQueue request);

    OpenBatch& batch_;
    Replays& replays_;
    EndpointCeilings ceilings_{batch_};
};

} // namespace dsmsg::queues
