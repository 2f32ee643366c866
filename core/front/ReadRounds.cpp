// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/ReadRounds.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace dsmsg::front {

std::string staleRefusal(std::string_view why)
{
    return "this node may lack acknowledged messages: " + std::string(why) +
           ". Ask another node, or read this node's own copy with consistency=local (dsmsg: --local)";
}

void ReadRounds::join(Answer answer)
{
    if (current_.size() + next_.size() >= limits_.waitingReadsMax())
        return answer(Error{Error::Kind::Busy, "too many reads wait on this node; retry later"});
    next_.push_back(std::move(answer));
    begin();
}

void ReadRounds::begin()
{
    if (!current_.empty() || next_.empty())
        return;
    current_.swap(next_);
    gateway_.ask(replica::ReadBarrier{raft::ReadLevel::Acknowledged, {}, limits_.readTimeMax},
                 [this, alive = std::weak_ptr(alive_)](const Result<void>& fresh) {
                     if (!alive.expired())
                         ended(fresh);
                 });
}

void ReadRounds::ended(const Result<void>& fresh)
{
    std::vector<Answer> due = std::exchange(current_, {});
    // The next round would most likely fail too. Its clients had better ask another node now.
    if (!fresh) {
        std::ranges::move(next_, std::back_inserter(due));
        next_.clear();
    }
    begin(); // the leader is asked while these reads are served
    for (const Answer& answer : due)
        answer(fresh);
}

} // namespace dsmsg::front
