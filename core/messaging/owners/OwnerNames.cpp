// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/owners/OwnerNames.h"

#include <algorithm>

#include "core/messaging/Message.h"
#include "core/messaging/jobs/Endpoint.h"

namespace dsmsg::messaging {

namespace {

constexpr std::size_t ownNamesMax = 100;
constexpr std::string_view anyReply = "reply.*";

bool isForSending(const Grant& grant)
{
    return grant.act == Act::Send || grant.act == Act::Publish;
}

/// The recipients of a right, as a right to send, read, publish or subscribe. None: it names none.
std::optional<Grant> recipientsOf(const Grant& grant, const Token& token)
{
    if (grant.act == Act::Endpoint && grant.names != "*")
        return Grant{Act::Read, queueOfEndpoint(grant.names)};
    if (grant.act == Act::Send || grant.act == Act::Read || grant.act == Act::Consume) {
        const Act act = grant.act == Act::Send ? Act::Send : Act::Read;
        if (grant.names == anyReply) // all requesters share these, apart from their private addresses
            return Grant{act, "reply.@" + token.name + ":*"};
        return grant.names == "*" || grant.names == everybody ? std::nullopt
                                                              : std::optional(Grant{act, grant.names});
    }
    if ((grant.act != Act::Publish && grant.act != Act::Subscribe) || !grant.namesFirstLevel())
        return std::nullopt;
    const std::string filter = token.filterOf(grant, "%c"); // see overlap()
    return filter.empty() ? std::nullopt : std::optional(Grant{grant.act, filter});
}

/// Whether two results of recipientsOf() may have a recipient in common. It compares only their beginnings,
/// and so errs towards yes.
bool overlap(const Grant& one, const Grant& other)
{
    const auto beginning = [](const Grant& grant) {
        const std::string_view names = grant.names;
        if (!grant.hasFilter())
            return grant.prefix();
        return names.substr(0, std::min(names.find_first_of("+#"), names.find("%c")));
    };
    const auto reaches = [&](const Grant& from, const Grant& to) {
        const bool isOneName = beginning(from).size() == from.names.size();
        return (!isOneName && beginning(to).starts_with(beginning(from))) || from.names == to.names ||
               (from.hasFilter() && filterMatches(from.names, to.names)); // "a/#" matches "a"
    };
    return reaches(one, other) || reaches(other, one);
}

} // namespace

std::vector<Grant> namesOf(const Token& token)
{
    std::vector<Grant> names;
    const auto add = [&](const Grant& own) {
        if (!own.names.contains("%c") && names.size() < ownNamesMax &&
            std::ranges::count(names, own.names, &Grant::names) == 0)
            names.push_back(own);
    };
    std::vector<Grant> sent;
    std::vector<Grant> read; // as rights to send, to compare with
    const bool hasEndpoints = token.maySome(Act::Endpoint);
    for (const Grant& grant : token.grants) {
        const auto own = recipientsOf(grant, token);
        if (own && isForSending(*own) && sent.size() < ownNamesMax)
            sent.push_back(*own);
        if (!own || isForSending(*own))
            continue;
        if ((hasEndpoints && grant.act != Act::Consume) || grant.names == anyReply)
            add(*own);
        if (read.size() < ownNamesMax)
            read.push_back({own->hasFilter() ? Act::Publish : Act::Send, own->names});
    }
    for (const Grant& one : sent) {
        for (const Grant& other : read) {
            if (one.includes(other) || other.includes(one))
                add(one.includes(other) ? other : one);
        }
    }
    return names;
}

std::vector<Grant> namesOfNobodyElse(std::vector<Grant> names, const Access& access, std::string_view except)
{
    const auto leaveOutThoseOf = [&](const Token& other) {
        for (const Grant& grant : other.grants) {
            if (const auto theirs = other.name == except ? std::nullopt : recipientsOf(grant, other))
                std::erase_if(names, [&](const Grant& own) {
                    return (isForSending(own) || !isForSending(*theirs)) && overlap(own, *theirs);
                });
        }
    };
    for (const auto* tokens : {&access.all(), &access.hooks()}) {
        for (const auto& [name, token] : *tokens)
            leaveOutThoseOf(*token);
    }
    for (TokenPtr user = access.users().from({}); user && !names.empty();
         user = access.users().from(user->name + '\0'))
        leaveOutThoseOf(*user);
    return names;
}

Token readerOf(std::vector<Grant> names)
{
    for (Grant& grant : names)
        grant.act = grant.hasFilter() ? Act::Subscribe : Act::Read;
    return {{}, {}, {}, std::move(names), {}, {}};
}

} // namespace dsmsg::messaging
