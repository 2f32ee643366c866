// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/OkJson.h"
#include "core/api/routes/FaultOrder.h"

#include <array>
#include <charconv>

#include "core/api/json/ArgumentReader.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/Json.h"

namespace dsmsg::api {

namespace {

void writeFault(JsonWriter& json, const node::ActiveFault& fault)
{
    json.beginObject().field("id", fault.id).field("kind", node::toString(fault.order.kind));
    if (!fault.order.peers.empty()) {
        json.key("peers").beginArray();
        for (const std::string& peer : fault.order.peers)
            json.value(peer);
        json.endArray();
    }
    if (fault.order.direction)
        json.field("direction", node::toString(*fault.order.direction));
    if (fault.order.value)
        json.field("value", *fault.order.value);
    json.field("for_s", Duration(fault.order.lasts))
        .field("remaining_s", Duration(fault.remaining))
        .endObject();
}

Response injected(const Result<node::ActiveFault>& fault)
{
    if (!fault)
        return refusalResponse({fault.error().kind == Error::Kind::Busy ? 503 : 400, fault.error().text});
    OkJson json;
    json.key("fault");
    writeFault(json, *fault);
    return json.finish();
}

Response listed(const std::vector<node::ActiveFault>& faults)
{
    OkJson json;
    json.key("faults").beginArray();
    for (const node::ActiveFault& fault : faults)
        writeFault(json, fault);
    json.endArray();
    return json.finish();
}

std::optional<std::uint64_t> readId(std::string_view text)
{
    std::uint64_t id = 0;
    const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), id);
    return failure == std::errc() && end == text.data() + text.size() ? std::optional(id) : std::nullopt;
}

} // namespace

void listFaults(const Request& request, const Caller& caller)
{
    if (const auto refusal = steeringRefusal(request, caller.services.allowedOrigins))
        return caller.refuse(*refusal);
    caller.ask(node::GetFaults{}, listed);
}

void injectFault(const Request& request, const Caller& caller)
{
    node::FaultOrder order;
    std::optional<Refusal> refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readFaultOrder(request.body, caller.limits(), order);
    if (refusal)
        return caller.refuse(*refusal);
    caller.ask(node::InjectFault{std::move(order)}, injected);
}

void healFaults(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto named = query->find("id");
    const auto id = named ? readId(*named) : std::nullopt;
    if (named && !id)
        return caller.refuse({400, "id must be the number of a fault, as GET /faults shows it"});
    caller.ask(node::HealFault{id}, [id](std::size_t healed) {
        if (id && healed == 0)
            return refusalResponse({404, "there is no active fault " + std::to_string(*id)});
        OkJson json;
        json.field("healed", healed);
        return json.finish();
    });
}

} // namespace dsmsg::api
