// SPDX-License-Identifier: GPL-3.0-or-later
//
// The histories of the jobs of all queues. A history is kept as long as its message.
#pragma once

#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

class JobHistories
{
public:
    /// `rows` outlives this.
    explicit JobHistories(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// Call this after the rows are loaded.
    void load();

    bool has(std::string_view queue, Seq seq) const;
    bool wasReopened(std::string_view queue, Seq seq) const;
    messaging::JobHistory find(std::string_view queue, Seq seq) const;

    void add(std::string_view queue, const JobNote& note);
    /// The job runs again: its progress goes.
    void reopened(std::string_view queue, Seq seq);
    void removed(Seq seq);

private:
    std::string keyOf(std::string_view queue, Seq seq) const;
    std::vector<Attempt> attemptsAt(const std::string& key) const;

    QueueRows& rows_;
    /// False only while the table has no row, so plain jobs need no lookup. load() and each write set it.
    bool wasUsed_ = false;
};

} // namespace dsmsg::queues
