// SPDX-License-Identifier: GPL-3.0-or-later
//
// The order in which jobs are handed out: the higher priority first, within a priority the groups take turns,
// and within a group the lower seq goes first. A group may miss the round in which its job was sent, but not
// the next one. A job whose lease has ended is a suspect: it comes alone, and
// a worker has only one of those that are kept apart.
//
// A job counts as passed over only if the leader could have chosen it: it was ready in the state that the
// leader had applied, the leader's index was exact, no batch in between has touched it, and its group
// was at no limit. So a group at its limit changes nothing for the others.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobOrder final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "JobOrder"; }

private:
    /// For each group: the first jobs of other groups that all later leases have skipped, and how many of
    /// those leases went to this group.
    using Debts = std::map<std::string, std::map<Seq, int>>;

    struct Start
    {
        LogIndex index;
        UnixTime at; ///< never before that of an earlier one
    };

    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void onForget(const std::string& queue) override { debts_.erase(queue); }
    void onChange(const ClusterView&, const Step& step) override;
    void checkSuspects(const Step& step);
    /// The jobs without suspicion that the leader could choose from.
    std::map<Seq, const ModelJob*> choiceOf(const Step& step);
    /// Whether the group may have reached a limit at any moment of the leader's batch.
    bool mayBeAtLimit(const Step& step, const std::string& group);
    void checkLease(const Step& step, const ModelJob& job, const std::map<Seq, const ModelJob*>& others);

    std::map<std::string, std::map<int, Debts>> debts_; ///< by queue and priority
    std::pair<Term, std::uint64_t> opening_;            ///< identifies the dispatcher that `debts_` refers to
    /// By queue and group: all leases, also those whose job was cancelled before they were applied.
    std::map<std::pair<std::string, std::string>, std::vector<Start>> starts_;
};

} // namespace dsmsg::sim
