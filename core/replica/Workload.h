// SPDX-License-Identifier: GPL-3.0-or-later
//
// Remembers which token has brought the most work into each unapplied entry of this leader, so that a stall
// of the state can be explained. It also tells whether others have waited beside a large request.
#pragma once

#include <deque>

#include "core/replica/Part.h"

namespace dsmsg::replica {

class Workload final : public Part
{
public:
    struct Load
    {
        messaging::TokenPtr token{}; ///< null: the client has none
        std::uint64_t messages = 0;
        LogIndex index{};
    };

    /// The next entries carry so many messages of one request.
    void note(const messaging::TokenPtr& token, std::uint64_t messages)
    {
        if (messages > next_.messages)
            next_ = {token, messages};
    }

    void noteSmallRequest() { ++smallRequests_; }
    std::uint64_t smallRequests() const { return smallRequests_; }

    /// Among the unapplied entries up to `through`.
    Load heaviest(LogIndex through) const
    {
        Load found;
        for (const Load& load : unapplied_) {
            if (load.index <= through && load.messages > found.messages)
                found = load;
        }
        return found;
    }

    void stepped(const raft::Ready& ready) override
    {
        constexpr std::size_t loadsMax = 1000;
        if (next_.messages == 0 || !ready.write || ready.write->entries.empty())
            return;
        next_.index = ready.write->entries.back()->index;
        if (Load load = std::exchange(next_, {}); unapplied_.size() < loadsMax)
            unapplied_.push_back(std::move(load));
    }
    void applied(const StateReport& report) override
    {
        while (!unapplied_.empty() && unapplied_.front().index <= report.state.index)
            unapplied_.pop_front();
    }

private:
    Load next_;
    std::uint64_t smallRequests_ = 0;
    std::deque<Load> unapplied_;
};

} // namespace dsmsg::replica
