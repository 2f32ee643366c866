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
    static constexpr std::string_view lists = "H"; ///< of its rows

    /// By how much the history of a job has grown; negative if it has shrunk.
    struct Growth
    {
        std::string queue;
        Seq seq;
        std::int64_t bytes = 0;
    };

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
    /// When the job got its result; none: it has none.
    std::optional<UnixTime> resultAt(std::string_view queue, Seq seq) const;
    /// The size of the message's histories in all queues.
    std::uint64_t bytesOf(Seq seq) const;
    /// What add() and reopened() have changed since the last call.
    std::vector<Growth> takeGrowth() { return std::exchange(growth_, {}); }

    void add(std::string_view queue, const JobNote& note);
    /// The job runs again: its progress goes.
    void reopened(std::string_view queue, Seq seq);
    void removed(Seq seq);

private:
    std::string keyOf(std::string_view queue, Seq seq) const;
    std::vector<Attempt> attemptsAt(const std::string& key) const;
    /// Writes a row, or erases it if `value` is empty, and adds the difference to the last Growth.
    void replace(const std::string& key, std::string_view value);

    QueueRows& rows_;
    std::vector<Growth> growth_;
    /// False only while the table has no row, so plain jobs need no lookup. load() and each write set it.
    bool wasUsed_ = false;
};

struct QueueHead;

/// The attempts of a done job. 0: none is known to have succeeded, because the job was purged, or done under
/// release 1.0.
std::uint32_t attemptsOfDone(const QueueHead& queue, Seq seq, const messaging::JobHistory& history);

} // namespace dsmsg::queues
