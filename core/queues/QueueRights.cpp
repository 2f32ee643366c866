// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/QueueRights.h"

namespace dsmsg::queues {

bool mayFollowJobs(const messaging::Token& token, const QueueHead& queue)
{
    using messaging::Act;
    const std::string_view endpoint = messaging::endpointNameOf(queue.name);
    const bool mayAsk = !endpoint.empty()
                            ? token.may(Act::Endpoint, endpoint)
                            : token.may(Act::Consume, queue.name) ||
                                  (token.may(Act::Send, queue.name) && token.may(Act::Read, queue.name));
    return (mayAsk || token.mayView(queue.name)) && whyNotReadJobs(token, queue.rule).empty();
}

bool mayFollowJobs(const QueueState& queues, const std::string& queue, const messaging::TokenPtr& principal)
{
    const QueueHead* head = queues.ledger().find(queue);
    return !principal ||
           (head != nullptr ? mayFollowJobs(*principal, *head) : mayFollowJobs(*principal, {queue}));
}

std::string whyNotReadJobs(const messaging::Token& token, const QueueRule& rule)
{
    const std::vector<messaging::TopicFilter> filters = rule.allFilters();
    std::string why;
    // The first filter of an endpoint is its own name.
    for (std::size_t i = rule.filters.empty() ? 0 : 1; i < filters.size() && why.empty(); ++i)
        why = token.whyNotReadAll(filters[i]);
    return why;
}

/// A token that has only expired keeps its endpoints, because a portal gives its customers short-lived ones.
std::string whyNotOwn(const messaging::Access& access, const std::string& owner, const QueueRule& rule)
{
    if (owner.empty())
        return {};
    const messaging::TokenPtr token = access.named(owner);
    return token ? whyNotReadJobs(*token, rule) : "its token \"" + owner + "\" is revoked";
}

bool isHiddenOrphan(const QueueState& queues, std::string_view queue, const messaging::TokenPtr& principal)
{
    return queues.owners().hasLeavers() && principal && !principal->may(messaging::Act::Observe, {}) &&
           queue.starts_with(messaging::endpointPrefix) && queues.owners().isOrphan(Thing::queue(queue));
}

Error noSuchEndpoint(std::string_view queue)
{
    return {Error::Kind::NotFound, "there is no endpoint named \"" +
                                       std::string(messaging::endpointNameOf(queue)) +
                                       "\"; see dsmsg endpoint list"};
}

std::optional<Error> filterDenial(const QueueState& queues, const std::string& queue,
                                  const messaging::TokenPtr& principal)
{
    const QueueHead* head = queues.ledger().find(queue);
    if (queue.starts_with(messaging::endpointPrefix) &&
        (head == nullptr || isHiddenOrphan(queues, queue, principal)))
        return noSuchEndpoint(queue);
    std::string why = head != nullptr && principal ? whyNotReadJobs(*principal, head->rule) : "";
    return why.empty() ? std::nullopt : std::optional(Error{Error::Kind::Forbidden, std::move(why)});
}

std::optional<Error> flowDenial(const QueueState& queues, const Flow& flow,
                                const messaging::TokenPtr& principal)
{
    for (const FlowCounts& counts : flow.counts) {
        if (!principal || (principal->may(messaging::Act::Consume, counts.queue) &&
                           !filterDenial(queues, counts.queue, principal)))
            continue;
        const bool mayKnow = mayFollowJobs(queues, counts.queue, principal);
        return Error{Error::Kind::Forbidden, "to change a flow, the token \"" + principal->name +
                                                 "\" needs the right consume for each of its queues" +
                                                 (mayKnow ? ", also for \"" + counts.queue + '"' : "")};
    }
    return std::nullopt;
}

} // namespace dsmsg::queues
