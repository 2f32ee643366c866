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
            "a rule for a filter cannot forget ids, because a removed message has no recipient; set forget_ids_after in the cluster's rule"};
    rule = {filter.text(), rule.limits, true};
    return std::nullopt;
}

std::optional<Refusal> checkPrefixAndQuota(const RetentionRule& rule)
{
    if (rule.isPrefix && rule.limits.forgetIdsAfter)
        return Refusal{
            400, "a rule for a prefix cannot forget ids; set forget_ids_after in the cluster's rule, or "
                 "in a recipient's"};
    if (rule.limits.isQuota && !rule.recipient)
        return Refusal{400, "a quota needs a filter or a recipient, such as bank.*, or * for all"};
    if (rule.limits.isQuota && rule.limits.messages == 0 && rule.limits.bytes == 0)
        return Refusal{400, "a quota needs max_messages or max_bytes"};
    return std::nullopt;
}

std::optional<Refusal> readRule(std::string_view body, const HttpLimits& limits, RetentionRule& rule)
{
    // A listed rule may be posted again as it is, so its warning is ignored.
    constexpr std::array<std::string_view, 2> others{"filter", "warning"};
    std::array<JsonValue, 2> given;
    if (auto refusal = readRecords(body, limits, {{rule}}, others, given))
        return refusal;
    std::optional<messaging::TopicFilter> filter;
    if (auto refusal = readFilter(given.front(), filter))
        return refusal;
    if (auto refusal = filter ? takeFilter(*filter, rule) : std::nullopt)
        return refusal;
    if (!filter && (rule.limits.lastValue || rule.limits.unstored))
        return Refusal{400, "last_value and unstored need a filter, such as sensors/#"};
    if (rule.limits.none())
        return Refusal{400,
                       "give at least one of max_age, max_messages, max_bytes and forget_ids_after; DELETE "
                       "removes a rule"};
    rule.isPrefix = !filter && rule.recipient.value_or("").ends_with('*');
    return checkPrefixAndQuota(rule);
}

void writeRule(JsonWriter& json, const RetentionRule& rule, const node::RetentionStatus& status)
{
    if (rule.namesOneRecipient() && rule.recipient.value_or("").ends_with('*') && !rule.limits.none())
        json.field("warning",
                   "treats its * as part of a name, as before release 1.2; set it again to make it a prefix");
    else if (status.unmatched.contains(rule.scope()))
        json.field("warning", "matches no kept message, queue or hook now");
    if (rule.isFilter)
        json.field("filter", rule.recipient);
    writeMembers(json.field("recipient", rule.isFilter ? std::nullopt : rule.recipient), rule);
}

std::optional<std::string> unlessEmpty(const std::string& text)
{
    return text.empty() ? std::nullopt : std::optional(text);
}

Response previewResponse(const RetentionRule& rule, const messaging::RetentionEffect& effect,
                         const node::RetentionStatus& status, const messaging::TokenPtr& token)
{
    OkJson json;
    json.field("preview", true);
    writeRule(json, rule, status);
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

/// An older program would take a filter's rule for that of the cluster, and a quota for a rule that removes.
std::string_view listOfRule(const RetentionRule& rule)
{
    if (rule.limits.isQuota)
        return "quotas";
    return rule.isFilter ? "filter_rules" : "rules";
}

Response statusResponse(const Result<node::RetentionStatus>& status)
{
    if (!status)
        return errorResponse(status.error());
    OkJson json;
    for (const std::string_view list : {"rules", "filter_rules", "quotas"}) {
        if (list != "rules" && std::ranges::count(status->rules, list, listOfRule) == 0)
            continue;
        json.key(list).beginArray();
        for (const RetentionRule& rule : status->rules) {
            if (listOfRule(rule) != list)
                continue;
            json.beginObject();
            writeRule(json, rule, *status);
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

Response ruleResponse(const RetentionRule& rule, const node::RetentionStatus& status)
{
    OkJson json;
    writeRule(json, rule, status);
    return json.finish();
}

/// Asks this node whether the rule matches anything. If it cannot tell, `next` gets an empty status.
void examineRule(const RetentionRule& rule, const Caller& caller,
                 std::function<void(const node::RetentionStatus&)> next)
{
    if (!rule.recipient)
        return next({});
    caller.client.ask(node::GetRetention{rule}, [next = std::move(next)](const auto& outcome) {
        const auto* status = std::get_if<0>(&outcome);
        next(status != nullptr && *status ? **status : node::RetentionStatus());
    });
}

/// A leader of an older version would ignore the parameter and set the rule. So a preview is sent to a
/// separate path, for which such a leader has no route.
void preview(const RetentionRule& rule, const Caller& caller)
{
    examineRule(rule, caller, [rule, caller](const node::RetentionStatus& status) {
        const auto render = [rule, status, token = caller.client.principal().token()](
                                const messaging::RetentionEffect& effect) {
            return previewResponse(rule, effect, status, token);
        };
        caller.client.administer(replica::PreviewRetention{rule},
                                 caller.answerWith(render, "/cluster/retention/preview"));
    });
}

/// Reads the rule to set or to preview. The query decides which, and sets `previews`.
std::optional<Refusal> readRuleRequest(const Request& request, const Caller& caller, RetentionRule& rule,
                                       bool& previews)
{
    if (auto refusal = changeRefusal(request, caller))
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
    examineRule(
        rule, caller,
        [rule, caller, path = request.rawPath, query = request.query](const node::RetentionStatus& status) {
            const auto render = [status](const RetentionRule& set) { return ruleResponse(set, status); };
            caller.client.administer(replica::SetRetention{rule}, caller.answerWith(render, path, query));
        });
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
    RetentionRule rule;
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    rule.recipient = query->find("recipient");
    if (const std::size_t most = caller.limits().nameBytesMax; rule.recipient.value_or("").size() > most)
        return caller.refuse(
            {400, "recipient must be a string of at most " + std::to_string(most) + " bytes"});
    std::vector<messaging::TopicFilter> filters;
    auto flaw = readFilter(*query, filters);
    if (!filters.empty())
        flaw = takeFilter(filters.front(), rule);
    if (flaw)
        return caller.refuse(*flaw);
    caller.administer(request, replica::SetRetention{std::move(rule)},
                      [](const RetentionRule& cleared) { return ruleResponse(cleared, {}); });
}

} // namespace dsmsg::api
