// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the jobs of a queue by their labels, or its failed jobs, in the order of their seqs. A search by name
// reads only what it finds. A search by reference also passes the other messages with that reference.
#pragma once

#include "core/queues/QueueQueries.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

/// Whether the message has the labels.
bool hasLabels(const QueueState& queues, Seq seq, const JobLabels& labels);

class JobSearch
{
public:
    /// Without labels, `statuses` may only have JobStatus::Failed. The references outlive the search.
    JobSearch(const QueueState& queues, const TrackedQueue& queue, const JobLabels& labels,
              StatusSet statuses);

    /// The next message that may be selected. 0 stands for the beginning, or backwards for the end.
    std::optional<Seq> next(Seq from, bool backwards) const;
    /// The status of a message that next() has given; none: it is not selected.
    std::optional<JobStatus> selected(Seq seq) const;

private:
    struct List
    {
        const QueueRows* rows;
        std::string prefix;
    };

    const QueueState& queues_;
    const TrackedQueue& queue_;
    const QueueHead* const head_; ///< null: the queue does not exist yet
    const JobLabels& labels_;
    const StatusSet statuses_;
    std::vector<List> lists_;
};

} // namespace dsmsg::queues
