// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sequence of CBOR items (RFC 8742). Each type lists its fields once, for both encoding and decoding.
#include "core/replica/forwarding/PeerMessage.h"

#include <algorithm>

#include "core/replica/forwarding/RequestCodec.h"

namespace dsmsg::replica {

namespace wire {

struct ForQueue
{
    std::uint64_t message = 0; ///< its position
    std::string key;
    std::optional<UnixTime> at;
    std::optional<Duration> delay;
};

void parts(auto& io, A<Submission> auto& submission)
{
    auto& draft = submission.draft;
    items(io, submission.token, submission.ack, draft.msgId, draft.sender, draft.recipient, draft.payload,
          draft.ts, draft.clock, draft.ttl);
}

void parts(auto& io, A<Receipt> auto& receipt)
{
    items(io, receipt.term, receipt.index, receipt.durableOn);
}

void parts(auto& io, A<Echo> auto& message)
{
    auto& correction = message.correction;
    items(io, message.msgId, message.originalTs, message.receiveTs, correction.appliedOffset,
          correction.halfWidth, correction.method, correction.verified);
}

/// `yielded` has no field of its own, because release 1.1 reads no further one. It is sent as `differs`
/// without `duplicate`, a combination that no other answer has.
template <A<Accepted> Value>
void parts(auto& io, Value& accepted)
{
    bool duplicate = accepted.duplicate && !accepted.yielded;
    bool differs = accepted.differs || accepted.yielded;
    items(io, accepted.seq, accepted.message, accepted.committed, duplicate, accepted.receipt,
          accepted.leaderUrl, accepted.expired, differs);
    if constexpr (!std::is_const_v<Value>) {
        accepted.yielded = differs && !duplicate;
        accepted.duplicate = duplicate || differs;
        accepted.differs = duplicate && differs;
    }
}

void parts(auto& io, A<Unavailable> auto& unavailable)
{
    items(io, unavailable.fate, unavailable.reason, unavailable.diskFull, unavailable.passing,
          unavailable.seq, unavailable.receipt);
}

void parts(auto& io, A<Denied> auto& denied)
{
    items(io, denied.cause, denied.reason);
}

void parts(auto&, A<TokensAsked> auto&)
{
}

void parts(auto& io, A<TokensTold> auto& told)
{
    items(io, told.applied, told.fingerprint);
}

void parts(auto& io, A<Outcome> auto& outcome)
{
    items(io, outcome.token, outcome.result);
}

void parts(auto& io, A<ForQueue> auto& one)
{
    items(io, one.message, one.key, one.at, one.delay);
}

/// After the submissions come their keys and times, and their credentials. Their properties follow if any is
/// tagged or from a job, and Draft::fromJob of each if any is from a job.
void parts(Out& out, const Forwarded& forwarded)
{
    items(out, forwarded.again, forwarded.submissions);
    std::vector<ForQueue> forQueues;
    for (std::uint64_t i = 0; i < forwarded.submissions.size(); ++i) {
        const Draft& draft = forwarded.submissions[i].draft;
        if (!draft.key.empty() || draft.at || draft.delay)
            forQueues.push_back({i, draft.key, draft.at, draft.delay});
    }
    out.item(forQueues);
    for (const Submission& submission : forwarded.submissions)
        out.item(submission.credential);
    const auto isTagged = [](const Submission& one) { return messaging::hasTagged(one.draft); };
    const bool anyFromJob =
        std::ranges::any_of(forwarded.submissions, [](const Submission& one) { return one.draft.fromJob; });
    if (!anyFromJob && std::ranges::none_of(forwarded.submissions, isTagged))
        return;
    for (const Submission& submission : forwarded.submissions)
        out.item(static_cast<const messaging::Properties&>(submission.draft));
    if (!anyFromJob)
        return;
    for (const Submission& submission : forwarded.submissions)
        out.item(submission.draft.fromJob);
}

void parts(In& in, Forwarded& forwarded)
{
    items(in, forwarded.again, forwarded.submissions);
    std::vector<ForQueue> forQueues;
    in.item(forQueues);
    for (ForQueue& one : forQueues) {
        if (one.message >= forwarded.submissions.size())
            return in.fail();
        Draft& draft = forwarded.submissions[one.message].draft;
        draft.key = std::move(one.key);
        draft.at = one.at;
        draft.delay = one.delay;
    }
    for (Submission& submission : forwarded.submissions)
        in.item(submission.credential);
    if (in.finished())
        return;
    for (Submission& submission : forwarded.submissions)
        in.item(static_cast<messaging::Properties&>(submission.draft));
    if (in.finished())
        return;
    for (Submission& submission : forwarded.submissions)
        in.item(submission.draft.fromJob);
}

void parts(auto& io, A<Returned> auto& returned)
{
    items(io, returned.outcomes);
}

template <class Derived>
requires A<Derived, LeaderRequest> || A<Derived, LeaderAnswer>
void parts(auto& io, Derived& value)
{
    using Variant = typename Derived::variant;
    io.item(static_cast<std::conditional_t<std::is_const_v<Derived>, const Variant, Variant>&>(value));
}

void parts(auto& io, A<ForwardedRequest> auto& forwarded)
{
    record(io, forwarded.id, forwarded.request, forwarded.requester);
}

void parts(auto& io, A<ForwardedAnswer> auto& forwarded)
{
    record(io, forwarded.id, forwarded.answer, forwarded.applied);
}

void parts(auto& io, A<AwaitedRequests> auto& awaited)
{
    record(io, awaited.ids);
}

void parts(auto& io, A<UnknownRequests> auto& unknown)
{
    record(io, unknown.ids);
}

} // namespace wire

namespace {

std::size_t bytesOf(const PeerMessage& message)
{
    std::size_t bytes = 64;
    if (const auto* forwarded = std::get_if<Forwarded>(&message)) {
        for (const Submission& submission : forwarded->submissions)
            bytes += 96 + messaging::carriedBytes(submission.draft);
    } else if (const auto* returned = std::get_if<Returned>(&message)) {
        bytes += 192 * returned->outcomes.size();
    }
    return bytes;
}

} // namespace

void shiftLeases(LeaderAnswer& answer, Duration by)
{
    auto* taken = std::get_if<queues::TakenJobs>(&answer);
    if (auto* settled = std::get_if<queues::SettledJobs>(&answer)) {
        for (queues::SettledJob& job : settled->results)
            job.until += by;
        taken = &settled->taken;
    }
    if (taken == nullptr)
        return;
    for (queues::LeasedMessage& leased : taken->messages)
        leased.until += by;
}

std::string encode(const PeerMessage& message)
{
    wire::Out out(bytesOf(message));
    out.item(message);
    return out.take();
}

Result<PeerMessage> decode(std::string_view data)
{
    wire::In in(data);
    PeerMessage message;
    in.item(message);
    if (!in.finished())
        return Error{Error::Kind::Invalid, "A node sent a message that is damaged or of a later version."};
    return message;
}

} // namespace dsmsg::replica
