// SPDX-License-Identifier: GPL-3.0-or-later
//
// A row holds the schedule's SetSchedule. The rows belong to no queue number, so a purge leaves them.
#include "core/queues/state/ScheduleTable.h"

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
    messaging::Order order = messaging::readOrder(reader);
    if (auto* set = std::get_if<SetSchedule>(&order); set != nullptr && reader.finished())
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
        if (const auto order = decode(row->value))
            note(*order);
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
    auto order = value ? decode(*value) : std::nullopt;
    return order ? std::move(order->schedule) : std::nullopt;
}

void ScheduleTable::note(const SetSchedule& order)
{
    Names& names = queues_[order.queue];
    if (const auto before = names.extract(order.name)) {
        --count_;
        if (const auto next = before.mapped().next)
            ticks_.erase({*next, order.queue, order.name});
    }
    if (order.schedule) {
        ++count_;
        names[order.name] = {order.schedule->next, contentBytes(order.schedule->message)};
        if (order.schedule->next)
            ticks_.emplace(*order.schedule->next, order.queue, order.name);
    }
    if (names.empty())
        queues_.erase(order.queue);
}

void ScheduleTable::set(const SetSchedule& order)
{
    note(order);
    if (!order.schedule)
        return rows_.erase(keyOf(order.queue, order.name));
    CborWriter writer;
    writeOrder(writer, order);
    rows_.put(keyOf(order.queue, order.name), writer.buffer());
}

void ScheduleTable::forget(const std::string& queue)
{
    while (!of(queue).empty())
        set({queue, of(queue).begin()->first, std::nullopt});
}

} // namespace dsmsg::queues
