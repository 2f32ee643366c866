// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/TokenJson.h"

#include <array>

#include "core/api/json/OrderReader.h"
#include "core/api/json/Seconds.h"

namespace dsmsg::api {

namespace {

using messaging::Grant;

constexpr std::size_t secretBytesMin = 32;
constexpr std::size_t secretBytesMax = 256;
constexpr std::array<std::string_view, 4> limitNames{"rate", "connections", "subscriptions", "queues"};

std::optional<std::string> textIn(const JsonValue& value)
{
    return value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
}

std::optional<Refusal> readGrants(const JsonValue& value, const HttpLimits& limits,
                                  std::vector<Grant>& grants)
{
    std::vector<std::string> texts;
    if (value.kind == JsonKind::Array)
        forEachElement(value.raw, [&](const JsonValue& element) {
            const auto text = textIn(element);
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

std::optional<Refusal> readTokenLimits(const JsonValue& value, const HttpLimits& limits,
                                       replica::AmendToken& terms)
{
    if (value.kind != JsonKind::Object)
        return Refusal{400, R"(limits must be an object, such as {"rate":100})"};
    std::array<JsonValue, limitNames.size()> values;
    if (auto refusal = readOrder(value.raw, limits, limitNames, values))
        return refusal;
    const std::array targets{&terms.rate, &terms.connections, &terms.subscriptions, &terms.queues};
    for (std::size_t i = 0; i < targets.size(); ++i) {
        if (values[i].missing())
            continue;
        const auto number = decodeCounter(numberIn(values[i]));
        if (!number || *number > UINT32_MAX)
            return Refusal{400, "the limit " + std::string(limitNames[i]) + " must be a whole number up to " +
                                    std::to_string(UINT32_MAX) + ", or 0 for none"};
        *targets[i] = static_cast<std::uint32_t>(*number);
    }
    return std::nullopt;
}

std::optional<Refusal> readSeconds(std::string_view name, const JsonValue& value, bool mayBeZero,
                                   std::optional<Duration>& out)
{
    out = mayBeZero && doubleIn(value) == 0.0 ? Duration::zero() : readDuration(value);
    if (out)
        return std::nullopt;
    return Refusal{400, std::string(name) + (mayBeZero ? " must be 0 or" : " must be") +
                            " a positive number of seconds, at most 5e11"};
}

std::optional<Refusal> readSecret(const JsonValue& value, std::string& secret)
{
    secret = textIn(value).value_or("");
    if (secret.size() < secretBytesMin || secret.size() > secretBytesMax ||
        secret.find_first_of(" \t\r\n") != std::string::npos)
        return Refusal{400, "token must be 32 to 256 bytes without blanks; leave it out to get one"};
    return std::nullopt;
}

std::optional<Refusal> readTerm(std::string_view name, const JsonValue& value, TokenForm form,
                                const HttpLimits& limits, TokenWish& wish)
{
    replica::AmendToken& terms = wish.terms;
    if (name == "allow")
        return readGrants(value, limits, terms.grants.emplace());
    if (name == "limits")
        return readTokenLimits(value, limits, terms);
    if (name == "expires_in")
        return readSeconds(name, value, form == TokenForm::Change, terms.lifetime);
    if (name == "overlap")
        return readSeconds(name, value, true, terms.overlap);
    if (name == "token")
        return readSecret(value, wish.secret);
    const bool isName = name == "name";
    const auto text = textIn(value);
    if (!text || (isName && text->empty()) || text->size() > limits.nameBytesMax)
        return Refusal{400, std::string(name) + (isName ? " must be 1 to " : " must be a text of at most ") +
                                std::to_string(limits.nameBytesMax) + " bytes"};
    (isName ? terms.name : terms.idSpace.emplace()) = *text;
    return std::nullopt;
}

std::vector<std::string_view> termsOf(TokenForm form)
{
    if (form == TokenForm::Creation)
        return {"name", "allow", "expires_in", "token", "id_space", "limits"};
    if (form == TokenForm::Change)
        return {"allow", "expires_in", "id_space", "limits", "overlap"};
    return {"overlap", "expires_in", "token"};
}

} // namespace

std::optional<Refusal> readTokenWish(std::string_view body, TokenForm form, const HttpLimits& limits,
                                     TokenWish& wish)
{
    const std::vector<std::string_view> names = termsOf(form);
    std::vector<JsonValue> values(names.size());
    std::optional<Refusal> refusal =
        readOrder(body.empty() && form == TokenForm::Rotation ? "{}" : body, limits, names, values);
    for (std::size_t i = 0; i < names.size() && !refusal; ++i) {
        const bool isNeeded = form == TokenForm::Creation && (names[i] == "name" || names[i] == "allow");
        if (isNeeded || !values[i].missing())
            refusal = readTerm(names[i], values[i], form, limits, wish);
    }
    return refusal;
}

void writeTerms(JsonWriter& json, const messaging::Token& token, std::optional<UnixTime> ends, UnixTime now)
{
    json.key("allow").beginArray();
    for (const Grant& grant : token.grants)
        json.value(toText(grant));
    json.endArray()
        .field("expires", ends)
        .field("id_space", token.idSpace.empty() ? std::nullopt : std::optional(token.idSpace))
        .key("limits")
        .beginObject();
    const messaging::TokenLimits& limits = token.limits;
    const std::array<std::uint64_t, limitNames.size()> values{limits.rate, limits.connections,
                                                              limits.subscriptions, limits.queues};
    for (std::size_t i = 0; i < values.size(); ++i)
        json.field(limitNames[i], values[i] > 0 ? std::optional(values[i]) : std::nullopt);
    const auto overlapEnds = token.previous ? token.endOf(token.previous->hash) : std::nullopt;
    json.endObject().field("overlap_ends", overlapEnds > now ? overlapEnds : std::nullopt);
}

} // namespace dsmsg::api
