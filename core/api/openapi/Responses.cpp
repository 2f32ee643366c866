// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/openapi/Responses.h"

#include <algorithm>
#include <array>

namespace dsmsg::api::openapi {

namespace {

struct Status
{
    std::string_view code;
    std::string_view description;
    std::string_view name = {};   ///< of the shared response; empty: there is none
    std::string_view schema = {}; ///< of the shared response
    std::string_view header = {};
};

// clang-format off
constexpr std::array statuses{
    Status{"101", "The connection is upgraded to a WebSocket"},
    Status{"200", "Done"},
    Status{"204", "Done"},
    Status{"206", "Partly done"},
    Status{"307", "Nothing was done: repeat the request at the leader", "AtLeader", "Redirect", "Location"},
    Status{"400", "The request is invalid", "BadRequest", "Refusal"},
    Status{"401", "The request has no valid token", "Unauthenticated", "Refusal", "WWW-Authenticate"},
    Status{"403", "The token lacks the right, or the web page is not allowed", "Forbidden", "Refusal"},
    Status{"404", "Not found", "NotFound", "Refusal"},
    Status{"405", "The route does not accept this method", "OtherMethod", "Refusal", "Allow"},
    Status{"409", "The request conflicts with the state of the cluster", "Conflict", "Refusal"},
    Status{"413", "The request is too large", "TooLarge", "Refusal"},
    Status{"415", "The Content-Type or Content-Encoding is not accepted", "WrongType", "Refusal"},
    Status{"426", "The request is not a WebSocket upgrade of version 13", "NoUpgrade", "Refusal", "Upgrade"},
    Status{"429", "The token has reached one of its limits", "OverLimit", "Refusal", "Retry-After"},
    Status{"500", "The node could not read its data", "Unreadable", "Refusal"},
    Status{"503", "Temporarily unavailable: retry here or at another node", "NotNow", "Unavailable", "Retry-After"},
    Status{"507", "A disk, the room or a quota is full, or a limit of the cluster is reached", "Full", "Unavailable"},
    Status{"default", "Refused before the request reached its route", "Refusal", "Refusal"},
};
// clang-format on

/// The failure statuses that a route can answer with, although its signature does not list them.
std::set<std::string> failuresOf(const Route& route, const std::vector<Member>& signature)
{
    using front::Code;
    const front::Operation& operation = route.operation;
    const auto has = [&](std::string_view part) {
        return std::ranges::find(signature, part, &Member::name) != signature.end();
    };
    const bool sends = operation.right == front::Right::Send;
    const bool hasName = route.path.contains('{');
    std::set<std::string> codes{"default"};
    const auto add = [&](Code code, bool possible) {
        if (possible)
            codes.insert(std::to_string(statusOf(code)));
    };
    add(Code::NotLeader, operation.byLeader || (sends && !route.anyBody));
    add(Code::Invalid, hasName || has("query") || has("body"));
    add(Code::Unauthenticated, !operation.isPublic());
    add(Code::Forbidden, !operation.isPublic() && operation.right != front::Right::Token);
    add(Code::OverLimit, !operation.isPublic());
    add(Code::NotFound, operation.needsFaults);
    add(Code::Conflict, sends);
    add(Code::TooLarge, has("body"));
    add(Code::Internal, operation.readsMessages);
    add(Code::Unavailable, true);
    add(Code::DiskFull, sends || (operation.byLeader && route.method != Method::Get));
    if (route.method != Method::Get)
        codes.insert("415");
    return codes;
}

void writeResponse(JsonWriter& json, SchemaWriter& schemas, const Status& status, const Member& body)
{
    json.beginObject().field("description", body.description.empty() ? status.description : body.description);
    if (!status.header.empty()) {
        json.key("headers").beginObject().key(status.header).beginObject().key("schema");
        schemas.write(readType("text"), Flow::Shown);
        json.endObject().endObject();
    }
    if (body.type.text != "null")
        schemas.writeContent(body.type, Flow::Shown);
    json.endObject();
}

} // namespace

void writeResponses(JsonWriter& json, SchemaWriter& schemas, const Route& route,
                    const std::vector<Member>& signature)
{
    const std::set<std::string> failures = failuresOf(route, signature);
    json.beginObject();
    for (const Status& status : statuses) {
        const auto named = std::ranges::find(signature, status.code, &Member::name);
        const bool isNamed = named != signature.end();
        if (isNamed && (status.name.empty() || named->type.text != status.schema)) {
            writeResponse(json.key(status.code), schemas, status, *named);
        } else if (isNamed || failures.contains(std::string(status.code))) {
            json.key(status.code).beginObject();
            json.field("$ref", std::string("#/components/responses/").append(status.name)).endObject();
        }
    }
    json.endObject();
}

void writeSharedResponses(JsonWriter& json, SchemaWriter& schemas)
{
    json.beginObject();
    for (const Status& status : statuses) {
        if (!status.name.empty())
            writeResponse(json.key(status.name), schemas, status,
                          {.name = status.code, .type = readType(status.schema)});
    }
    json.endObject();
}

} // namespace dsmsg::api::openapi
