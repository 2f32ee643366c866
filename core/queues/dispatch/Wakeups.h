// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides when the takes that wait at an empty queue are repeated. The takes themselves wait in the Raft
// thread (replica::UnansweredRequests), which is told the names of the queues that have news.
#pragma once

#include <map>
#include <set>

#include "core/queues/state/JobIndex.h"

namespace dsmsg::queues {

class Wakeups
{
public:
    /// A take waits for the queue. At `at` the queue may have a job, even if no entry changes it.
    void await(const std::string& queue, UnixTime at) { awaited_[queue] = at; }
    bool isAwaited(const std::string& queue) const { return awaited_.contains(queue); }
    void wake(std::string_view queue) { woken_.emplace(queue); }
    void wakeAll();
    /// Wakes the queues whose time has come, and returns the earliest time of the others.
    UnixTime wakeDue(UnixTime now);
    /// At the end of a batch: takes out the woken queues.
    std::vector<std::string> takeNews();
    /// After applied entries: takes out the woken and the `changed` queues that may now have a job for a
    /// waiting take.
    std::vector<std::string> takeNews(std::vector<std::string> changed, JobIndex& index);

private:
    bool endsWait(const std::string& queue, JobIndex& index);

    /// The queues in which a waiting take has found no job, with the time given to await(). A queue leaves
    /// only when it is reported as news, so no take sleeps through a job.
    std::map<std::string, UnixTime, std::less<>> awaited_;
    /// The queues that the next takeNews() considers although no entry has changed them.
    std::set<std::string> woken_;
};

} // namespace dsmsg::queues
