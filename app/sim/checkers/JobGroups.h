// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each group keeps to its limits, whoever leads: none of its leases begins while it is paused or put off,
// beyond its concurrency, or beyond its rate in any period. The checker counts by itself, and does not read
// the leader's counts in the log.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobGroups final : public JobChecker
{
public:
    /// The reason that a worker gives when it puts off the group of its job.
    static constexpr const char* putOffReason = "no luck for its group";

    /// How often a lease has ...
    struct Counts
    {
        std::uint64_t atConcurrency = 0; ///< taken the last place of its group
        std::uint64_t atRate = 0;        ///< used up its group's rate
        std::uint64_t pastPaused = 0;    ///< passed over a waiting job of a paused group
    };

    using JobChecker::JobChecker;
    std::string name() const override { return "JobGroups"; }
    const Counts& counts() const { return counts_; }

private:
    struct Use
    {
        std::vector<UnixTime> starts; ///< of leases, within the period of the rate
        UnixTime putOffAt{};
        UnixTime putOffUntil{};
    };

    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void onForget(const std::string& queue) override { uses_.erase(queue); }
    void onChange(const ClusterView&, const Step& step) override;
    void checkLease(const Step& step, const messaging::Job& lease, const std::string& group);
    void followPutOffs(const Step& step);

    std::map<std::string, std::map<std::string, Use>> uses_; ///< by queue and group
    Counts counts_;
};

} // namespace dsmsg::sim
