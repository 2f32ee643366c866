// SPDX-License-Identifier: GPL-3.0-or-later
//
// A wait that began while the clocks were ahead would end late by their error. So when the time has gone
// back, and after each election, the leader looks through the delayed jobs, the jobs that await others, and
// the schedules, a slice in each batch. A wait that began in the future begins again now, and a schedule goes
// on with its next real tick.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class Retiming
{
public:
    explicit Retiming(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Begins a pass now, and another one at `again`.
    void begin(Instant again);
    /// Goes on with the pass while the batch has time.
    Result<void> advance();
    bool isIdle() const { return uncheckedQueues_.empty() && uncheckedSchedules_.empty(); }
    Instant nextPass() const { return nextPass_; }

private:
    /// How far a queue is checked. The blocked jobs come first, because they may become delayed meanwhile.
    struct Position
    {
        JobStatus list = JobStatus::Blocked;
        JobIndex::Place place{};
    };

    /// Retimes the jobs after `position`, and advances it. True: all jobs of the queue are checked.
    Result<bool> retimeJobs(Decision& decision, Position& position);
    /// The job's record, or the one that it would get. Its Job::time is 0 unless it waits for a delay.
    Result<Job> recordOf(const Decision& decision, const IndexedJob& job);
    /// Retimes one schedule. False: it has an unapplied change, so a later batch must check it.
    bool retimeSchedule(const std::string& queue, const std::string& name);

    OpenBatch& batch_;
    /// When a second pass looks at the entries that were not applied at the first. The maximum: none is
    /// needed.
    Instant nextPass_ = Instant::max();
    /// What the pass has still to check: queues, and schedules by queue and name. begin() fills both, and the
    /// dispatcher asks for batches until both are empty.
    std::map<std::string, Position> uncheckedQueues_;
    std::set<std::pair<std::string, std::string>> uncheckedSchedules_;
};

} // namespace dsmsg::queues
