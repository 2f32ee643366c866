// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <variant>

#include "core/base/Result.h"

namespace dsmsg::messaging {

struct Redirected
{
    std::string leaderUrl;
};

/// The answer to a request for the leader: the result, a redirect, or an error.
template <class Value>
using FromLeader = std::variant<Value, Redirected, Error>;

} // namespace dsmsg::messaging
