// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an administrator imposes on an endpoint: a pause, a rate and a concurrency. Its customer cannot lift
// them, neither by a change nor by another endpoint for the same receiver.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

/// Why `principal` may not change an endpoint from `known` and `before` to `rule` and `endpoint`, whatever
/// its other endpoints are; none: it may.
std::optional<Error> whyNotSetEndpoint(const messaging::TokenPtr& principal, const QueueRule& known,
                                       const messaging::Endpoint& before, const QueueRule& rule,
                                       const messaging::Endpoint& endpoint);

class EndpointCeilings
{
public:
    explicit EndpointCeilings(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Notes in `endpoint` what an administrator's request sets. `rule` is the result of that request.
    void impose(const ChangeQueue& request, const QueueRule& rule, messaging::Endpoint& endpoint);
    /// Why the other endpoints of a customer forbid that change; none: they do not. If `endpoint` is new to a
    /// restricted receiver, it gets the same ceilings, and `rule` is lowered to them.
    std::optional<Error> enforce(const std::string& queue, const messaging::Endpoint& before,
                                 messaging::Endpoint& endpoint, QueueRule& rule);
    /// Why a customer may not remove the endpoint; none: it may.
    std::optional<Error> whyNotRemove(const QueueHead& head);

private:
    /// Another restricted endpoint of the same owner and receiver: a paused one, or else the oldest.
    std::optional<messaging::Endpoint> restrictedTwin(const std::string& queue,
                                                      const messaging::Endpoint& endpoint);
    std::set<std::string>& restrictedOf(const std::string& owner);

    OpenBatch& batch_;
    /// By owner, the queues of all restricted endpoints, and perhaps of others. None: not read yet.
    std::optional<std::map<std::string, std::set<std::string>>> restricted_;
};

} // namespace dsmsg::queues
