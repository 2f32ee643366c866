// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which jobs belong to which flow, and which flows are stopped. A part of JobModel, which reports what
// happens to each job.
#pragma once

#include <map>

#include "core/queues/Flow.h"

namespace dsmsg::sim {

struct ModelFlow
{
    std::map<Seq, queues::MemberState> jobs; ///< also the removed ones
    std::size_t kept = 0;
    std::size_t outputs = 0;
    queues::Flow::Stop stop = queues::Flow::Stop::None;
    bool failsFast = false;

    bool exists() const { return kept + outputs > 0; }
    bool isStopped() const { return stop != queues::Flow::Stop::None; }
    std::size_t count(queues::MemberState state) const;
    bool hasEnded() const;
};

class FlowModel
{
public:
    using History = std::map<LogIndex, ModelFlow>;

    /// The flow that has had this job; 0: none.
    Seq flowOf(Seq seq) const;
    /// The flow after the entry `index`.
    const ModelFlow& at(Seq flow, LogIndex index) const;
    const std::map<Seq, History>& all() const { return flows_; }
    bool wasEverStopped(Seq job) const;

    ModelFlow& edit(Seq flow, LogIndex index);
    void add(Seq flow, Seq job, queues::MemberState state, bool failsFast, LogIndex index);
    /// Ignores a job that is in no flow.
    void follow(Seq job, queues::MemberState state, LogIndex index);
    void remove(Seq job, LogIndex index);

private:
    std::map<Seq, Seq> members_;
    std::map<Seq, History> flows_;
};

} // namespace dsmsg::sim
