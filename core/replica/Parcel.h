// SPDX-License-Identifier: GPL-3.0-or-later
//
// What nodes send each other for their clients (Forwarding.h), as bytes. Decoding trusts nothing: what passes
// is in range, or it is an Error.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/Result.h"
#include "core/replica/Submission.h"

namespace dsmsg::replica {

/// To the leader. Tokens are the sender's.
struct Forwarded
{
    bool again = false; ///< some of them may have been sent before
    std::vector<Submission> submissions;
    /// Both nodes have reached raft::credentialsSince. Else the sender vouches for all, and reads no Denied.
    bool withCredentials = false;
};

/// And what became of them. Of a message that was accepted only what a receipt repeats.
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
    std::uint64_t fingerprint = 0; ///< messaging::Access has it
};

using Parcel = std::variant<Forwarded, Returned, TokensAsked, TokensTold>;

std::string encode(const Parcel& parcel);
Result<Parcel> decode(std::string_view data);

} // namespace dsmsg::replica
