// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hands out jobs. A batch chooses them from the index alone, and reads all their messages at its end.
#pragma once

#include "core/queues/dispatch/Attendance.h"
#include "core/queues/dispatch/GroupLimits.h"
#include "core/queues/dispatch/Wakeups.h"

namespace dsmsg::queues {

class Takes
{
public:
    Takes(OpenBatch& batch, Wakeups& wakeups, Attendance& attendance,
          const std::shared_ptr<AnswerBudget>& budget)
        : batch_(batch)
        , wakeups_(wakeups)
        , attendance_(attendance)
        , budget_(budget)
    {
    }

    /// Serves a take. Unless `parts` is 0, the take gets at most the share 1/`parts` of the ready jobs.
    Result<Reply> serve(const TakeJobs& request, std::uint64_t parts = 0);
    bool awaitsPurge(const Decision& decision) const;
    /// How many more jobs the pause and the rate of the queue allow, and `concurrency` unless it is 0. Lowers
    /// `wake` to when the rate allows more.
    std::size_t allowance(const Decision& decision, std::uint32_t concurrency, UnixTime& wake) const;
    /// Leases up to `most` jobs of a prepared queue. The result lacks their messages. `take`: see Job::take.
    TakenJobs handOut(Decision& decision, const TakeJobs& request, std::size_t most, std::uint64_t take = 0);
    /// Puts the messages into all answers of the batch, with one read.
    Result<void> readMessages(std::vector<Reply>& replies);
    /// Drops the rounds of a queue that was purged or forgotten.
    void forget(const std::string& queue) { rounds_.erase(queue); }

private:
    Standby standbyOf(const Decision& decision, const TakeJobs& request) const;
    /// The leases that this request was given before, if it is a repeat.
    TakenJobs takenBefore(const Decision& decision, std::uint64_t take) const;
    JobPicker* choose(Decision& decision, const TakeJobs& request, bool alone);
    /// Cancels the jobs that QueueState::outdatedNamesakes() finds for `seq`. False: it has cancelled none.
    bool cancelOutdated(Decision& decision, Seq seq);

    OpenBatch& batch_;
    GroupLimits groups_{batch_};
    Wakeups& wakeups_;
    Attendance& attendance_;
    const std::shared_ptr<AnswerBudget>& budget_;
    /// For each queue, the groups that were served last, as JobPicker::pop() notes them. Only fairness
    /// depends on them, so a new leader begins without.
    std::map<std::string, JobPicker::Rounds> rounds_;
};

} // namespace dsmsg::queues
