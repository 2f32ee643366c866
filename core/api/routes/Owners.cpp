// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes by which an owner leaves (SECURITY.md): revoke a token, and show, hand over or purge the orphans
// of revoked ones.
#include "core/api/routes/Owners.h"
#include "core/api/FeedPosition.h"
#include "core/api/QueryFlag.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/OwnerJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Paging.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

/// Reads `to` and `purge`. `order` stays empty if neither is given.
std::optional<Refusal> readDeparture(const Query& query, std::optional<messaging::Departure>& order)
{
    bool purges = false;
    if (auto refusal = readQueryFlag(query, "purge", purges))
        return refusal;
    const auto heir = query.findText("to");
    if (heir && (purges || heir->empty()))
        return Refusal{400, "give either to, with the name of the token that takes over, or purge=true"};
    if (heir || purges)
        order = {.heir = heir.value_or("")};
    return std::nullopt;
}

Response okToRemoval(const auto&)
{
    return OkJson().finish();
}

/// A number that no owner has stands for any other text.
std::uint64_t leaverIn(const Request& request)
{
    return decodeCounter(request.segment).value_or(0);
}

} // namespace

void revokeToken(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    std::optional<messaging::Departure> order;
    if (const auto refusal = readDeparture(*query, order))
        return caller.refuse(*refusal);
    bool mayOpen = false;
    if (const auto refusal = readQueryFlag(*query, "open", mayOpen))
        return caller.refuse(*refusal);
    if (mayOpen && caller.services.front.authenticator().hasFirstTokens())
        return caller.refuse({409,
                              "a cluster with --first-tokens always needs authentication; rotate its last "
                              "token instead, or restart all nodes without that option"});
    if (!order)
        return caller.administer(request,
                                 replica::ChangeToken{{request.segment, std::nullopt}, std::nullopt, mayOpen},
                                 okToRemoval<messaging::SetToken>);
    order->token = request.segment;
    caller.administer(request, replica::RemoveOwner{std::move(*order)}, okToRemoval<messaging::Departure>);
}

void listOrphans(const Request& request, const Caller& caller)
{
    std::size_t limit = 0;
    const auto query = readPageQuery(request, caller, limit);
    if (!query)
        return;
    const auto after = decodeCounter(query->find("after").value_or("0"));
    if (!after)
        return caller.refuse({400, "after must be the value of next from the previous page"});
    answerWithOwners(
        caller, {.after = *after, .limit = limit}, [](OkJson& json, const replica::FindOwners::Page& page) {
            json.key("orphans").beginArray();
            for (const messaging::OwnerReport& report : page.owners) {
                writeLeaver(json.beginObject(), report);
                json.endObject();
            }
            json.endArray().field("next",
                                  page.more ? std::optional(page.owners.back().owner.number) : std::nullopt);
        });
}

void showOrphans(const Request& request, const Caller& caller)
{
    std::size_t limit = 0;
    if (readPageQuery(request, caller, limit))
        answerWithOwners(caller, {.leaver = leaverIn(request), .limit = limit},
                         [](OkJson& json, const replica::FindOwners::Page& page) {
                             writeLeaver(json, page.owners.front());
                         });
}

void removeOrphans(const Request& request, const Caller& caller)
{
    std::optional<messaging::Departure> order;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readDeparture(*Query::parse(request.query, caller.limits().queryPairsMax), order);
    if (refusal || !order)
        return caller.refuse(
            refusal.value_or(Refusal{400, "choose what happens to the orphans: ?to=TOKEN, or ?purge=true"}));
    order->number = leaverIn(request);
    caller.administer(request, replica::RemoveOwner{std::move(*order)}, okToRemoval<messaging::Departure>);
}

} // namespace dsmsg::api
