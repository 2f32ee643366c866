// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the jobs of a queue with `keepDone` were settled. The times are rows of the ledger, so every leader
// has them. A row is erased with its message, or with all rows of its queue.
#pragma once

#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

/// Every parameter `queue` is a QueueHead::number.
class DoneTimes
{
public:
    struct Done
    {
        UnixTime at;
        Seq seq;
    };

    /// `rows` outlives this.
    explicit DoneTimes(QueueRows& rows)
        : rows_(rows)
    {
    }

    void note(std::uint64_t queue, const Done& done);
    void erase(std::uint64_t queue, Seq seq);
    std::optional<UnixTime> find(std::uint64_t queue, Seq seq) const;
    /// In the order of time: the job after `after`, or the first.
    std::optional<Done> next(std::uint64_t queue, const std::optional<Done>& after) const;

private:
    std::string timeKey(std::uint64_t queue, const Done& done) const;

    QueueRows& rows_;
};

} // namespace dsmsg::queues
