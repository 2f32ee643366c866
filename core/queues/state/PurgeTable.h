// SPDX-License-Identifier: GPL-3.0-or-later
//
// The purges of whole queues. A purge gives its queue new rows, which takes no time however many jobs there
// are. The former rows stay, and say how each earlier job has ended: one that was open in them is purged.
//
// The purges of a name outlast its queue, and the last one is the position at which the queue comes back.
// They are not in memory, belong to no owner, and hold no message.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/queues/state/QueueHead.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

struct Purge
{
    Seq through;              ///< the last message that it covers
    std::uint64_t serial = 0; ///< orders the purges of a name that have the same `through`
    /// The name, the rows and the positions of the queue before it. Number 0: those rows are dropped.
    QueueHead former;
    bool isOfOwnName = false; ///< the messages to the queue's name were jobs
};

class PurgeTable
{
public:
    /// So many purges of a name keep their rows. Of older jobs, only a history can show a success.
    static constexpr std::size_t keptMax = 100;

    /// `rows` outlives this.
    explicit PurgeTable(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// Call this after the rows are loaded.
    void load();
    /// False only if no job was ever noted as purged, so other clusters need no lookup.
    bool wasUsed() const { return wasUsed_; }
    void noteUse();

    /// The first purge of the queue that covers `seq`.
    std::optional<Purge> covering(std::string_view queue, Seq seq) const;
    std::optional<Purge> next(const Purge& purge) const;
    /// Purge::through of the last purge; 0: there was none.
    Seq position(std::string_view queue) const;
    /// The next name that has purges, in a cyclic order that looks random. None: no name has any.
    std::optional<std::string> nameAfter(std::string_view queue) const;

    /// Takes over the rows of `purge.former`.
    void add(Purge purge);
    /// Erases the purges of a removed queue that say nothing about the messages to its name.
    void keepOnlyOwn(std::string_view queue);
    void erase(std::string_view queue);

private:
    std::string listOf(std::string_view queue) const;
    std::string keyOf(const Purge& purge) const;
    std::optional<Purge> first(const std::string& from, std::size_t prefixBytes) const;
    void put(const Purge& purge);
    void erase(const Purge& purge);

    QueueRows& rows_;
    bool wasUsed_ = false;
};

} // namespace dsmsg::queues
