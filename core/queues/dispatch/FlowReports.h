// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds a flow by any of its jobs, and reports on it. That reads a bounded number of rows, and no message of
// a flow.
#pragma once

#include "core/queues/QueueQueries.h"
#include "core/queues/dispatch/Attendance.h"
#include "core/queues/dispatch/StateView.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

class FlowReports
{
public:
    /// All arguments outlive this.
    FlowReports(const StateView& machine, QueueState& queues, messaging::MessageReader& reader,
                const Attendance& attendance, const QueueTime& time)
        : machine_(machine)
        , queues_(queues)
        , reader_(reader)
        , attendance_(attendance)
        , time_(time)
    {
    }

    /// None: there is no such job, or the principal may not follow it. For a job in no flow, Flow::kept is 0.
    Result<std::optional<Flow>> find(const JobName& job, const messaging::TokenPtr& principal) const;
    FlowReport reportOn(Flow flow, const messaging::TokenPtr& principal, bool hasHoldups) const;
    /// A page may be short, or empty, when its search has used up the budget.
    FlowPage list(const ShowFlows& request, std::size_t budget) const;

private:
    Result<std::optional<Flow>> flowOfJob(Seq seq, const messaging::TokenPtr& principal) const;
    Holdup holdupOf(FlowMember member) const;
    std::string whyWaiting(const FlowMember& member, const Job& record) const;

    const StateView& machine_;
    QueueState& queues_;
    messaging::MessageReader& reader_;
    const Attendance& attendance_;
    const QueueTime& time_;
};

Error noSuchFlow();

} // namespace dsmsg::queues
