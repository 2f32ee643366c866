// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/kinds/EndpointCeilings.h"

#include "core/queues/QueueRights.h"

namespace dsmsg::queues {

namespace {

bool exceedsRate(const QueueRule& rule, const messaging::Endpoint& endpoint)
{
    return endpoint.rateMax != 0 &&
           (rule.rate == 0 || rule.rate > endpoint.rateMax ||
            rule.rate * toSeconds(endpoint.ratePeriod) > endpoint.rateMax * toSeconds(rule.ratePeriod));
}

bool exceedsConcurrency(const QueueRule& rule, const messaging::Endpoint& endpoint)
{
    return endpoint.concurrencyMax != 0 && rule.concurrency > endpoint.concurrencyMax;
}

Error imposed(const std::string& what)
{
    return {Error::Kind::Forbidden,
            "an administrator has " + what + ", and only an administrator can change that"};
}

} // namespace

std::optional<Error> whyNotSetEndpoint(const messaging::TokenPtr& principal, const QueueRule& known,
                                       const messaging::Endpoint& before, const QueueRule& rule,
                                       const messaging::Endpoint& endpoint)
{
    if (std::string flaw = messaging::flawOf(endpoint, rule); !flaw.empty())
        return Error{Error::Kind::Invalid, std::move(flaw)};
    if (!principal || principal->administers())
        return std::nullopt;
    if (std::string why = whyNotReadJobs(*principal, rule); !why.empty())
        return Error{Error::Kind::Forbidden, std::move(why)};
    if (rule.backoff != known.backoff &&
        std::ranges::any_of(rule.backoff, [](Duration pause) { return pause < std::chrono::seconds(1); }))
        return Error{Error::Kind::Forbidden, "a backoff below a second needs the right administer"};
    const bool moves = endpoint.url != before.url && endpoint.receiver() != before.receiver();
    if (endpoint.isHeld && (!rule.paused || moves))
        return imposed("paused this endpoint");
    if (exceedsConcurrency(rule, endpoint))
        return imposed("limited the concurrency of this endpoint to " +
                       std::to_string(endpoint.concurrencyMax));
    if (exceedsRate(rule, endpoint))
        return imposed("limited the rate of this endpoint to " + std::to_string(endpoint.rateMax) + " in " +
                       std::to_string(endpoint.ratePeriod / Milliseconds(1)) + " ms");
    return std::nullopt;
}

std::set<std::string>& EndpointCeilings::restrictedOf(const std::string& owner)
{
    if (!restricted_) {
        restricted_.emplace();
        for (const auto& [name, head] : batch_.ledger().all()) {
            if (!head.rule.isEndpoint())
                continue;
            if (const auto endpoint = messaging::Endpoint::decoded(head.rule.endpoint);
                endpoint.isRestricted())
                (*restricted_)[endpoint.owner].insert(name);
        }
    }
    return (*restricted_)[owner];
}

void EndpointCeilings::impose(const ChangeQueue& request, const QueueRule& rule,
                              messaging::Endpoint& endpoint)
{
    const QueueRule& given = request.rule.values;
    if (request.rule.gives(given.paused))
        endpoint.isHeld = rule.paused;
    if (request.rule.gives(given.concurrency))
        endpoint.concurrencyMax = rule.concurrency < messaging::endpointConcurrencyMax ? rule.concurrency : 0;
    if (request.rule.gives(given.rate) || (request.rule.gives(given.ratePeriod) && endpoint.rateMax != 0)) {
        endpoint.rateMax = rule.rate;
        endpoint.ratePeriod = rule.rate != 0 ? rule.ratePeriod : Duration();
    }
    if (endpoint.isRestricted())
        restrictedOf(endpoint.owner).insert(request.queue);
}

std::optional<messaging::Endpoint> EndpointCeilings::restrictedTwin(const std::string& queue,
                                                                    const messaging::Endpoint& endpoint)
{
    std::optional<messaging::Endpoint> twin;
    for (const std::string& other : restrictedOf(endpoint.owner)) {
        const QueueHead* head = other != queue ? batch_.ledger().find(other) : nullptr;
        if (head == nullptr || batch_.state().owners().isOrphan(Thing::queue(other)))
            continue;
        auto found = messaging::Endpoint::decoded(head->rule.endpoint);
        if (found.isRestricted() && found.receiver() == endpoint.receiver() &&
            (!twin || found.isHeld || (!twin->isHeld && found.created < twin->created)))
            twin = std::move(found);
    }
    return twin;
}

/// The oldest one stays, so that a receiver's ceilings outlast the others.
std::optional<Error> EndpointCeilings::whyNotRemove(const QueueHead& head)
{
    const auto endpoint = messaging::Endpoint::decoded(head.rule.endpoint);
    const auto twin =
        endpoint.isRestricted() && !endpoint.isHeld ? restrictedTwin(head.name, endpoint) : std::nullopt;
    if (!endpoint.isRestricted() ||
        (twin && twin->created < endpoint.created && twin->rateMax == endpoint.rateMax &&
         twin->ratePeriod == endpoint.ratePeriod && twin->concurrencyMax == endpoint.concurrencyMax))
        return std::nullopt;
    return Error{
        Error::Kind::Forbidden,
        "an administrator has paused or limited this endpoint, and only an administrator can remove it; you can pause it"};
}

std::optional<Error> EndpointCeilings::enforce(const std::string& queue, const messaging::Endpoint& before,
                                               messaging::Endpoint& endpoint, QueueRule& rule)
{
    const auto twin =
        endpoint.url != before.url && !endpoint.isHeld ? restrictedTwin(queue, endpoint) : std::nullopt;
    if (twin && twin->isHeld)
        return imposed("paused your endpoint for " + endpoint.receiver());
    if (twin && !endpoint.isRestricted()) {
        endpoint.concurrencyMax = twin->concurrencyMax;
        endpoint.rateMax = twin->rateMax;
        endpoint.ratePeriod = twin->ratePeriod;
        if (exceedsConcurrency(rule, endpoint))
            rule.concurrency = endpoint.concurrencyMax;
        if (exceedsRate(rule, endpoint)) {
            rule.rate = endpoint.rateMax;
            rule.ratePeriod = endpoint.ratePeriod;
        }
    }
    if (endpoint.isRestricted())
        restrictedOf(endpoint.owner).insert(queue);
    return std::nullopt;
}

} // namespace dsmsg::queues
