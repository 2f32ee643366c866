// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes in the requests of the source of a hook (WEBHOOKS.md). A query is kept only if it is signed.
#include "core/api/SingleWrites.h"
#include "core/api/hooks/Delivery.h"
#include "core/api/json/OutcomeJson.h"
#include "core/api/routes/Handlers.h"
#include "core/base/Json.h"
#include "core/messaging/Payload.h"
#include "core/signing/Addresses.h"
#include "core/signing/Crypto.h"
#include "core/signing/Verifier.h"

namespace dsmsg::api {

namespace {

struct HookCall
{
    Caller caller;
    messaging::TokenPtr token;
    const signing::Kind& kind = *signing::kindNamed(token->hook->from);

    void noteRefusal(std::string reason) const
    {
        caller.services.countOf(*token).noteRefusal(
            {caller.services.clock.wall(), caller.client.address(), std::move(reason)});
    }

    void refuse(const Refusal& refusal) const
    {
        noteRefusal(refusal.reason);
        // A 5xx does not count against the hook: failures of the cluster have their own alerts.
        if (HookCount::Streak& streak = caller.services.countOf(*token).streak; refusal.status < 500) {
            const bool goesOn = streak.by && streak.by->hook == token->hook;
            streak = {goesOn ? streak.refusals + 1 : 1, token, caller.services.clock.now(),
                      caller.client.lastSeq()};
        }
        caller.refuse(refusal);
    }

    /// Answers the source. A known id with another body is refused only if the hook has an id_from, because
    /// some sources repeat an event under their own id with other counters in its body.
    void settled(const replica::SendResult& result, const Response& success) const
    {
        const auto* taken = std::get_if<replica::Accepted>(&result);
        const auto* denied = std::get_if<replica::Denied>(&result);
        if (taken != nullptr && taken->differs && !token->hook->idFrom.empty())
            return refuse({409, "another event had the id \"" + taken->message.msgId +
                                    "\" already; give the hook an id_from that is unique for each event"});
        // In the hook's own id space, a conflict means that its recipient was changed since.
        if (denied != nullptr && denied->cause != replica::Denied::Cause::Conflict)
            return refuse(refusalOf(front::failureOf(*denied)));
        if (taken == nullptr && denied == nullptr) {
            const auto* unavailable = std::get_if<replica::Unavailable>(&result);
            noteRefusal(unavailable != nullptr ? unavailable->reason : "this node cannot reach the leader");
            return caller.answer(SingleWrites::answerTo(result, {}));
        }
        HookCount& count = caller.services.countOf(*token);
        count.streak = {};
        if (taken != nullptr && !taken->duplicate) {
            ++count.stored;
            count.lastStored = caller.services.clock.wall();
        } else {
            ++count.repeated;
        }
        caller.answer(success);
    }
};

/// `signer`: the kind whose signature has matched.
replica::Draft draftOfDelivery(const Request& request, const HookCall& call, const signing::Kind& signer)
{
    const HttpLimits& limits = call.caller.limits();
    const messaging::Token& token = *call.token;
    const messaging::Hook& hook = *token.hook;
    const signing::Parts parts = partsOf(request);
    replica::Draft draft;
    draft.sender = token.name;
    draft.recipient = token.grants.front().names;
    draft.idSpace = token.idSpace;
    draft.keepFirst = true;
    draft.msgId =
        asName(hook.idFrom.empty() ? signing::eventIdOf(signer, parts) : parts.at(hook.idFrom).text, limits);
    draft.key = asName(parts.at(hook.keyFrom).text, limits);
    if (call.kind.signsUrl())
        draft.headers.emplace_back(signing::keptQueryHeader,
                                   isUtf8(request.query) ? request.query : signing::asQuery(request.query));
    if (const std::string_view text = request.header(call.kind.keeps);
        !call.kind.keeps.empty() && !text.empty() && isUtf8(text))
        draft.headers.emplace_back(call.kind.keeps, text);
    keepHeaders(request, limits, draft.headers);
    messaging::Body body = messaging::storedFormOf(request.header("content-type"), request.body);
    draft.contentType = std::move(body.contentType);
    draft.payload = std::move(body.bytes);
    return draft;
}

void storeDelivery(replica::Draft&& draft, const HookCall& call, Response success)
{
    const Caller& caller = call.caller;
    const messaging::Hook& hook = *call.token->hook;
    HookCount& count = caller.services.countOf(*call.token);
    count.withoutId += !hook.idFrom.empty() && draft.msgId.empty() ? 1U : 0U;
    count.withoutKey += !hook.keyFrom.empty() && draft.key.empty() ? 1U : 0U;
    if (const auto failure = caller.services.singleWrites.forward(
            std::move(draft), caller.client.signedFor(call.token),
            [call, success = std::move(success)](const replica::SendResult& result) {
                call.settled(result, success);
            }))
        call.refuse(refusalOf(*failure));
}

/// Stores a late event under `signedId`, so that replays of its signature carry no further ones. If an
/// earlier delivery has stored it, it keeps its usual id, and is a duplicate.
void storeLateDelivery(replica::Draft&& draft, std::string signedId, const HookCall& call, Response success)
{
    node::FindId usual{draft.msgId, call.token->idSpace};
    auto then = [draft = std::move(draft), signedId = std::move(signedId), call,
                 success = std::move(success)](const front::Outcome<node::FindId::Answer>& outcome) mutable {
        const auto* found = std::get_if<node::FindId::Answer>(&outcome);
        if (found == nullptr || !*found)
            return call.refuse({503, "this node cannot look up the id of the event now; deliver it again"});
        if (!**found)
            draft.msgId = signedId;
        storeDelivery(std::move(draft), call, std::move(success));
    };
    call.caller.client.signedFor(call.token).ask(std::move(usual), std::move(then));
}

Result<signing::Verified> verifyDelivery(const signing::Parts& parts, const HookCall& call,
                                         std::chrono::seconds tolerance)
{
    const messaging::Hook& hook = *call.token->hook;
    const UnixTime now = call.caller.services.clock.wall();
    const std::string ownPlace = "header:" + hook.header;
    signing::Kind kind = call.kind;
    if (kind.signature.empty())
        kind.signature = ownPlace;
    if (!hook.hash.empty())
        kind.hash = hook.hash;
    kind.tolerance = tolerance;
    const std::array<std::string_view, 2> secrets{hook.secret, hook.previousEnds > now ? hook.previous
                                                                                       : std::string_view()};
    return signing::verify(kind, secrets, now, parts, hook.url);
}

void takeHookPost(const Request& request, const HookCall& call)
{
    using To = signing::Reply::To;
    if (const std::size_t most = call.caller.limits().payloadBytesMax; request.body.size() > most)
        return call.refuse({413, "the body is larger than " + std::to_string(most) +
                                     " bytes; raise --max-payload-bytes on all nodes"});
    const signing::Parts parts = partsOf(request);
    const signing::Reply& reply = signing::replyTo(call.kind, parts);
    const auto proof = reply.to == To::UnsignedCheck ? signing::Verified()
                                                     : verifyDelivery(parts, call, call.kind.tolerance);
    if (!proof)
        return call.refuse({call.kind.refusal, proof.error().text});
    Response response = responseFor(reply, call.kind, parts, proof->key);
    if (reply.to != To::Event)
        return call.caller.answer(std::move(response));
    replica::Draft draft = draftOfDelivery(request, call, proof->twin != nullptr ? *proof->twin : call.kind);
    if (!call.kind.lateId.empty() && !verifyDelivery(parts, call, signing::unsignedIdTolerance))
        return storeLateDelivery(std::move(draft),
                                 asName(parts.firstAt(call.kind.lateId), call.caller.limits()), call,
                                 std::move(response));
    storeDelivery(std::move(draft), call, std::move(response));
}

void takeHookGet(const Request& request, const HookCall& call)
{
    const signing::Reply* const check = call.kind.getCheck();
    if (check == nullptr) {
        Response response = refusalResponse({405, "use POST here"});
        response.allow = "POST, OPTIONS";
        return call.caller.answer(std::move(response));
    }
    const signing::Parts parts = partsOf(request);
    if (!signing::equalsSecret(parts.firstAt(check->place), call.token->hook->verifyToken))
        return call.refuse({call.kind.refusal,
                            "the verify token does not match; give the source and the hook the same one"});
    call.caller.answer(responseFor(*check, call.kind, parts));
}

} // namespace

void takeSigned(const Request& request, const Caller& caller)
{
    const auto found = caller.client.hook(request.segment);
    if (const auto* failure = std::get_if<front::Failure>(&found))
        return caller.refuse(refusalOf(*failure));
    const HookCall call{caller, std::get<messaging::TokenPtr>(found)};
    if (request.method == Method::Post)
        takeHookPost(request, call);
    else
        takeHookGet(request, call);
}

} // namespace dsmsg::api
