// SPDX-License-Identifier: GPL-3.0-or-later
//
// The retention rules (docs/reference/keeping.md). The leader carries out changes and previews.
#include <array>

#include "core/api/QueryFlag.h"
#include "core/api/json/FilterReader.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/Json.h"

namespace dsmsg::api {

namespace {

using messaging::RetentionRule;

std::optional<Refusal> takeFilter(const messaging::TopicFilter& filter, RetentionRule& rule)
{
    if (rule.recipient)
        return Refusal{400, "a rule is for a recipient or for a filter: give one of them"};
    if (rule.limits.forgetIdsAfter)
        return Refusal{
            400,
            "a rule for a filter forgets no ids, because a removed message has no recipient any more; give forget_ids_after to the rule for all"};
    rule = {filter.text(), rule.limits, true};
    return std::nullopt;
}

std::optional<Refusal> readRule(std::string_view body, const HttpLimits& limits, RetentionRule& rule)
{
    constexpr std::array<std::string_view, 1> others{"filter"};
    JsonValue givenFilter;
    if (auto refusal = readRecords(body, limits, {{rule}}, others, {&givenFilter, 1}))
        return refusal;
    std::optional<messaging::TopicFilter> filter;
    if (auto refusal = readFilter(givenFilter, filter))
        return refusal;
    if (auto refusal = filter ? takeFilter(*filter, rule) : std::nullopt)
        return refusal;
    if (!filter && (rule.limits.lastValue || rule.limits.unstored))
        return Refusal{400, "last_value and unstored need a filter, such as sensors/#"};
    if (rule.limits.none())
        return Refusal{
            400,
            "say at least one of max_age, max_messages, max_bytes and forget_ids_after; DELETE clears a rule"};
    return std::nullopt;
}

void writeRule(JsonWriter& json, const RetentionRule& rule)
{
    if (rule.isFilter)
        json.field("filter", rule.recipient);
    writeMembers(json.field("recipient", rule.isFilter ? std::nullopt : rule.recipient), rule);
}

std::optional<std::string> unlessEmpty(const std::string& text)
{
    return text.empty() ? std::nullopt : std::optional(text);
}

Response previewResponse(const RetentionRule& rule, const messaging::RetentionEffect& effect,
                         const messaging::TokenPtr& token)
{
    OkJson json;
    json.field("preview", true);
    writeRule(json, rule);
    json.key("removes")
        .beginObject()
        .field("messages", effect.messages)
        .field("bytes", effect.bytes)
        .field("oldest", effect.oldest)
        .field("newest", effect.newest)
        .key("recipients")
        .beginObject();
    std::uint64_t ofOthers = effect.ofOthers;
    for (const auto& [recipient, messages] : effect.recipients) {
        if (!token || token->mayRead(recipient))
            json.field(recipient, messages);
        else
            ofOthers += messages;
    }
    json.endObject()
        .field("of_others", ofOthers)
        .field("complete", effect.complete)
        .endObject()
        .field("waits", unlessEmpty(effect.waits));
    return json.finish();
}

Response statusResponse(const Result<node::RetentionStatus>& status)
{
    if (!status)
        return errorResponse(status.error());
    OkJson json;
    // Filter rules are listed apart: a program that knows no filters would take one for the cluster's rule.
    for (const bool ofFilters : {false, true}) {
        if (ofFilters && std::ranges::none_of(status->rules, &RetentionRule::isFilter))
            break;
        json.key(ofFilters ? "filter_rules" : "rules").beginArray();
        for (const RetentionRule& rule : status->rules) {
            if (rule.isFilter != ofFilters)
                continue;
            json.beginObject();
            writeRule(json, rule);
            json.endObject();
        }
        json.endArray();
    }
    json.field("first_seq", status->kept.first)
        .field("last_seq", status->lastSeq)
        .key("kept")
        .beginObject()
        .field("messages", status->kept.messages)
        .field("bytes", status->kept.bytes)
        .endObject()
        .key("removed")
        .beginObject()
        .field("messages", status->removedMessages)
        .field("bytes", status->removedBytes)
        .endObject()
        .key("ids")
        .beginObject()
        .field("of_removed", status->removedIds)
        .field("forgotten", status->forgottenIds)
        .endObject()
        .field("waits", unlessEmpty(status->waits));
    return json.finish();
}

Response ruleResponse(const RetentionRule& rule)
{
    OkJson json;
    writeRule(json, rule);
    return json.finish();
}

/// A leader of an older version would ignore the parameter and set the rule. So a preview is sent to a
/// separate path, for which such a leader has no route.
void preview(const RetentionRule& rule, const Caller& caller)
{
    Request elsewhere;
    elsewhere.rawPath = "/cluster/retention/preview";
    caller.administer(
        elsewhere, replica::PreviewRetention{rule},
        [rule, token = caller.client.principal().token()](const messaging::RetentionEffect& effect) {
            return previewResponse(rule, effect, token);
        });
}

/// Reads the rule to set or to preview. The query decides which, and sets `previews`.
std::optional<Refusal> readRuleRequest(const Request& request, const Caller& caller, RetentionRule& rule,
                                       bool& previews)
{
    constexpr std::array<std::string_view, 1> parameters{"preview"};
    if (auto refusal = changeRefusal(request, caller, parameters))
        return refusal;
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (auto refusal = readQueryFlag(*query, "preview", previews))
        return refusal;
    return readRule(request.body, caller.limits(), rule);
}

} // namespace

/// The rules, and what this node keeps and has removed.
void showRetention(const Request&, const Caller& caller)
{
    caller.ask(node::GetRetention{}, statusResponse);
}

void setRetention(const Request& request, const Caller& caller)
{
    RetentionRule rule;
    bool previews = false;
    if (const auto refusal = readRuleRequest(request, caller, rule, previews))
        return caller.refuse(*refusal);
    if (previews)
        return preview(rule, caller);
    caller.administer(request, replica::SetRetention{std::move(rule)}, ruleResponse);
}

void previewRetention(const Request& request, const Caller& caller)
{
    RetentionRule rule;
    bool previews = false;
    if (const auto refusal = readRuleRequest(request, caller, rule, previews))
        return caller.refuse(*refusal);
    preview(rule, caller);
}

void clearRetention(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 2> parameters{"recipient", "filter"};
    RetentionRule rule;
    if (const auto refusal = changeRefusal(request, caller, parameters))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    rule.recipient = query->find("recipient");
    if (const std::size_t most = caller.limits().nameBytesMax; rule.recipient.value_or("").size() > most)
        return caller.refuse({400, "recipient must be a text of at most " + std::to_string(most) + " bytes"});
    std::vector<messaging::TopicFilter> filters;
    auto flaw = readFilter(*query, filters);
    if (!filters.empty())
        flaw = takeFilter(filters.front(), rule);
    if (flaw)
        return caller.refuse(*flaw);
    caller.administer(request, replica::SetRetention{std::move(rule)}, ruleResponse);
}

} // namespace dsmsg::api
