// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/Rights.h"

#include <algorithm>

#include "core/messaging/Command.h"

namespace dsmsg::sim {

namespace {

/// Whether a leader may refuse the draft for its times. With `at` and a ttl, that depends on its clock.
bool mayBeInvalid(const replica::Draft& draft)
{
    constexpr std::chrono::seconds longestDelay{2'000'000'000'000};
    if (!draft.delay)
        return draft.at && draft.ttl;
    return *draft.delay < Duration::zero() || *draft.delay > longestDelay ||
           (draft.ttl && *draft.ttl <= *draft.delay);
}

} // namespace

bool Rights::allows(const messaging::Access& access, const Address& address, const Sent& sent)
{
    if (access.open())
        return true;
    const bool shown = sent.credential.kind == messaging::Credential::Kind::Token;
    const auto token = shown ? access.withHash(*sent.credential.secretHash) : nullptr;
    return token && token->whyNotSend(sent.sender, address.second).empty();
}

void Rights::onSubmission(const ClusterView&, const replica::Submission& submission)
{
    const replica::Draft& draft = submission.draft;
    sent_.try_emplace({draft.msgId, draft.recipient},
                      Sent{draft.sender, submission.credential, tokens_.inForce(), mayBeInvalid(draft)});
}

void Rights::onOutcome(const ClusterView&, const Address& address, const replica::SendResult& result)
{
    using Cause = replica::Denied::Cause;
    const auto* denied = std::get_if<replica::Denied>(&result);
    if (denied == nullptr || denied->cause == Cause::Conflict || denied->cause == Cause::NoRoom)
        return;
    const Sent& sent = sent_.at(address);
    // A leader that was deposed and does not know it yet judges by an older version.
    const auto forbids = [&](const auto& version) { return !allows(version.access, address, sent); };
    if (denied->cause == Cause::Invalid ? !sent.mayBeInvalid
                                        : std::ranges::none_of(tokens_.versions(), forbids))
        fail(address.first, " to ", address.second, " is valid, and it is denied: ", denied->reason);
}

void Rights::onStep(const ClusterView&, const NodeView&)
{
    while (seen_ < committed_.last()) {
        ++seen_;
        const raft::Entry& entry = *committed_.at(seen_).entry;
        if (entry.kind != raft::EntryKind::Command)
            continue;
        const auto batch = messaging::readBatch(entry.data);
        for (const std::string_view encoded : batch->messages) {
            const auto message = messaging::decodeMessage(encoded);
            checkCommitted({std::string(message->msgId), std::string(message->recipient)});
        }
    }
}

void Rights::checkCommitted(const Address& address)
{
    const auto found = sent_.find(address);
    if (found == sent_.end())
        return; // a worker sent it with its results
    const Sent& sent = found->second;
    const auto versions = tokens_.versions().subspan(sent.since);
    const auto allowed = [&](const auto& version) { return allows(version.access, address, sent); };
    if (std::ranges::none_of(versions, allowed))
        fail("entry ", seen_, " has ", address.first, " from ", sent.sender, " to ", address.second,
             ", which the tokens forbid since entry ", versions.front().since, ", before it was submitted");
}

} // namespace dsmsg::sim
