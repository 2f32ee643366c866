// SPDX-License-Identifier: GPL-3.0-or-later
//
// A queue keeps to its rule: no lease begins while it is paused, beyond its concurrency, or beyond its rate
// in any period; and no lease is given or extended beyond its max_time.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobLimits final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "JobLimits"; }

private:
    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void onChange(const ClusterView&, const Step& step) override;
    void checkRate(const Step& step);
    void checkTimes(const Step& step);

    std::map<std::string, std::vector<UnixTime>> starts_; ///< of leases, within the period of the rate
    std::set<Seq> returning_; ///< the jobs of which this entry stages an output, which keeps their leases
};

} // namespace dsmsg::sim
