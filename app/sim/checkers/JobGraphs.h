// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs that wait for others. A graph is stored whole, with its queues, and never if it has a cycle or names
// an unknown job. No job is leased before its predecessors have ended as its policy demands, and it comes
// with their states and results. JobCounts sees a node that leaves a job waiting, or does not cancel it.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class JobGraphs final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "JobGraphs"; }
    void onGraphSubmitted(const ClusterView&, const GraphView& graph) override;
    void onGraphAnswered(const ClusterView&, const std::vector<replica::Accepted>& messages) override;
    void onJobTaken(const ClusterView&, const queues::LeasedMessage& job) override;

private:
    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void onChange(const ClusterView&, const Step& step) override;
    void checkLinks(const raft::Entry& entry, Seq seq);
    /// Whether the predecessor was as shown after any entry from `since` on.
    bool wasEver(const queues::Relative& shown, LogIndex since) const;

    /// The graphs of which no entry has had a message, by each of their ids.
    std::map<std::string, std::shared_ptr<const GraphView>> unstored_;
    /// For each lease of a successor, by seq and number: the entry that its leader had applied.
    std::map<std::pair<Seq, std::uint64_t>, LogIndex> decidedAt_;
    std::map<std::string, LogIndex> forgottenAt_; ///< by queue, the last time
    Seq lastSeq_;                                 ///< of the entries so far
};

} // namespace dsmsg::sim
