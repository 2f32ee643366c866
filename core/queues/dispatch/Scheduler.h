// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sets schedules, and sends their messages. Only the leader computes ticks, because the nodes may have
// different tables of time zones.
#pragma once

#include "core/queues/dispatch/TickGate.h"

namespace dsmsg::queues {

/// The schedule with its message and without its times, or why a schedule cannot have that message.
Result<Schedule> scheduleOf(const NewSchedule& given);

class Scheduler
{
public:
    explicit Scheduler(OpenBatch& batch)
        : batch_(batch)
    {
    }

    Result<Reply> serve(const ChangeSchedule& request);
    /// Adds the messages of the ticks that are due, and the time of the next tick.
    void sendTicks(DecidedBatch& decided);

private:
    std::optional<Error> noRoomFor(const SetSchedule& operation) const;
    /// False: the gate holds the schedule back.
    bool sendTicks(DecidedBatch& decided, const std::string& queue, const std::string& name);

    OpenBatch& batch_;
    TickGate gate_{batch_};
    /// Before this, no tick is sent, because the last pass has met one that must wait.
    Instant restsUntil_{};
    /// The queue and the name of each schedule whose ticks this node cannot compute. It is reported once, and
    /// then skipped until it is set again, or this object is made anew.
    std::set<std::pair<std::string, std::string>> stuck_;
};

} // namespace dsmsg::queues
