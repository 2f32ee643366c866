// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notices what an endpoint's attempts have shown, and tells the operator's program: an endpoint is disabled
// or works again, or events are dead. When a receiver works again, the events of its outage become due. This
// is in the leader's memory until a batch has stored it, so an election can lose a notice.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

messaging::Draft noticeOfDisabled(std::string_view queue, const std::string& reason, UnixTime now);

class EndpointNews
{
public:
    explicit EndpointNews(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Call it before jobs of the endpoint are handed out, and after its attempts have ended.
    void observe(const QueueHead& endpoint);
    void applied(const JobChange& change);
    /// Adds the notices, and goes on making events due.
    Result<void> endBatch(DecidedBatch& decided);

private:
    struct Outage
    {
        UnixTime lastSuccess{}; ///< before it
        bool isWorthTelling = false;
        JobIndex::Place place{}; ///< of the last delayed job that has been looked at
    };
    struct DeadEvents
    {
        std::uint64_t count = 0;
        std::vector<Seq> seqs{}; ///< the first of them
        std::string reason{};    ///< of the last
        Instant quietUntil{};    ///< a customer's failures must not flood the operator
    };

    /// Makes retries due. True: all have been looked at.
    Result<bool> hasten(Decision& decision, Outage& outage);
    Result<void> tellOfDead(DecidedBatch& decided, const std::string& queue, const DeadEvents& dead);
    void askForBatch(DecidedBatch& decided, Duration delay) const;

    OpenBatch& batch_;
    // By the queue of the endpoint.
    std::map<std::string, Outage, std::less<>> failing_;
    std::map<std::string, Outage, std::less<>> recovered_;
    std::map<std::string, DeadEvents, std::less<>> dead_;
};

} // namespace dsmsg::queues
