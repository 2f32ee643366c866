// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns the replicated totals into counters that Prometheus can add up over the nodes. A node counts what the
// entries of its own terms add to the totals. A term has one leader, so only one node counts each event.
//
// Followers have the counters, too. Prometheus ignores the first value of a series, so a series that began at
// an election would lose the new leader's work until its first scrape.
#pragma once

#include "core/base/Ids.h"
#include "core/node/WorkCounts.h"

namespace dsmsg::messaging {
class StateMachine;
}

namespace dsmsg::node {

class WorkCounter
{
public:
    /// This node is the leader of `term`.
    void lead(Term term) { ledTerm_ = term; }
    /// Call it before entries of `term` are applied to `machine`.
    void enter(Term term, const messaging::StateMachine& machine);
    /// Call it before a snapshot replaces `machine`.
    void leave(const messaging::StateMachine& machine) { enter(Term(), machine); }
    /// This node's part since its start.
    const WorkCounts& counts(const messaging::StateMachine& machine);

private:
    Term ledTerm_;      ///< the latest; 0: none
    Term countedTerm_;  ///< that of the last applied entry, if this node led it; otherwise 0
    WorkCounts totals_; ///< of the cluster, when `counts_` was brought up to date
    WorkCounts counts_;
};

} // namespace dsmsg::node
