// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Allowance.h"

#include "core/messaging/jobs/Endpoint.h"

namespace dsmsg::messaging {

namespace {

/// The token's grants to consume and to the queues of endpoints, without those that another one includes.
std::vector<Grant> consumedBy(const Token& token)
{
    if (token.may(Act::Consume, {}))
        return {Grant{Act::Consume}};
    std::vector<Grant> grants;
    for (const Grant& grant : token.grants) {
        if (grant.act == Act::Consume || grant.act == Act::Endpoint)
            grants.push_back(
                {Act::Consume, grant.act == Act::Consume ? grant.names : queueOfEndpoint(grant.names)});
    }
    // Sort by prefix, and "a*" before "a", so that a grant follows the one that includes it.
    std::ranges::sort(grants, {}, [](const Grant& grant) {
        return std::pair(grant.prefix(), !grant.names.ends_with('*'));
    });
    std::vector<Grant> distinct;
    for (const Grant& grant : grants) {
        if (distinct.empty() || !distinct.back().covers(grant.prefix()))
            distinct.push_back(grant);
    }
    return distinct;
}

} // namespace

std::string overLimit(const std::string& token, std::string_view limit, std::uint32_t value,
                      std::string_view remedy)
{
    return "the token \"" + token + "\" has reached its limit " + std::string(limit) + " = " +
           std::to_string(value) + "; " + std::string(remedy) +
           ", or ask an administrator to raise it (dsmsg token change)";
}

std::string overShare(const std::string& token, std::string_view things, std::string_view remedy)
{
    return "the token \"" + token + "\" has its share of the " + std::string(things) +
           ", and the rest is kept for other tokens; " + std::string(remedy);
}

std::optional<Error> beyondAllowance(const Token& token, const NamedThings& things)
{
    const std::uint32_t limit = things.limited ? token.limits.queues : 0;
    const bool shares = things.stock.isScarce() && !token.may(Act::Consume, {}); // else it may use every name
    if (limit == 0 && !shares)
        return std::nullopt;

    const std::size_t enough = std::max<std::size_t>(limit, shares ? things.stock.free() + 1 : 0);
    std::size_t held = things.pending;
    for (const Grant& grant : consumedBy(token))
        held += held < enough ? things.count(grant, enough - held) : 0;

    const std::string remedy = "remove " + std::string(things.noun) + " that it no longer uses";
    if (limit > 0 && held >= limit)
        return Error{Error::Kind::OverLimit, overLimit(token.name, "queues", limit, remedy)};
    if (shares && things.stock.refuses(held))
        return Error{Error::Kind::LimitReached, overShare(token.name,
                                                          std::to_string(things.stock.max) + ' ' +
                                                              std::string(things.noun) + " of the cluster",
                                                          remedy)};
    return std::nullopt;
}

} // namespace dsmsg::messaging
