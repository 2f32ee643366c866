// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records what workers and their queue report about numbered jobs, in order of arrival, and checks it: each
// job is settled once, and after the earlier jobs with its key. Only events with a certain order are
// compared, so that a delayed answer causes no false violation.
#pragma once

#include <vector>

#include <QtGlobal>

namespace dsmsg::monitor {

struct JobCounts
{
    quint64 jobs = 0;       ///< that the cluster has acknowledged
    quint64 left = 0;       ///< in the queue at the end
    quint64 missed = 0;     ///< gone without having been done
    quint64 again = 0;      ///< handed out after they were settled
    quint64 disordered = 0; ///< handed out before an earlier one of their key was done
    quint64 anew = 0;       ///< handed out more than once, as those of a stopped worker must be
    int workers = 0;
    int stopped = 0; ///< workers that the scenario has stopped

    quint64 wrong() const { return left + missed + again + disordered; }
};

class JobLedger
{
public:
    /// Job n has the key n % keys.
    explicit JobLedger(std::size_t keys)
        : keys_(keys)
    {
    }

    /// A worker requests jobs. Returns the logical time to pass to taken().
    quint64 asks() { return ++now_; }
    void taken(std::size_t job, quint64 asked);
    /// A worker has done the job, and reports that.
    void done(std::size_t job);
    /// The queue has confirmed the result.
    void settled(std::size_t job);

    /// Counts the first `acknowledged` jobs; `left` of them are still in the queue.
    JobCounts counts(std::size_t acknowledged, quint64 left) const;

private:
    struct Job
    {
        quint64 taken = 0; ///< time of the first take; 0: never
        quint64 done = 0;  ///< time at which it was first done; 0: never
        quint64 settled = 0;
        bool again = false;
        bool anew = false;
    };
    Job& at(std::size_t job);

    const std::size_t keys_;
    std::vector<Job> jobs_;
    quint64 now_ = 0;
};

} // namespace dsmsg::monitor
