// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a client's call was not carried out: a code and a sentence. Each protocol turns the code into its own
// numbers.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <variant>

#include "core/base/Result.h"
#include "core/replica/Submission.h"

namespace dsmsg::front {

enum class Code : std::uint8_t
{
    Invalid,         ///< useless to repeat as it is
    TooLarge,        ///< same
    Unauthenticated, ///< no valid token was shown
    Forbidden,       ///< the token lacks the right
    NotFound,
    Conflict,     ///< the cluster cannot do it as it is now
    NotLeader,    ///< the client is to repeat the call at the leader
    Unavailable,  ///< worth repeating soon, here or at another node
    LimitReached, ///< the cluster keeps no more of this kind until some are removed
    OverLimit,    ///< the token has reached a limit of its own
    DiskFull,
    Internal, ///< this node could not read its data
};

struct Failure
{
    Code code = Code::Invalid;
    std::string text;                  ///< what happened and what to do; of NotLeader, the leader's URL
    std::chrono::seconds retryAfter{}; ///< 0: soon
    bool endsConnection = false;
};

template <class Value>
using Outcome = std::variant<Value, Failure>;

/// Called once, in the front's thread, within the call or later. Not called after the front has ended.
template <class Value>
using Then = std::function<void(Outcome<Value>)>;

Failure failureOf(const Error& error);
Failure failureOf(const replica::Denied& denied);
/// The failure for an error of a messaging::MessageReader.
Failure readFailureOf(const Error& error);

} // namespace dsmsg::front
