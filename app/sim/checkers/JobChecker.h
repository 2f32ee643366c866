// SPDX-License-Identifier: GPL-3.0-or-later
//
// The base of the checkers of queues: shows them each committed command, with the model before and after it.
#pragma once

#include "app/sim/checkers/CommittedLog.h"

namespace dsmsg::sim {

class JobChecker : public Checker
{
public:
    explicit JobChecker(const CommittedLog& committed)
        : committed_(committed)
    {
    }
    void onStep(const ClusterView& cluster, const NodeView&) final;
    void onBatch(const ClusterView&, const BatchView& batch) final
    {
        batches_[{batch.index, batch.term}] = batch;
    }

protected:
    /// What one entry does to the jobs of one queue.
    struct Step
    {
        const raft::Entry& entry;
        const messaging::JobChange& change;
        const ModelQueue& before;
        const ModelQueue& after;
        std::vector<const messaging::Job*> leases; ///< the new leases, in the order of dispatch
        bool hadVoidLease = false; ///< `change` lacks a lease whose job was replaced meanwhile
    };
    virtual void onCommand(const raft::Entry&, const messaging::Batch&) {}
    virtual void onForget(const std::string& /*queue*/) {}
    virtual void onChange(const ClusterView&, const Step&) {}

    const CommittedLog& committed() const { return committed_; }
    const JobModel& model() const { return committed_.queues(); }
    /// What the leader knew when it decided on the entry.
    const BatchView& batchOf(const raft::Entry& entry) { return batches_[{entry.index, entry.term}]; }

private:
    void show(const ClusterView& cluster, const raft::Entry& entry, messaging::JobChange change);

    const CommittedLog& committed_;
    std::map<std::pair<LogIndex, Term>, BatchView> batches_;
    LogIndex seen_;
};

} // namespace dsmsg::sim
