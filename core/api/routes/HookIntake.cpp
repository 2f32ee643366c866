// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes in the requests of the source of a hook (WEBHOOKS.md). Only Twilio's query is kept, because no other
// source signs it.
#include "core/api/SingleWrites.h"
#include "core/api/hooks/Delivery.h"
#include "core/api/hooks/Signature.h"
#include "core/api/json/OutcomeJson.h"
#include "core/api/routes/Handlers.h"
#include "core/messaging/Payload.h"

namespace dsmsg::api {

namespace {

/// Slack and Twilio show the body of an answer to a person, or execute it.
Response answerFor(const messaging::Hook& hook)
{
    if (hook.from == "twilio")
        return {.body = R"(<?xml version="1.0" encoding="UTF-8"?><Response/>)", .contentType = "text/xml"};
    if (hook.from == "slack")
        return {.contentType = "text/plain"};
    return {.body = R"({"status":"ok"})"};
}

struct HookCall
{
    Caller caller;
    messaging::TokenPtr token;

    void noteRefusal(std::string reason) const
    {
        HookCount& count = caller.services.countOf(*token);
        ++count.refused;
        count.lastRefusal = {caller.services.clock.wall(), caller.client.address(), std::move(reason)};
    }

    void refuse(const Refusal& refusal) const
    {
        noteRefusal(refusal.reason);
        caller.refuse(refusal);
    }

    /// The source's own ids are trusted: Stripe repeats an event with other counters in its body.
    void settled(const replica::SendResult& result) const
    {
        const auto* taken = std::get_if<replica::Accepted>(&result);
        const auto* denied = std::get_if<replica::Denied>(&result);
        if (taken != nullptr && taken->differs && !token->hook->idFrom.empty())
            return refuse({409, "another event had the id \"" + taken->message.msgId +
                                    "\" already; give the hook an id_from that differs from event to event"});
        // In the hook's own id space, a conflict means that its recipient was changed since.
        if (denied != nullptr && denied->cause != replica::Denied::Cause::Conflict)
            return refuse(refusalOf(front::failureOf(*denied)));
        if (taken == nullptr && denied == nullptr) {
            const auto* unavailable = std::get_if<replica::Unavailable>(&result);
            noteRefusal(unavailable != nullptr ? unavailable->reason : "this node cannot reach the leader");
            return caller.answer(SingleWrites::answerTo(result, {}));
        }
        HookCount& count = caller.services.countOf(*token);
        if (taken != nullptr && !taken->duplicate) {
            ++count.stored;
            count.lastStored = caller.services.clock.wall();
        } else {
            ++count.repeated;
        }
        caller.answer(answerFor(*token->hook));
    }
};

replica::Draft draftOfDelivery(const Request& request, const messaging::Token& token,
                               const HttpLimits& limits)
{
    const messaging::Hook& hook = *token.hook;
    replica::Draft draft;
    draft.sender = token.name;
    draft.recipient = token.grants.front().names;
    draft.idSpace = token.idSpace;
    draft.msgId =
        nameAt(hook.idFrom.empty() ? messaging::hookKindNamed(hook.from)->id : hook.idFrom, request, limits);
    draft.key = nameAt(hook.keyFrom, request, limits);
    if (hook.from == "twilio" && isUtf8(request.query))
        draft.headers.emplace_back("dsmsg-query", request.query);
    keepHeaders(request, limits, draft.headers);
    messaging::Body body = messaging::storedFormOf(request.header("content-type"), request.body);
    draft.contentType = std::move(body.contentType);
    draft.payload = std::move(body.bytes);
    return draft;
}

} // namespace

void takeSigned(const Request& request, const Caller& caller)
{
    const auto found = caller.client.hook(request.segment);
    if (const auto* failure = std::get_if<front::Failure>(&found))
        return caller.refuse(refusalOf(*failure));
    const auto& token = std::get<messaging::TokenPtr>(found);
    const messaging::Hook& hook = *token->hook;
    const HookCall call{caller, token};
    const HttpLimits& limits = caller.limits();
    if (request.body.size() > limits.payloadBytesMax)
        return call.refuse({413, "the body is larger than " + std::to_string(limits.payloadBytesMax) +
                                     " bytes; raise --max-payload-bytes on all nodes"});
    // Slack checks the certificate of a command's address without a signature.
    if (hook.from == "slack" && hasFormBody(request) && nameAt("body:ssl_check", request, limits) == "1")
        return caller.answer(answerFor(hook));
    if (std::string flaw = flawOfSignature(hook, request, caller.services.clock.wall()); !flaw.empty())
        return call.refuse(
            {hook.from == "shopify" ? 401 : 403, std::move(flaw)}); // Shopify's review demands 401
    if (auto answer = hook.from == "slack" ? challengeAnswer(request, limits) : std::nullopt)
        return caller.answer(std::move(*answer));
    replica::Draft draft = draftOfDelivery(request, *token, limits);
    HookCount& count = caller.services.countOf(*token);
    count.withoutId += !hook.idFrom.empty() && draft.msgId.empty() ? 1U : 0U;
    count.withoutKey += !hook.keyFrom.empty() && draft.key.empty() ? 1U : 0U;
    if (const auto failure = caller.services.singleWrites.forward(
            std::move(draft), caller.client.signedFor(token),
            [call](const replica::SendResult& result) { call.settled(result); }))
        call.refuse(refusalOf(*failure));
}

} // namespace dsmsg::api
