// SPDX-License-Identifier: GPL-3.0-or-later
//
// The queue of an endpoint, and the pool of all of them. Deliverers take its jobs only from the pool, and
// their failures can throttle or disable it.
#pragma once

#include "core/queues/dispatch/QueueKind.h"
#include "core/queues/dispatch/kinds/EndpointChanges.h"
#include "core/queues/dispatch/kinds/EndpointPool.h"

namespace dsmsg::queues {

class EndpointKind final : public QueueKind
{
public:
    EndpointKind(OpenBatch& batch, QueueKind& plain, EndpointPool& pool, EndpointChanges& changes)
        : batch_(batch)
        , plain_(plain)
        , pool_(pool)
        , changes_(changes)
    {
    }

    std::optional<Error> denial(const QueueRequest& request) const override;
    Result<Reply> take(const TakeJobs& request) override { return pool_.take(request); }
    Job afterFailure(Decision& decision, const Job& job, const JobResult& result,
                     std::string reason) override;
    Result<Reply> changeRule(Decision& decision, const ChangeQueue& request) override
    {
        return changes_.serve(decision, request);
    }

private:
    OpenBatch& batch_;
    QueueKind& plain_;
    EndpointPool& pool_;
    EndpointChanges& changes_;
};

} // namespace dsmsg::queues
