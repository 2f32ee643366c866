// SPDX-License-Identifier: GPL-3.0-or-later
//
// The peer messages that nodes exchange for their clients (Forwarding.h), and their encoding. Decoding trusts
// nothing: a value out of range is an Error.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/Result.h"
#include "core/replica/Submission.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::replica {

/// Submissions for the leader. The correlation ids are the sender's.
struct Forwarded
{
    bool again = false; ///< some of them may have been sent before
    std::vector<Submission> submissions;
};

/// The outcomes of forwarded submissions. An accepted message has only the fields of its receipt.
struct Returned
{
    std::vector<Outcome> outcomes;
};

/// A follower asks whether its tokens are current (TokenWatch.h).
struct TokensAsked
{
};

/// The tokens of the leader.
struct TokensTold
{
    LogIndex applied;
    std::uint64_t fingerprint = 0; ///< see messaging::Access
};

/// A request for the leader. The id is the sender's, and stays when the request is repeated.
struct ForwardedRequest
{
    CorrelationId id = 0;
    LeaderRequest request;
    Requester requester;
};

/// The answer to a ForwardedRequest. Nodes share no Instant, so lease ends count from the moment of sending.
struct ForwardedAnswer
{
    CorrelationId id = 0;
    LeaderAnswer answer;
    LogIndex applied; ///< the leader's applied index when it answered
};

/// To the leader: the requests whose clients still wait. It cancels all others of that node.
struct AwaitedRequests
{
    std::vector<CorrelationId> ids;
};

/// The leader does not have these of the awaited requests: the request or its answer was lost.
struct UnknownRequests
{
    std::vector<CorrelationId> ids;
};

/// Moves the ends of all leases in an answer.
void shiftLeases(LeaderAnswer& answer, Duration by);

/// Any peer message. Nodes send an alternative as its position, so new ones go to the end.
using PeerMessage = std::variant<Forwarded, Returned, TokensAsked, TokensTold, ForwardedRequest,
                                 ForwardedAnswer, AwaitedRequests, UnknownRequests, messaging::UnstoredBatch>;

std::string encode(const PeerMessage& message);
Result<PeerMessage> decode(std::string_view data);

} // namespace dsmsg::replica
