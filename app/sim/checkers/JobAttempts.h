// SPDX-License-Identifier: GPL-3.0-or-later
//
// How attempts end. A job dies of failures after exactly its attempts, and one that was taken in advance
// loses none. A job that is being cancelled is done or cancelled next. Only an ended ttl expires a job. Each
// attempt that has begun is in the job's history, but for a lone one that succeeds and reports nothing, and a
// result is one that a worker has reported.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobAttempts final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "JobAttempts"; }
    void onJobDone(const ClusterView&, const std::string&, Seq seq, std::uint64_t lease,
                   const std::string& result) override
    {
        results_[seq].emplace(lease, result);
    }

private:
    void onChange(const ClusterView&, const Step& step) override;
    void checkEnd(const Step& step, const ModelJob& before, const messaging::Job& next);
    void checkDone(const Step& step, const ModelJob& job);
    /// Fails unless the entry adds the job's lease to its history.
    void checkHistory(const Step& step, const ModelJob& job,
                      std::initializer_list<std::string_view> outcomes);

    /// The reported results of each job, with their lease numbers. These restart when a queue is forgotten.
    std::map<Seq, std::set<std::pair<std::uint64_t, std::string>>> results_;
};

} // namespace dsmsg::sim
