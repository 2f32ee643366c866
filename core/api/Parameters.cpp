// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Parameters.h"

#include <vector>

#include "core/api/json/ArgumentReader.h"
#include "core/api/openapi/Schemas.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

struct DeclaredParameters
{
    std::vector<std::string_view> all;
    std::vector<std::string_view> single; ///< those that are no lists
};

[[gnu::cold]] std::vector<DeclaredParameters> parametersOfRoutes()
{
    const openapi::Definitions definitions = openapi::allSchemas();
    std::vector<DeclaredParameters> routes;
    for (const Route& route : allRoutes()) {
        DeclaredParameters& declared = routes.emplace_back();
        for (const openapi::Member& part : openapi::readMembers(route.signature)) {
            if (part.name != "query")
                continue;
            for (const openapi::Member& parameter : openapi::membersOf(part.type, definitions)) {
                declared.all.push_back(parameter.name);
                if (parameter.type.kind != openapi::Type::Kind::Array)
                    declared.single.push_back(parameter.name);
            }
        }
    }
    return routes;
}

std::optional<Refusal> checkQuery(const Route& route, const Request& request, const HttpLimits& limits)
{
    static const std::vector<DeclaredParameters> routes = parametersOfRoutes();
    const DeclaredParameters& declared = routes[static_cast<std::size_t>(&route - allRoutes().data())];
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    if (const auto unknown = query->findOther(declared.all))
        return unknownName("parameter", *unknown, declared.all);
    for (const std::string_view name : declared.single) {
        if (query->findAll(name).size() > 1)
            return Refusal{400, "the parameter " + std::string(name) + " is given twice; give it once"};
    }
    return std::nullopt;
}

/// A body that is no JSON object says nothing that could be meant as an argument.
[[gnu::cold]] std::optional<Refusal> checkUnreadBody(const Request& request, const HttpLimits& limits)
{
    OtherMembers members;
    if (!readMembers(request.body, limits.jsonDepthMax, {}, {}, &members) || members.first.empty())
        return std::nullopt;
    Refusal refusal = *checkMembers(members, {});
    refusal.reason +=
        " This route reads no body; its arguments go into the query, as " + request.path + "?name=value.";
    return refusal;
}

} // namespace

std::optional<Refusal> checkParameters(const Route& route, const Request& request, const HttpLimits& limits)
{
    // The source of a webhook and the library of an MQTT client add to the address what they like.
    if (route.handler == takeSigned || route.handler == openMqtt)
        return std::nullopt;
    auto refusal = request.query.empty() ? std::nullopt : checkQuery(route, request, limits);
    if (!refusal && !request.body.empty() && !route.readsBody())
        refusal = checkUnreadBody(request, limits);
    return refusal;
}

} // namespace dsmsg::api
