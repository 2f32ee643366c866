// SPDX-License-Identifier: GPL-3.0-or-later
//
// The applied schedules of all queues. Their messages stay in the rows; memory has their names and next
// ticks.
#pragma once

#include <map>
#include <set>
#include <tuple>

#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

class ScheduleTable
{
public:
    struct Known
    {
        std::optional<UnixTime> next;
        std::size_t bytes = 0; ///< contentBytes() of its message
    };
    using Names = std::map<std::string, Known>;
    using Tick = std::tuple<UnixTime, std::string, std::string>; ///< with its queue and its name

    /// `rows` outlives the table.
    explicit ScheduleTable(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// Call this after the rows are loaded.
    Result<void> load();

    std::size_t count() const { return count_; }
    const std::map<std::string, Names>& byQueue() const { return queues_; }
    const Names& of(const std::string& queue) const;
    std::optional<Schedule> find(const std::string& queue, const std::string& name) const;
    /// The number of the queue's schedules that should have sent a tick half a minute before `now`.
    std::size_t late(const std::string& queue, UnixTime now) const;
    /// The next tick of each schedule.
    const std::set<Tick>& ticks() const { return ticks_; }

    void set(const SetSchedule& operation);
    void forget(const std::string& queue);

private:
    std::string keyOf(const std::string& queue, const std::string& name) const;
    std::optional<SetSchedule> decode(std::string_view value) const;
    void note(const SetSchedule& operation);

    QueueRows& rows_;
    /// An item for each row, by queue and name. note() changes it together with the next two members.
    std::map<std::string, Names> queues_;
    /// The `next` of each item in `queues_` that has one.
    std::set<Tick> ticks_;
    /// The number of items in `queues_`, over all queues.
    std::size_t count_ = 0;
};

} // namespace dsmsg::queues
