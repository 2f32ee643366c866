// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every number that is reported about a queue equals the model's, and so does each node's index wherever it
// is exact. Each node's ledger means what the model says, whatever its bytes are. A job is shown in a state
// that it has had.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobCounts final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "JobCounts"; }
    void onQueueReport(const ClusterView&, const NodeView& node, const queues::QueueReport& report) override;
    void onJobReport(const ClusterView&, const queues::JobReport& report) override;
    void onLedger(const ClusterView&, const NodeView& node, const LedgerView& ledger) override;

private:
    void compareJobs(const NodeView& node, const std::string& name, const LedgerView::Queue& queue);
};

} // namespace dsmsg::sim
