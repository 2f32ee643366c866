// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/routes/FaultOrder.h"

#include <array>
#include <charconv>
#include <cmath>

#include "core/api/json/OrderReader.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/Json.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

Refusal bad(std::string reason)
{
    return {400, std::move(reason)};
}

std::optional<Refusal> readPeers(const JsonValue& value, std::vector<std::string>& peers)
{
    const Refusal wrong = bad("peers must be an array of strings, URLs or node ids");
    if (value.missing())
        return std::nullopt;
    if (value.kind != JsonKind::Array)
        return wrong;
    bool allStrings = true;
    forEachElement(value.raw, [&](const JsonValue& element) {
        const auto name = element.kind == JsonKind::String ? decodeString(element.raw) : std::nullopt;
        allStrings = name.has_value();
        if (allStrings)
            peers.push_back(*name);
        return allStrings;
    });
    if (!allStrings)
        return wrong;
    return peers.empty() ? std::optional(bad("peers is empty; leave it out to mean every peer"))
                         : std::nullopt;
}

std::optional<Refusal> readKind(const JsonValue& value, node::FaultKind& kind)
{
    const auto name = value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
    const auto known = name ? node::faultKindFrom(*name) : std::nullopt;
    if (!known)
        return bad("kind must be one of partition, delay, loss, pause, clock_offset, clock_drift, disk_full, "
                   "disk_slow, fsync_fail, read_fail");
    kind = *known;
    return std::nullopt;
}

std::optional<Refusal> readNumber(const char* name, const JsonValue& value, std::optional<double>& number)
{
    if (value.missing())
        return std::nullopt;
    number = value.kind == JsonKind::Number ? decodeDouble(value.raw) : std::nullopt;
    return number ? std::nullopt : std::optional(bad(std::string(name) + " must be a number"));
}

std::optional<Refusal> readDirection(const JsonValue& value, std::optional<net::Way>& direction)
{
    if (value.missing())
        return std::nullopt;
    const auto name = value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
    direction = name ? node::wayFrom(*name) : std::nullopt;
    return direction ? std::nullopt : std::optional(bad("direction must be in, out or both"));
}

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
    Response response;
    JsonWriter json(response.body);
    json.beginObject().field("status", "ok").key("fault");
    writeFault(json, *fault);
    json.endObject();
    return response;
}

Response listed(const std::vector<node::ActiveFault>& faults)
{
    Response response;
    JsonWriter json(response.body);
    json.beginObject().field("status", "ok").key("faults").beginArray();
    for (const node::ActiveFault& fault : faults)
        writeFault(json, fault);
    json.endArray().endObject();
    return response;
}

std::optional<std::uint64_t> readId(std::string_view text)
{
    std::uint64_t id = 0;
    const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), id);
    return failure == std::errc() && end == text.data() + text.size() ? std::optional(id) : std::nullopt;
}

} // namespace

std::optional<Refusal> readFaultOrder(std::string_view body, const HttpLimits& limits,
                                      node::FaultOrder& order)
{
    constexpr std::array<std::string_view, 5> names{"kind", "peers", "direction", "value", "for_s"};
    std::array<JsonValue, 5> values;
    if (auto refusal = readOrder(body, limits, names, values))
        return refusal;
    if (auto refusal = readKind(values[0], order.kind))
        return refusal;
    if (auto refusal = readPeers(values[1], order.peers))
        return refusal;
    if (auto refusal = readDirection(values[2], order.direction))
        return refusal;
    if (auto refusal = readNumber("value", values[3], order.value))
        return refusal;
    std::optional<double> seconds;
    if (auto refusal = readNumber("for_s", values[4], seconds))
        return refusal;
    const double longest = toSeconds(Duration(node::faultLastsMax));
    if (!seconds || !(*seconds > 0) || *seconds > longest)
        return bad(
            "for_s is required: after so many seconds the fault heals itself, more than 0, at most 3600");
    order.lasts = Milliseconds(static_cast<std::int64_t>(std::ceil(*seconds * 1000)));
    if (const auto valid = node::checkFault(order); !valid)
        return bad(valid.error().text);
    return std::nullopt;
}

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
    constexpr std::array<std::string_view, 1> parameters{"id"};
    if (const auto refusal = changeRefusal(request, caller, parameters))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto named = query->find("id");
    const auto id = named ? readId(*named) : std::nullopt;
    if (named && !id)
        return caller.refuse(bad("id must be the number of a fault, as GET /faults shows it"));
    caller.ask(node::HealFault{id}, [id](std::size_t healed) {
        if (id && healed == 0)
            return refusalResponse({404, "there is no active fault " + std::to_string(*id)});
        Response response;
        JsonWriter(response.body).beginObject().field("status", "ok").field("healed", healed).endObject();
        return response;
    });
}

} // namespace dsmsg::api
