// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replicated state of the groups that have an exception, or have lately used a rate or been put off. It
// outlasts a purge of the queue. The leader works out each new value.
#pragma once

#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

class GroupTable
{
public:
    /// `rows` outlives the table.
    explicit GroupTable(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// Call this after the rows are loaded.
    void load();

    bool wasUsed() const { return wasUsed_; }
    bool hasAny(std::string_view queue) const;
    /// `key`: Group::key. The result has the defaults if nothing is stored.
    Group find(std::string_view queue, const std::string& key) const;
    std::uint64_t exceptionCount(std::string_view queue) const;
    /// The next exception by Group::key.
    std::optional<Group> exceptionAfter(std::string_view queue, const std::string& key) const;

    void set(std::string_view queue, const Group& group);
    /// Erases the exceptions. All else ends by itself.
    void forget(std::string_view queue);
    /// Erases a bounded number of the rows that limit nothing any more.
    void expire(UnixTime now);

private:
    std::string listOf(char part, std::uint64_t number) const;
    Group decode(std::string_view value) const;

    QueueRows& rows_;
    /// False only while the table has no row, so plain jobs need no lookup. load() and each write set it.
    bool wasUsed_ = false;
};

} // namespace dsmsg::queues
