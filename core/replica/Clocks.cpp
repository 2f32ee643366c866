// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Clocks.h"

#include <utility>

namespace dsmsg::replica {

namespace {

constexpr Duration noteInterval = std::chrono::minutes(10);

std::string_view nameOf(TimeEvent::Kind kind)
{
    switch (kind) {
    case TimeEvent::Kind::ClockJump:
        return "clock_jump";
    case TimeEvent::Kind::Synchronized:
        return "time_synchronized";
    case TimeEvent::Kind::RemovalLate:
        return "removal_late";
    case TimeEvent::Kind::RemovalOnTime:
        return "removal_on_time";
    case TimeEvent::Kind::ClockSlewed:
        return "clock_slewed";
    case TimeEvent::Kind::SynchronizationLost:
        break;
    }
    return "time_unsynchronized";
}

} // namespace

Clocks::Clocks(Engine& engine, Timekeeper& time)
    : engine_(engine)
    , time_(time)
    , next_(engine.now() + Timekeeper::tickInterval)
{
    engine.ports().links.showClock(time.mark());
}

void Clocks::handle(const ResetTimeFigures&, const AnswerTo<ResetTimeFigures>& answer)
{
    time_.resetStatistics();
    answer(time_.status());
}

void Clocks::stepped(const raft::Ready&)
{
    const raft::Raft& core = engine_.core();
    if (std::exchange(membersVersion_, core.membersVersion()) != core.membersVersion() &&
        core.configuration().formed())
        time_.setMembers(core.configuration());
}

void Clocks::timePassed()
{
    const Instant now = engine_.now();
    next_ = now + Timekeeper::tickInterval;
    const std::vector<TimeEvent> events = time_.tick();
    engine_.ports().links.showClock(time_.mark());
    if (!notedAt_ || now - *notedAt_ >= noteInterval)
        leaveNote();
    for (const TimeEvent& event : events) {
        const bool good =
            event.kind == TimeEvent::Kind::Synchronized || event.kind == TimeEvent::Kind::RemovalOnTime;
        engine_.ports().watcher.noticed(
            {good ? Severity::Info : Severity::Warning, nameOf(event.kind), event.text, Notice::About::Time});
    }
}

void Clocks::leaveNote()
{
    const Instant now = engine_.now();
    if (const auto note = time_.proven().note(now)) {
        notedAt_ = now;
        engine_.ports().state.noteTime(*note);
    }
}

} // namespace dsmsg::replica
