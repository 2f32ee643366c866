// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes that acknowledge messages, and set or remove the cursor of an inbox (API.md, Inbox). The leader
// carries them out.
#include <array>

#include "core/api/FeedPosition.h"
#include "core/api/json/ArgumentReader.h"
#include "core/api/json/FilterReader.h"
#include "core/api/json/OkJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/Json.h"

namespace dsmsg::api {

namespace {

/// A front::Then that answers with the new position of the cursor.
auto answerWithCursor(const Request& request, const Caller& caller)
{
    const auto render = [recipient = request.segment](Seq cursor) {
        OkJson json;
        json.field("recipient", recipient).field("cursor", cursor);
        return json.finish();
    };
    return caller.answerWith(render, request.rawPath, request.query);
}

std::optional<Seq> seqIn(const JsonValue& value)
{
    const auto seq = value.kind == JsonKind::Number ? decodeCounter(value.raw) : std::nullopt;
    return seq ? std::optional(Seq(*seq)) : std::nullopt;
}

} // namespace

/// Acknowledges all messages up to a seq.
void acknowledgeInbox(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 2> names{"seq", "cluster_id"};
    std::array<JsonValue, 2> values;
    if (const auto refusal = readArguments(request.body, caller.limits(), names, values))
        return caller.refuse(*refusal);
    const auto seq = seqIn(values[0]);
    if (!seq)
        return caller.refuse(
            {400, "seq must be an integer: the seq of the last message that you have processed"});
    std::optional<ClusterId> shownBy;
    const auto cluster = values[1].kind == JsonKind::String ? decodeString(values[1].raw) : std::nullopt;
    if (!cluster && !values[1].missing())
        return caller.refuse({400, "cluster_id must be the string that came with the messages"});
    if (const auto refusal = readClusterId(cluster, shownBy))
        return caller.refuse(*refusal);
    caller.client.acknowledge({{request.segment, *seq}}, shownBy, answerWithCursor(request, caller));
}

/// Moves the cursor back or ahead, to after the given message; "last" skips all stored messages.
void setInboxCursor(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    constexpr std::array<std::string_view, 2> names{"seq", "filter"};
    std::array<JsonValue, names.size()> values;
    if (const auto refusal = readArguments(request.body, caller.limits(), names, values))
        return caller.refuse(*refusal);
    const bool toLast = values[0].raw == "\"last\"";
    const auto seq = seqIn(values[0]);
    if (!seq && !toLast)
        return caller.refuse({400, "seq must be an integer, 0 for the beginning, or \"last\""});
    replica::SetInbox set{{request.segment, seq, values[1].kind != JsonKind::Absent}, toLast};
    if (const auto refusal = readFilter(values[1], set.order.filter))
        return caller.refuse(*refusal);
    if (set.order.filter && request.segment == messaging::everybody)
        return caller.refuse({400, "the inbox all cannot have a filter; use an inbox with another name"});
    caller.client.administer(std::move(set), answerWithCursor(request, caller));
}

void removeInboxCursor(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    caller.client.administer(replica::SetInbox{{request.segment, std::nullopt}},
                             answerWithCursor(request, caller));
}

} // namespace dsmsg::api
