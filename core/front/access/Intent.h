// SPDX-License-Identifier: GPL-3.0-or-later
//
// The operation and the name of each request for the leader, by which its right is checked.
#pragma once

#include "core/front/access/Operation.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::front {

/// What the name of a request stands for.
enum class Subject : std::uint8_t
{
    Other,
    Inbox,
    Endpoint,
    Queue
};

struct Intent
{
    Operation operation;
    std::string name{};
    Subject subject = Subject::Other;
    Code refused = Code::Conflict; ///< for Error::Kind::Refused
};

Intent intentOfRequest(const replica::LeaderRequest& request);

} // namespace dsmsg::front
