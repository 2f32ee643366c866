// SPDX-License-Identifier: GPL-3.0-or-later
//
// What moves the cursor of an inbox (API.md, Inbox): the consumer that is done with messages, and whoever
// sets or removes it. The leader's.
#include <array>

#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/http/FeedPosition.h"
#include "core/http/OrderReader.h"
#include "core/http/SteeringGuard.h"
#include "core/http/routes/Handlers.h"
#include "core/http/routes/LeaderOrder.h"
#include "core/http/routes/Recipient.h"

namespace dsmsg::http {

namespace {

/// Answers with where the cursor is then.
template <class Question>
void moveCursor(const Request& request, const Caller& caller, Question order)
{
    const auto answer = [recipient = request.segment](Seq cursor) {
        Response response;
        JsonWriter(response.body)
            .beginObject()
            .field("status", "ok")
            .field("recipient", recipient)
            .field("cursor", cursor)
            .endObject();
        return response;
    };
    giveOrder(request, caller, std::move(order), answer, 409);
}

/// Why the cursor may not be set by whoever asks.
std::optional<Refusal> orderRefusal(const Request& request, const Caller& caller)
{
    auto refusal = steeringRefusal(request, caller.services.allowedOrigins);
    if (!refusal)
        refusal = recipientRefusal(request.segment, caller.limits());
    return refusal ? refusal : checkParameters(request, caller.limits(), {});
}

std::optional<Seq> seqIn(const JsonValue& value)
{
    const auto seq = value.kind == JsonKind::Number ? decodeCounter(value.raw) : std::nullopt;
    return seq ? std::optional(Seq(*seq)) : std::nullopt;
}

} // namespace

/// Done with everything up to there.
void acknowledgeInbox(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 2> names{"seq", "cluster_id"};
    if (const auto refusal = recipientRefusal(request.segment, caller.limits()))
        return caller.refuse(*refusal);
    // Other members are passed over: many acknowledge with the whole message.
    std::array<JsonValue, 2> values;
    if (const auto read = readMembers(request.body, caller.limits().jsonDepthMax, names, values); !read)
        return caller.refuse({400, read.error().text});
    const auto seq = seqIn(values[0]);
    if (!seq)
        return caller.refuse({400, "seq must be integer: that of the last message you are done with"});
    std::optional<std::uint64_t> position = seq->value;
    // What a former cluster showed is done with as far as both are the same.
    std::optional<ClusterId> shownBy;
    const auto cluster = values[1].kind == JsonKind::String ? decodeString(values[1].raw) : std::nullopt;
    if (const auto refusal = readClusterId(cluster, shownBy))
        return caller.refuse(*refusal);
    (void)renumber(shownBy, caller.gateway().membership().cluster, FeedOrder::Seq, position);
    moveCursor(request, caller, replica::AckInbox{{request.segment, Seq(*position)}});
}

/// The inbox goes on after that message, be it back or ahead; "last" skips everything there is.
void setInboxCursor(const Request& request, const Caller& caller)
{
    if (const auto refusal = orderRefusal(request, caller))
        return caller.refuse(*refusal);
    constexpr std::array<std::string_view, 1> names{"seq"};
    std::array<JsonValue, 1> values;
    if (const auto refusal = readOrder(request.body, caller.limits(), names, values))
        return caller.refuse(*refusal);
    // On another node than the leader this is not used: the leader is asked anew.
    const auto seq =
        values[0].raw == "\"last\"" ? std::optional(caller.gateway().committedSeq()) : seqIn(values[0]);
    if (!seq)
        return caller.refuse({400, "seq must be integer, 0 for the beginning, or \"last\""});
    moveCursor(request, caller, replica::SetInbox{{request.segment, seq}});
}

void removeInboxCursor(const Request& request, const Caller& caller)
{
    if (const auto refusal = orderRefusal(request, caller))
        return caller.refuse(*refusal);
    moveCursor(request, caller, replica::SetInbox{{request.segment, std::nullopt}});
}

} // namespace dsmsg::http
