// SPDX-License-Identifier: GPL-3.0-or-later
//
// The base of the checkers of queues: shows them each committed command, with the model before and after it.
#pragma once

#include "app/sim/checkers/Removals.h"

namespace dsmsg::sim {

class JobChecker : public Checker
{
public:
    /// `removals` keeps the model, and sees each step first.
    JobChecker(const CommittedLog& committed, const Removals& removals)
        : committed_(committed)
        , model_(removals.queues())
    {
    }
    void onStep(const ClusterView& cluster, const NodeView&) final;
    void onTurn(const ClusterView&, const TurnSight& turn) final { turns_[{turn.index, turn.term}] = turn; }

protected:
    /// What one entry does to the jobs of one queue.
    struct Step
    {
        const raft::Entry& entry;
        const messaging::JobChange& change;
        const ModelQueue& before;
        const ModelQueue& after;
        std::vector<const messaging::Job*> leases; ///< those that begin, in the order of their turns
    };
    virtual void onCommand(const raft::Entry&, const messaging::Batch&) {}
    virtual void onForget(const std::string& /*queue*/) {}
    virtual void onChange(const ClusterView&, const Step&) {}

    const CommittedLog& committed() const { return committed_; }
    const JobModel& model() const { return model_; }
    /// What the leader knew when it decided on the entry.
    const TurnSight& turnOf(const raft::Entry& entry) { return turns_[{entry.index, entry.term}]; }

private:
    const CommittedLog& committed_;
    const JobModel& model_;
    std::map<std::pair<LogIndex, Term>, TurnSight> turns_;
    LogIndex seen_;
};

} // namespace dsmsg::sim
