// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a client's call was not carried out: a code and a sentence. Each protocol turns the code into its own
// numbers.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <variant>

#include "core/base/Result.h"
#include "core/replica/Submission.h"

namespace dsmsg::front {

using dsmsg::Code;

struct Failure
{
    Code code = Code::Invalid;
    std::string text;                  ///< what happened and what to do; for NotLeader, the leader's URL
    std::chrono::seconds retryAfter{}; ///< 0: soon
    bool endsConnection = false;
};

template <class Value>
using Outcome = std::variant<Value, Failure>;

/// The callback of a call. It runs once, in the front's thread, at once or later; never after the front ends.
template <class Value>
using Then = std::function<void(Outcome<Value>)>;

Failure failureOf(const Error& error);
Failure failureOf(const replica::Denied& denied);
/// The failure for an error of a messaging::MessageReader.
Failure readFailureOf(const Error& error);

} // namespace dsmsg::front
