// SPDX-License-Identifier: GPL-3.0-or-later
//
// A schedule is [cron, timezone, skips missed, message, created, next or null, last or null].
#include "core/messaging/queues/Schedule.h"

#include "core/messaging/MessageCodec.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t scheduleFields = 7;

} // namespace

void writeSchedule(CborWriter& writer, const Schedule& schedule)
{
    writer.array(scheduleFields);
    writer.text(schedule.cron);
    writer.text(schedule.timezone);
    writer.boolean(schedule.skipsMissed);
    CborWriter message;
    encodeMessage(message, schedule.message);
    writer.bytes(message.buffer());
    writer.integer(schedule.created.time_since_epoch().count());
    for (const std::optional<UnixTime>& tick : {schedule.next, schedule.last}) {
        if (tick)
            writer.integer(tick->time_since_epoch().count());
        else
            writer.null();
    }
}

Schedule readSchedule(CborReader& reader)
{
    Schedule schedule;
    if (reader.array() != scheduleFields)
        reader.fail();
    schedule.cron = reader.text();
    schedule.timezone = reader.text();
    schedule.skipsMissed = reader.boolean();
    if (const auto message = decodeMessage(reader.bytes()); message && !message->remnantOf)
        schedule.message = message->toMessage();
    else
        reader.fail();
    schedule.created = UnixTime(readDuration(reader, timeMax));
    for (std::optional<UnixTime>* tick : {&schedule.next, &schedule.last}) {
        if (!reader.skipNull())
            *tick = UnixTime(readDuration(reader, timeMax));
    }
    return schedule;
}

} // namespace dsmsg::messaging
