// SPDX-License-Identifier: GPL-3.0-or-later
//
// A row holds the schedule's SetSchedule. The rows belong to no queue number, so a purge leaves them.
#include "core/queues/state/ScheduleTable.h"

#include <algorithm>

namespace dsmsg::queues {

namespace {

constexpr char scheduleList = 's';

} // namespace

std::string ScheduleTable::keyOf(const std::string& queue, const std::string& name) const
{
    return rows_.key(0, scheduleList, queue.size()) + queue + name;
}

std::optional<SetSchedule> ScheduleTable::decode(std::string_view value) const
{
    CborReader reader(value);
    messaging::Order operation = messaging::readOrder(reader);
    if (auto* set = std::get_if<SetSchedule>(&operation); set != nullptr && reader.finished())
        return std::move(*set);
    rows_.damaged();
    return std::nullopt;
}

Result<void> ScheduleTable::load()
{
    queues_.clear();
    ticks_.clear();
    count_ = 0;
    std::string from = rows_.key(0, scheduleList);
    while (const auto row = rows_.first(from, QueueRows::listBytes)) {
        from = std::string(row->key) + '\0';
        if (const auto operation = decode(row->value))
            note(*operation);
    }
    return rows_.health();
}

const ScheduleTable::Names& ScheduleTable::of(const std::string& queue) const
{
    static const Names none;
    const auto found = queues_.find(queue);
    return found != queues_.end() ? found->second : none;
}

std::optional<Schedule> ScheduleTable::find(const std::string& queue, const std::string& name) const
{
    const auto value = rows_.find(keyOf(queue, name));
    auto operation = value ? decode(*value) : std::nullopt;
    return operation ? std::move(operation->schedule) : std::nullopt;
}

std::size_t ScheduleTable::late(const std::string& queue, UnixTime now) const
{
    return static_cast<std::size_t>(std::ranges::count_if(of(queue), [&](const auto& schedule) {
        return schedule.second.next.value_or(now) + std::chrono::seconds(30) < now;
    }));
}

void ScheduleTable::note(const SetSchedule& operation)
{
    Names& names = queues_[operation.queue];
    if (const auto before = names.extract(operation.name)) {
        --count_;
        if (const auto next = before.mapped().next)
            ticks_.erase({*next, operation.queue, operation.name});
    }
    if (operation.schedule) {
        ++count_;
        names[operation.name] = {operation.schedule->next, contentBytes(operation.schedule->message)};
        if (operation.schedule->next)
            ticks_.emplace(*operation.schedule->next, operation.queue, operation.name);
    }
    if (names.empty())
        queues_.erase(operation.queue);
}

void ScheduleTable::set(const SetSchedule& operation)
{
    note(operation);
    if (!operation.schedule)
        return rows_.erase(keyOf(operation.queue, operation.name));
    CborWriter writer;
    writeOrder(writer, operation);
    rows_.put(keyOf(operation.queue, operation.name), writer.buffer());
}

void ScheduleTable::forget(const std::string& queue)
{
    while (!of(queue).empty())
        set({queue, of(queue).begin()->first, std::nullopt});
}

} // namespace dsmsg::queues
