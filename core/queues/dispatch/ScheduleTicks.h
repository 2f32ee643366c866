// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Cron.h"
#include "core/queues/JobTypes.h"

namespace dsmsg::queues {

/// The ticks of a schedule: those of its cron expression, or those of its interval.
class ScheduleTicks
{
public:
    static Result<ScheduleTicks> of(const Schedule& schedule)
    {
        ScheduleTicks ticks;
        ticks.every_ = schedule.every;
        ticks.one_ = schedule.next.value_or(schedule.created);
        if (schedule.every > Duration::zero())
            return ticks;
        auto cron = Cron::parse(schedule.cron, schedule.timezone);
        if (!cron)
            return cron.error();
        ticks.cron_ = std::move(*cron);
        return ticks;
    }
    /// The first tick strictly after `time`; none: there is none.
    std::optional<UnixTime> after(UnixTime time) const
    {
        return cron_ ? cron_->after(time) : time + every_ - ((time - one_) % every_ + every_) % every_;
    }

private:
    std::optional<Cron> cron_;
    Duration every_{};
    UnixTime one_{}; ///< any one tick; the others lie multiples of `every_` from it
};

} // namespace dsmsg::queues
