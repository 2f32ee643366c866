// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets fresh reads share their requests to the leader. A round ends when this node has applied all that the
// cluster had acknowledged when the round began. One round is in flight at a time. A read that comes
// meanwhile may have to see a later write, so it waits for the next round.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/front/Limits.h"
#include "core/node/Gateway.h"

namespace dsmsg::front {

/// The text for a reader whom this node refuses because, for the reason `why`, it may not be up to date.
std::string staleRefusal(std::string_view why);

class ReadRounds
{
public:
    using Answer = std::function<void(const Result<void>& fresh)>;

    /// Both arguments outlive this object. Reads that wait when it ends get no answer.
    ReadRounds(node::Gateway& gateway, const Limits& limits)
        : gateway_(gateway)
        , limits_(limits)
    {
    }

    /// Calls `answer` when this node has all that was acknowledged before this call, or with the reason why
    /// it may not. That takes Limits::readTimeMax for a round, and two rounds at most.
    void join(Answer answer);

private:
    void begin();
    void ended(const Result<void>& fresh);

    node::Gateway& gateway_;
    const Limits& limits_;
    std::vector<Answer> current_; ///< the reads of the round in flight; empty: there is none
    std::vector<Answer> next_;
    const std::shared_ptr<const bool> alive_ = std::make_shared<const bool>(true);
};

} // namespace dsmsg::front
