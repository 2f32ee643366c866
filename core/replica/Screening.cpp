// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Screening.h"

#include <map>

#include "core/messaging/Command.h"
#include "core/messaging/Repeats.h"
#include "core/messaging/ReservedNames.h"
#include "core/replica/Levels.h"

namespace dsmsg::replica {

void Screening::applied(const StateReport& report)
{
    access_ = report.access;
    fanOut_ = report.fanOut;
}

void Screening::noteLoad(std::span<const Submission> submissions) const
{
    workload_.noteSmallRequest();
    for (auto first = submissions.begin(); first != submissions.end();) {
        const auto end = std::find_if(first + 1, submissions.end(), [&](const Submission& next) {
            return &*first->credential.secretHash != &*next.credential.secretHash &&
                   *first->credential.secretHash != *next.credential.secretHash;
        });
        if (end - first > 1)
            workload_.note(principalOf(first->credential), static_cast<std::uint64_t>(end - first));
        first = end;
    }
}

std::function<std::string(std::string_view, std::size_t)> Screening::copyOfGates() const
{
    return [quotas = quotas_, room = roomGate_](std::string_view recipient, std::size_t bytes) mutable {
        std::string why = quotas.refusal(recipient);
        if (why.empty() && room)
            why = room->refusal(recipient);
        if (why.empty())
            quotas.accepted(recipient, bytes);
        return why;
    };
}

std::string Screening::whyReserved(const messaging::Credential& credential, const Draft& draft) const
{
    if (credential.kind == messaging::Credential::Kind::Vouched)
        return {};
    const messaging::TokenPtr token = principalOf(credential);
    return messaging::whyReserved(*access_, token.get(), draft.recipient);
}

std::optional<Denied> Screening::denial(const Submission& submission) const
{
    if (access_->open()) {
        std::string why = whyReserved(submission.credential, submission.draft);
        return why.empty() ? std::nullopt : std::optional(Denied{Denied::Cause::Forbidden, std::move(why)});
    }
    if (submission.credential.kind == messaging::Credential::Kind::Vouched)
        return std::nullopt;
    const auto token = access_->authenticate(submission.credential, engine_.wall());
    if (!token)
        return Denied{Denied::Cause::Unauthenticated, token.error().text};
    std::string why = messaging::whyReserved(*access_, token->get(), submission.draft.recipient);
    if (why.empty())
        why = (*token)->whyNotSend(submission.draft.sender, submission.draft.recipient,
                                   submission.draft.idSpace);
    return why.empty() ? std::nullopt : std::optional(Denied{Denied::Cause::Forbidden, std::move(why)});
}

std::optional<Error> Screening::denial(const Requester& requester, std::span<const Draft> sent) const
{
    using Kind = messaging::Credential::Kind;
    const Kind kind = requester.credential.kind;
    for (const Draft& draft : sent) {
        if (std::string why = whyReserved(requester.credential, draft); !why.empty())
            return Error{Error::Kind::Forbidden, std::move(why)};
    }
    // The rights of Vouched and Node do not depend on tokens, so the forwarding node has checked them fully.
    if (access_->open() || kind == Kind::Vouched || kind == Kind::Node)
        return std::nullopt;
    const auto token = access_->authenticate(requester.credential, engine_.wall());
    if (!token)
        return Error{Error::Kind::Unauthenticated, token.error().text};
    const auto& [act, name] = requester.needs;
    if (!(*token)->may(act, name))
        return Error{Error::Kind::Forbidden, (*token)->lacks(act, name)};
    for (const Draft& draft : sent) {
        if (std::string why = (*token)->whyNotSend(draft.sender, draft.recipient, draft.idSpace);
            !why.empty())
            return Error{Error::Kind::Forbidden, std::move(why)};
    }
    return std::nullopt;
}

/// Also admits a request for the list of queues from a token that may see only some. The request demands the
/// right to all of them, so that a leader that cannot filter the list refuses it. The same goes for flows.
std::optional<Error> Screening::denial(const Requester& requester, LeaderRequest& request) const
{
    const auto* show = std::get_if<queues::ShowQueues>(&request);
    const messaging::TokenPtr principal = (show != nullptr && !show->queue) || isAboutFlows(request)
                                              ? principalOf(requester.credential)
                                              : nullptr;
    auto why = denial(requester, draftsIn(request));
    const bool narrows = why && why->kind == Error::Kind::Forbidden && principal &&
                         (show == nullptr || principal->mayListSome());
    return narrows ? std::nullopt : why;
}

std::optional<Error> Screening::objection(const Draft& draft, UnixTime now)
{
    if (draft.delay || draft.at) {
        if (std::string flaw = flawOf(draft, now); !flaw.empty())
            return Error{Error::Kind::Invalid, std::move(flaw)};
    }
    return std::nullopt;
}

std::optional<SendResult> Screening::refusal(const Submission& submission, UnixTime now) const
{
    if (auto denied = denial(submission))
        return std::move(*denied);
    if (auto why = objection(submission.draft, now))
        return Denied{Denied::Cause::Invalid, std::move(why->text)};
    if (submission.draft.namesJobs())
        return Denied{Denied::Cause::Invalid,
                      "this message cannot name other jobs; send it by POST /send/graph"};
    const Draft& draft = submission.draft;
    std::string why = draft.fromJob ? whyNoRoomForWorker(draft.recipient) : whyNoRoom(draft.recipient);
    if (why.empty())
        return std::nullopt;
    // Only the state knows the ids, so the repeat of a stored message is refused as well.
    why += ". Keep the msg_id when you repeat it: an earlier attempt may be stored";
    return Denied{Denied::Cause::NoRoom, std::move(why)};
}

bool Screening::isWorker(const messaging::Credential& credential) const
{
    if (access_->open() || credential.kind == messaging::Credential::Kind::Vouched)
        return true;
    const auto token = access_->authenticate(credential, engine_.wall());
    return token && (*token)->maySome(messaging::Act::Consume);
}

messaging::TokenPtr Screening::principalOf(const messaging::Credential& credential) const
{
    return credential.kind == messaging::Credential::Kind::Token ? access_->withHash(*credential.secretHash)
                                                                 : nullptr;
}

/// A reply uses the id space of its request, so that two teams may both send a request with the id 1.
void Screening::placeId(Draft& draft, const messaging::Credential& credential) const
{
    if (!access_->hasIdSpaces())
        return;
    const auto asker =
        draft.msgId.starts_with("re:") ? messaging::ownerOfReplyAddress(draft.recipient) : std::nullopt;
    messaging::TokenPtr owner = asker ? access_->named(*asker) : nullptr;
    if (!owner && draft.idSpace.empty())
        owner = principalOf(credential);
    if (owner)
        draft.idSpace = owner->idSpace;
}

void Screening::bind(LeaderRequest& request, const messaging::Credential& credential) const
{
    for (Draft& draft : draftsIn(request))
        placeId(draft, credential);
    const messaging::TokenPtr principal = principalOf(credential);
    const std::string by = isMetBy(messaging::needOfOwners, engine_.core().configuration())
                               ? access_->ownerNameOf(principal)
                               : std::string();
    if (auto* ack = std::get_if<AckInbox>(&request))
        ack->cursor.by = by;
    else if (auto* set = std::get_if<SetInbox>(&request))
        set->order.by = by;
    else if (auto* note = std::get_if<NoteBridge>(&request))
        note->order.by = note->order.bridge && !note->order.bridge->acceptsLoss ? by : std::string();
    if (!principal)
        return;
    std::visit(
        [&](auto& typed) {
            if constexpr (requires { typed.principal; })
                typed.principal = principal;
            if constexpr (requires { typed.job.idSpace; })
                typed.job.idSpace = typed.job.idSpace.value_or(principal->idSpace);
        },
        request);
}

bool Screening::mayConflict(std::span<const messaging::Message> messages) const
{
    if (messages.empty())
        return false;
    std::map<std::pair<std::string_view, std::string_view>, const messaging::Message*> byId; // and space
    for (const messaging::Message& message : messages)
        byId.try_emplace({message.msgId, message.idSpace}, &message);
    const auto conflicts = [&](std::string_view encoded) {
        const auto other = messaging::decodeMessage(encoded);
        const auto same = other ? byId.find({other->msgId, other->idSpace}) : byId.end();
        return same != byId.end() &&
               differenceOf(fingerprintOf(other->toMessage()), fingerprintOf(*same->second)) !=
                   messaging::Difference::None;
    };
    const LogIndex last = engine_.core().status(engine_.now()).last;
    for (LogIndex next = engine_.applied().index.next(); next <= last;) {
        const auto entries = engine_.core().entries(next, last, SIZE_MAX);
        if (entries.empty())
            return true; // the entries are no longer in memory
        for (const raft::EntryPtr& entry : entries) {
            if (entry->kind != raft::EntryKind::Command)
                continue;
            const auto others = messaging::splitBatch(entry->data);
            if (others && std::ranges::any_of(*others, conflicts))
                return true;
        }
        next = entries.back()->index.next();
    }
    return false;
}

} // namespace dsmsg::replica
