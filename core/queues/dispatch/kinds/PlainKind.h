// SPDX-License-Identifier: GPL-3.0-or-later
//
// A plain queue: workers take its jobs by its name.
#pragma once

#include "core/queues/dispatch/QueueKind.h"
#include "core/queues/dispatch/Takes.h"

namespace dsmsg::queues {

class PlainKind : public QueueKind
{
public:
    PlainKind(OpenBatch& batch, Takes& takes)
        : batch_(batch)
        , takes_(takes)
    {
    }
    virtual ~PlainKind() = default;

    std::optional<Error> denial(const QueueRequest& request) const override;
    Result<Reply> take(const TakeJobs& request) override { return takes_.serve(request); }
    Job afterFailure(Decision& decision, const Job& job, const JobResult& result,
                     std::string reason) override;
    Result<Reply> changeRule(Decision& decision, const ChangeQueue& request) override;

protected:
    OpenBatch& batch_;
    Takes& takes_;

private:
    Result<Reply> changeFilter(Decision& decision, const QueueRule& rule, bool fromFirst);
};

} // namespace dsmsg::queues
