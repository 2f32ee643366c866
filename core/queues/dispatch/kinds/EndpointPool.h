// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hands the jobs of all endpoints to deliverers, and disables endpoints. A take from the pool is never
// recognised as a repeat: the end of a lease costs the job of an endpoint no attempt.
#pragma once

#include "core/queues/dispatch/Takes.h"
#include "core/queues/dispatch/kinds/DelivererShares.h"
#include "core/queues/dispatch/kinds/EndpointLine.h"
#include "core/queues/dispatch/kinds/EndpointNews.h"

namespace dsmsg::queues {

class EndpointPool
{
public:
    EndpointPool(OpenBatch& batch, Takes& takes, Wakeups& wakeups, Attendance& attendance, EndpointNews& news)
        : batch_(batch)
        , takes_(takes)
        , wakeups_(wakeups)
        , attendance_(attendance)
        , news_(news)
    {
    }

    /// Has the next takes look at every endpoint.
    void lineUpAll();
    /// Lines up the endpoints among the `changed` queues, and replaces their names by that of the pool.
    void lineUp(std::vector<std::string>& changed);
    Result<Reply> take(const TakeJobs& request);
    /// Has disableEndpoints() look at one that may have no job.
    void disableSoon(const std::string& queue) { disabling_.insert(queue); }
    void disableEndpoints(DecidedBatch& decided);

private:
    /// Tells the shares and the news of the endpoints that have changed.
    void followChanges();
    /// Adds jobs of one endpoint to `taken`. Returns when to look at it again; the maximum: when it changes.
    Result<UnixTime> takeFromEndpoint(const QueueHead& head, const TakeJobs& request, TakenJobs& taken);
    /// Why the endpoint must be disabled. Empty: it may go on, or is paused already.
    std::string whyDisable(const QueueHead& head) const;

    OpenBatch& batch_;
    Takes& takes_;
    Wakeups& wakeups_;
    Attendance& attendance_;
    EndpointNews& news_;
    DelivererShares shares_{batch_};
    /// The endpoints that entries have changed since the last followChanges().
    std::set<std::string> changed_;
    /// Has every endpoint that may have a job to hand out. A take removes one only if it has nothing to wait
    /// for, and each applied change puts it back.
    EndpointLine line_;
    /// The endpoints that a take has found failing for good. They stay until a batch may send the notice.
    std::set<std::string> disabling_;
};

} // namespace dsmsg::queues
