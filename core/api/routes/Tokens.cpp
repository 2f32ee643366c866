// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes of tokens (API.md, Tokens): identify the client, create and revoke a token, and issue a ticket
// for a browser.
#include <array>

#include "core/base/NewSecret.h"

#include "core/api/FeedPosition.h"
#include "core/api/json/Seconds.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/front/access/Authenticator.h"
#include "core/front/access/Tickets.h"
#include "core/http/Credentials.h"

namespace dsmsg::api {

namespace {

using messaging::Grant;

constexpr std::chrono::seconds ticketTime{60};

constexpr std::size_t secretBytesMin = 32;
constexpr std::size_t secretBytesMax = 256;

void writeGrants(JsonWriter& json, const std::vector<Grant>& grants)
{
    json.key("allow").beginArray();
    for (const Grant& grant : grants)
        json.value(toText(grant));
    json.endArray();
}

std::optional<Refusal> readGrants(const JsonValue& value, const HttpLimits& limits,
                                  std::vector<Grant>& grants)
{
    std::vector<std::string> texts;
    if (value.kind == JsonKind::Array)
        forEachElement(value.raw, [&](const JsonValue& element) {
            const auto text = element.kind == JsonKind::String ? decodeString(element.raw) : std::nullopt;
            texts.push_back(text.value_or(std::string()));
            return true;
        });
    if (texts.empty())
        return Refusal{400, "say what the token allows: \"allow\":[\"send:orders\",\"read:orders\"]"};
    for (const std::string& text : texts) {
        auto grant = messaging::readGrant(text);
        if (!grant)
            return Refusal{400, grant.error().text};
        if (grant->names.size() > limits.nameBytesMax)
            return Refusal{400, "a name in allow is longer than " + std::to_string(limits.nameBytesMax) +
                                    " bytes"};
        grants.push_back(std::move(*grant));
    }
    return std::nullopt;
}

/// `secret`: what the client has chosen, so that it can repeat the request when the answer is lost.
std::optional<Refusal> readTokenRequest(const Request& request, const Caller& caller,
                                        replica::ChangeToken& change, std::string& secret)
{
    messaging::Token& token = change.order.token.emplace();
    if (auto refusal = changeRefusal(request, caller))
        return refusal;
    constexpr std::array<std::string_view, 4> names{"name", "allow", "expires_in", "token"};
    std::array<JsonValue, 4> values;
    if (auto refusal = readOrder(request.body, caller.limits(), names, values))
        return refusal;
    const auto name = values[0].kind == JsonKind::String ? decodeString(values[0].raw) : std::nullopt;
    if (!name || name->empty() || name->size() > caller.limits().nameBytesMax)
        return Refusal{400, "name must be 1 to " + std::to_string(caller.limits().nameBytesMax) + " bytes"};
    change.order.name = token.name = *name;
    token.created = caller.services.clock.wall(); // for the size; the leader sets both times
    if (!values[2].missing()) {
        change.lifetime = readDuration(values[2]);
        if (!change.lifetime)
            return Refusal{400, "expires_in must be a positive number of seconds, at most 5e11"};
        token.ends = token.created + *change.lifetime;
    }
    if (!values[3].missing()) {
        const auto chosen = values[3].kind == JsonKind::String ? decodeString(values[3].raw) : std::nullopt;
        if (!chosen || chosen->size() < secretBytesMin || chosen->size() > secretBytesMax ||
            chosen->find_first_of(" \t\r\n") != std::string::npos)
            return Refusal{400, "token must be 32 to 256 bytes without blanks; leave it out to get one"};
        secret = *chosen;
    }
    if (auto refusal = readGrants(values[1], caller.limits(), token.grants))
        return refusal;
    CborWriter size(256);
    messaging::writeToken(size, token);
    if (size.buffer().size() > messaging::tokenBytesMax)
        return Refusal{400, "the token has too many rights; use names that end in *"};
    return std::nullopt;
}

} // namespace

void tellWho(const Request&, const Caller& caller)
{
    const auto& token = caller.client.principal().token();
    const std::vector<Grant> everything{{messaging::Act::Administer}};
    Response response;
    JsonWriter json(response.body);
    json.beginObject()
        .field("open", caller.services.front.authenticator().isOpen())
        .field("name", token ? std::optional(token->name) : std::nullopt);
    writeGrants(json, token ? token->grants : everything);
    json.field("expires", token ? token->ends : std::nullopt)
        .field("cluster_id", node::clusterIdText(caller.client.cluster()))
        .endObject();
    caller.answer(std::move(response));
}

void giveTicket(const Request& request, const Caller& caller)
{
    const std::string shown = http::tokenShownIn(request);
    const auto& token = caller.client.principal().token();
    const bool open =
        caller.services.front.authenticator().isOpen(); // then any ticket does, and pages need not know
    if (!open && (!token || shown.empty()))
        return caller.refuse({409, "a ticket stands for a token: send the token with this request"});
    const front::TicketClaim claim{token ? token->name : std::string(),
                                   caller.services.clock.wall() + ticketTime};
    Response response;
    JsonWriter(response.body)
        .beginObject()
        .field("ticket", open ? std::string() : front::signTicket(claim, shown))
        .field("expires", claim.ends)
        .endObject();
    caller.answer(std::move(response));
}

void listTokens(const Request&, const Caller& caller)
{
    const auto tokens = caller.client.tokens();
    if (const auto* failure = std::get_if<front::Failure>(&tokens))
        return caller.refuse(refusalOf(*failure));
    Response response;
    JsonWriter json(response.body);
    json.beginObject().key("tokens").beginArray();
    for (const auto& token : std::get<0>(tokens)) {
        json.beginObject().field("name", token->name);
        writeGrants(json, token->grants);
        json.field("created", token->created).field("expires", token->ends).endObject();
    }
    json.endArray().endObject();
    caller.answer(std::move(response));
}

/// The token is in this answer and nowhere else.
void createToken(const Request& request, const Caller& caller)
{
    replica::ChangeToken change;
    std::string secret = newSecret();
    if (const auto refusal = readTokenRequest(request, caller, change, secret))
        return caller.refuse(*refusal);
    change.order.token->secretHash = front::secretHashOf(secret);
    change.order.token->ticketKey = front::ticketKeyOf(secret);
    const auto created = [secret](const messaging::SetToken& order) {
        Response response;
        JsonWriter json(response.body);
        json.beginObject().field("status", "ok").field("name", order.name).field("token", secret);
        writeGrants(json, order.token->grants);
        json.field("expires", order.token->ends).endObject();
        return response;
    };
    caller.administer(request, std::move(change), created);
}

void revokeToken(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 1> parameters{"open"};
    if (const auto refusal = changeRefusal(request, caller, parameters))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const bool mayOpen = query && query->find("open") == "true";
    const auto revoked = [](const messaging::SetToken&) {
        Response response;
        JsonWriter(response.body).beginObject().field("status", "ok").endObject();
        return response;
    };
    caller.administer(request, replica::ChangeToken{{request.segment, std::nullopt}, std::nullopt, mayOpen},
                      revoked);
}

} // namespace dsmsg::api
