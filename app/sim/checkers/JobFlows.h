// SPDX-License-Identifier: GPL-3.0-or-later
//
// The promises about flows. What a job returns is stored only with its success, for one attempt, and whole.
// It joins the job's flow, and inherits its group. After a cancellation no job of the flow begins, and none
// is added. A replaced job does not run again. Each node counts the jobs of each flow as the model does.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobFlows final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "JobFlows"; }

    void onOutputSubmitted(const ClusterView&, const OutputView& output) override;
    void onLedger(const ClusterView&, const NodeView& node, const LedgerView& ledger) override;

    /// Names an output of which some jobs are missing; empty: there is none.
    std::string unfinished() const;

private:
    struct Output
    {
        OutputView view;
        std::set<std::string> missing;
    };

    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void onChange(const ClusterView&, const Step& step) override;
    void checkStored(const raft::Entry& entry, const std::shared_ptr<Output>& output, const std::string& id,
                     Seq seq);
    void checkRevival(const Step& step, Seq seq);
    bool isCancelled(Seq job, LogIndex index) const;

    std::map<std::string, std::shared_ptr<Output>> outputs_; ///< by each of their ids
    /// By job, the entries that have settled it as done, and whether it was being cancelled then. An item
    /// goes when an output claims it.
    std::map<Seq, std::map<LogIndex, bool>> successes_;
    std::set<std::shared_ptr<Output>> begun_; ///< those of which some jobs are stored
};

} // namespace dsmsg::sim
