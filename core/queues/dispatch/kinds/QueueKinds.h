// SPDX-License-Identifier: GPL-3.0-or-later
//
// The three kinds of queue, and the events of the dispatcher that one of them needs.
#pragma once

#include "core/queues/dispatch/kinds/EndpointKind.h"
#include "core/queues/dispatch/kinds/ShareKind.h"

namespace dsmsg::queues {

class QueueKinds
{
public:
    QueueKinds(OpenBatch& batch, Takes& takes, Replays& replays, Wakeups& wakeups, Attendance& attendance)
        : plain_(batch, takes)
        , share_(batch, takes)
        , news_(batch)
        , pool_(batch, takes, wakeups, attendance, news_)
        , changes_(batch, replays)
        , endpoint_(batch, plain_, pool_, changes_)
    {
    }

    QueueKind& of(std::string_view queue)
    {
        if (concernsEndpoints(queue))
            return endpoint_;
        return queue.starts_with(messaging::sharePrefix) ? share_ : plain_;
    }
    /// A leadership has begun, or the time has gone back.
    void restart() { pool_.lineUpAll(); }
    /// Adds what the kinds decide without a request.
    Result<void> endBatch(DecidedBatch& decided)
    {
        pool_.disableEndpoints(decided);
        return news_.endBatch(decided);
    }
    void applied(const JobChange& change) { news_.applied(change); }
    /// The owner of that endpoint has left it to nobody.
    void orphaned(const std::string& endpoint) { pool_.disableSoon(endpoint); }
    /// The rule of an endpoint, naming `owner`. None: the endpoint is gone.
    static std::optional<QueueRule> handedOver(QueueRule rule, std::string owner)
    {
        if (!rule.isEndpoint())
            return std::nullopt;
        auto endpoint = messaging::Endpoint::decoded(rule.endpoint);
        endpoint.owner = std::move(owner);
        rule.endpoint = endpoint.encoded();
        return rule;
    }
    /// Entries have changed these queues. Replaces each name by the one at which its workers wait.
    void applied(std::vector<std::string>& changed) { pool_.lineUp(changed); }

private:
    PlainKind plain_;
    ShareKind share_;
    EndpointNews news_;
    EndpointPool pool_;
    EndpointChanges changes_;
    EndpointKind endpoint_;
};

} // namespace dsmsg::queues
