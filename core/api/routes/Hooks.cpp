// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes that list, create, change and remove hooks (WEBHOOKS.md). No answer has a secret.
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/NewSecret.h"
#include "core/front/access/Tickets.h"
#include "core/signing/Kind.h"

namespace dsmsg::api {

namespace {

using replica::ChangeHook;

/// Reads the settings of a hook from the body. `further`: the members that only the calling route has.
std::optional<Refusal> readHookChange(const Request& request, const Caller& caller,
                                      const messaging::Table& further, ChangeHook& change)
{
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal =
            readRecords(request.body, caller.limits(), {{{further, &change}}, targetOf(change.settings)});
    if (!refusal && (change.to == "" || change.to == "." || change.to == ".."))
        return Refusal{400, "to must be the name of a recipient; the default is the name of the hook"};
    return refusal;
}

void writeHookSettings(JsonWriter& json, const messaging::Token& token, UnixTime now)
{
    const messaging::Hook& hook = *token.hook;
    json.field("name", token.hookName())
        .field("path", "/hooks/" + std::string(token.hookName()))
        .field("to", token.grants.front().names)
        .field("id_space", token.idSpace);
    writeMembers(json, hook);
    json.field("created", token.created)
        .field("overlap_ends", hook.previousEnds > now ? std::optional(hook.previousEnds) : std::nullopt);
}

JsonWriter& beginHookRefusal(JsonWriter& json, const HookCount::Refused& refusal)
{
    return json.beginObject()
        .field("at", refusal.at)
        .field("address", refusal.address)
        .field("reason", refusal.reason);
}

void writeHookCount(JsonWriter& json, const HookCount& count)
{
    json.field("stored", count.stored)
        .field("repeated", count.repeated)
        .field("refused", count.refused)
        .field("without_id", count.withoutId)
        .field("without_key", count.withoutKey)
        .field("last_stored", count.lastStored)
        .key("last_refusal");
    if (const auto& last = count.lastRefusal)
        beginHookRefusal(json, *last).endObject();
    else
        json.null();
}

void writeHookWarning(JsonWriter& json, const messaging::Hook& hook)
{
    const std::string_view warning = signing::weaknessOfSecret(*signing::kindNamed(hook.from), hook.secret);
    if (!warning.empty())
        json.field("warning", warning);
}

void orderHook(const Request& request, const Caller& caller, ChangeHook change)
{
    caller.administer(request, std::move(change),
                      [&clock = caller.services.clock](const messaging::SetToken& stored) {
                          OkJson json;
                          if (stored.token) {
                              writeHookSettings(json, *stored.token, clock.wall());
                              writeHookWarning(json, *stored.token->hook);
                          }
                          return json.finish();
                      });
}

} // namespace

void listHooks(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    const auto only = query->find("name");
    OkJson json;
    json.field("node_id", caller.services.nodeId).key("hooks").beginArray();
    for (const auto& [name, token] : caller.services.front.authenticator().access().hooks()) {
        if (only && *only != token->hookName())
            continue;
        const HookCount& count = caller.services.countOf(*token);
        writeHookSettings(json.beginObject(), *token, caller.services.clock.wall());
        writeHookCount(json, count);
        if (only) {
            json.key("refusals").beginArray();
            for (const HookCount::Refused& refusal : count.recent)
                beginHookRefusal(json, refusal).field("times", refusal.times).endObject();
            json.endArray();
        }
        json.endObject();
    }
    json.endArray();
    caller.answer(json.finish());
}

void createHook(const Request& request, const Caller& caller)
{
    ChangeHook change;
    if (const auto refusal = readHookChange(request, caller, requests::hookCreation, change))
        return caller.refuse(*refusal);
    if (const auto refusal = checkPlainName(change.name))
        return caller.refuse(*refusal);
    if (!change.settings.gives(change.settings.values.isExclusive))
        change.settings.set(&messaging::Hook::isExclusive, true);
    change.credential = front::secretHashOf(newSecret());
    orderHook(request, caller, std::move(change));
}

void changeHook(const Request& request, const Caller& caller)
{
    ChangeHook change{request.segment};
    if (const auto refusal = readHookChange(request, caller, requests::hookChange, change))
        return caller.refuse(*refusal);
    orderHook(request, caller, std::move(change));
}

void removeHook(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    orderHook(request, caller, {.name = request.segment, .removes = true});
}

} // namespace dsmsg::api
