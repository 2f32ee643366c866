// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/openapi/OpenApi.h"

#include "core/api/openapi/Responses.h"
#include "core/api/openapi/Schemas.h"

namespace dsmsg::api {

namespace openapi {

namespace {

std::string_view methodOf(const Route& route)
{
    switch (route.method) {
    case Method::Post:
        return "post";
    case Method::Put:
        return "put";
    case Method::Delete:
        return "delete";
    default:
        return "get";
    }
}

/// "post_inbox_recipient_ack" for POST /inbox/{recipient}/ack.
std::string idOf(const Route& route)
{
    std::string id(methodOf(route));
    for (const char c : route.path) {
        if (c != '{' && c != '}')
            id += c == '/' || c == '.' ? '_' : c;
    }
    return id;
}

struct Access
{
    std::string_view tag;
    std::string_view needs;
};

Access accessOf(front::Right right)
{
    using front::Right;
    // clang-format off
    switch (right) {
    case Right::Nothing:    return {"observe", "Needs no token."};
    case Right::Secret:     return {"administer", "Needs the id and the secret of the cluster."};
    case Right::Signature:  return {"send", "Needs the source's signature instead of a token."};
    case Right::Token:      return {"observe", "Needs a token with any right."};
    case Right::Observe:    return {"observe", "Needs the right `observe`."};
    case Right::Read:       return {"read", "Needs the right `read` or `consume`."};
    case Right::List:       return {"consume", "Needs the right `observe`, or `consume` for some name."};
    case Right::Consume:    return {"consume", "Needs the right `consume`."};
    case Right::Follow:     return {"consume", "Needs the right `consume`, or both `send` and `read`."};
    case Right::Endpoint:   return {"consume", "Needs the right `endpoint`."};
    case Right::Send:       return {"send", "Needs the right `send`."};
    case Right::Backup:     return {"administer", "Needs the right `backup`."};
    case Right::Join:
    case Right::Administer: break;
    }
    // clang-format on
    return {"administer", "Needs the right `administer`."};
}

void writeParameter(JsonWriter& json, SchemaWriter& schemas, std::string_view place, const Member& parameter)
{
    json.beginObject().field("name", parameter.name).field("in", place);
    json.field("required", parameter.presence == Presence::Always);
    if (!parameter.description.empty())
        json.field("description", parameter.description);
    json.key("schema");
    schemas.write(parameter.type, Flow::Given);
    json.endObject();
}

void writeParameters(JsonWriter& json, SchemaWriter& schemas, const Route& route,
                     const std::vector<Member>& signature)
{
    json.key("parameters").beginArray();
    for (const Member& segment : schemas.membersOf(readType("Segments"))) {
        if (route.path.contains('{' + std::string(segment.name) + '}'))
            writeParameter(json, schemas, "path", segment);
    }
    for (const Member& part : signature) {
        if (part.name != "query" && part.name != "header")
            continue;
        for (const Member& parameter : schemas.membersOf(part.type))
            writeParameter(json, schemas, part.name, parameter);
    }
    json.endArray();
}

/// OpenAPI 3.1 has no place for the events of a stream and the frames of a WebSocket.
void writeExtension(JsonWriter& json, SchemaWriter& schemas, const Member& part)
{
    json.key(part.name).beginObject();
    for (const Member& kind : schemas.membersOf(part.type)) {
        json.key(kind.name);
        schemas.write(kind, part.name == "x-frames" ? Flow::Given : Flow::Shown);
    }
    json.endObject();
}

void writeOperation(JsonWriter& json, SchemaWriter& schemas, const Route& route)
{
    const std::vector<Member> signature = readMembers(route.signature);
    const Access access = accessOf(route.operation.right);
    json.beginObject().field("operationId", idOf(route)).field("summary", route.does);
    std::string description(access.needs);
    if (!route.rules.empty())
        description.append("\n").append(route.rules);
    json.field("description", description);
    json.key("tags").beginArray().value(route.operation.needsFaults ? "disturb" : access.tag).endArray();
    if (route.operation.isPublic())
        json.key("security").raw("[]");
    writeParameters(json, schemas, route, signature);
    for (const Member& part : signature) {
        if (part.name == "body") {
            json.key("requestBody").beginObject().field("required", part.presence == Presence::Always);
            schemas.writeContent(part.type, Flow::Given);
            json.endObject();
        } else if (part.name.starts_with("x-")) {
            writeExtension(json, schemas, part);
        }
    }
    writeResponses(json.key("responses"), schemas, route, signature);
    json.endObject();
}

void writePaths(JsonWriter& json, SchemaWriter& schemas, std::span<const Route> routes)
{
    std::map<std::string_view, std::vector<const Route*>> paths;
    for (const Route& route : routes)
        paths[route.path].push_back(&route);
    json.beginObject();
    for (const auto& [path, here] : paths) {
        json.key(path).beginObject();
        for (const Route* route : here)
            writeOperation(json.key(methodOf(*route)), schemas, *route);
        json.endObject();
    }
    json.endObject();
}

constexpr std::string_view conventions =
    "Times are seconds since the Unix epoch and durations are seconds, unless a name says otherwise. In a "
    "request, an optional field that is null counts as absent. Answers may gain fields. An open cluster, "
    "one without authentication, needs no token. `x-events` has the data of each type of server-sent "
    "event; `x-frames` and `x-node-frames` have what the client and the node send over a WebSocket. Where "
    "a schema is wider than the values that occur, `x-any-of` has their exact forms.";

} // namespace

} // namespace openapi

std::string openApi(std::span<const Route> routes)
{
    std::string text;
    JsonWriter json(text);
    openapi::SchemaWriter schemas(json, openapi::allSchemas());
    json.beginObject().field("openapi", "3.1.0").key("info").beginObject();
    json.field("title", "dsmsg").field("version", DSMSG_VERSION);
    json.field("summary", "A replicated message broker with work queues, webhooks and MQTT.");
    json.field("description", openapi::conventions).endObject();
    json.key("servers").raw(R"([{"url":"/","description":"Any node of the cluster"}])");
    openapi::writePaths(json.key("paths"), schemas, routes);
    json.key("security").raw(R"([{},{"bearer":[]}])").key("components").beginObject();
    json.key("securitySchemes").raw(R"({"bearer":{"type":"http","scheme":"bearer"}})");
    openapi::writeSharedResponses(json.key("responses"), schemas);
    json.key("schemas");
    schemas.writeDefinitions();
    json.endObject().endObject();
    return text;
}

} // namespace dsmsg::api
