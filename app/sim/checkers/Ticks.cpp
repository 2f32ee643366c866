// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/Ticks.h"

namespace dsmsg::sim {

namespace {

UnixTime tickAfter(const messaging::Schedule& schedule, UnixTime time)
{
    const Duration step =
        std::chrono::seconds(std::stoi(schedule.cron.substr(std::string_view("*/").size())));
    return time - time.time_since_epoch() % step + step;
}

} // namespace

void Ticks::onCommand(const raft::Entry& entry, const messaging::Batch& batch)
{
    std::map<std::pair<std::string, std::string>, std::vector<UnixTime>> sent; // by queue and schedule
    for (const std::string_view encoded : batch.messages) {
        const auto message = messaging::decodeMessage(encoded);
        if (!message->sender.starts_with(namePrefix))
            continue;
        // After the clocks were set back, the id keeps a tick from being stored twice.
        const Placed* placed = committed().find(std::string(message->msgId));
        if (!retimed_ && placed != nullptr && placed->index != entry.index)
            fail("the tick ", message->msgId, " in entry ", entry.index, " has the id of an earlier message");
        sent[{std::string(message->recipient), std::string(message->sender)}].push_back(
            message->at.value_or(UnixTime()));
        ++sent_;
    }
    for (const messaging::Order& order : batch.orders) {
        if (const auto* set = std::get_if<messaging::SetSchedule>(&order); set != nullptr && set->schedule) {
            check(entry, *set, sent[{set->queue, set->name}]);
            sent.erase({set->queue, set->name});
        }
    }
    if (!sent.empty())
        fail("entry ", entry.index, " sends a tick of ", sent.begin()->first.second,
             " and does not move it on");
}

void Ticks::check(const raft::Entry& entry, const messaging::SetSchedule& order,
                  const std::vector<UnixTime>& sent)
{
    constexpr Duration grace = std::chrono::seconds(60);
    const UnixTime now = batchOf(entry).stamp;
    const messaging::Schedule& after = *order.schedule;
    const auto& schedules = model().at(order.queue, entry.index.previous()).schedules;
    const auto known = schedules.find(order.name);
    const messaging::Schedule* before = known != schedules.end() ? &known->second : nullptr;
    std::vector<UnixTime> expected;
    const UnixTime last = before != nullptr ? before->last.value_or(now) : now;
    UnixTime tick = tickAfter(after, isFromWrongClock(last, now) ? now : std::max(now, last));
    const bool goesOn = before != nullptr && before->cron == after.cron;
    const bool retimes =
        goesOn && before->next > tickAfter(after, now + wrongTimeMin) && after.next != before->next;
    retimed_ = retimed_ || retimes || isFromWrongClock(last, now);
    if (retimes)
        tick = tickAfter(after, now);
    else if (goesOn)
        tick = *before->next;
    while (tick < after.next && tick <= now) {
        const bool missed = tick + grace < now;
        if (!missed || !after.skipsMissed)
            expected.push_back(tick);
        tick = tickAfter(after, missed ? now - grace - Duration(1) : tick);
    }
    if (sent != expected || after.next != tick)
        fail("entry ", entry.index, " sends ", sent.size(), " ticks of ", order.name, " of ", order.queue,
             " and goes on at ", after.next.value_or(UnixTime()).time_since_epoch().count(),
             "; it should send ", expected.size(), " and go on at ", tick.time_since_epoch().count());
}

} // namespace dsmsg::sim
