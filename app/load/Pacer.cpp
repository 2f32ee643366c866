// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/load/Pacer.h"

#include <algorithm>
#include <cmath>

#include "core/base/Assert.h"

namespace dsmsg::load {

using Seconds = std::chrono::duration<double>;

Pacer::Pacer(Pace pace)
    : pace_(pace)
{
    DSMSG_ASSERT(pace_.perSecond.value_or(1) > 0 && pace_.ramp.count() >= 0, "a rate is over 0");
}

std::uint64_t Pacer::backlog(Elapsed now) const
{
    if (!pace_.perSecond)
        return now < pace_.duration ? pace_.messagesMax - next_ : 0;
    const double t = Seconds(std::min(now, pace_.duration)).count();
    const double ramp = Seconds(pace_.ramp).count();
    // The integral of the rate over time. The first message is due at 0.
    const double area = t < ramp ? *pace_.perSecond * t * t / (2 * ramp) : *pace_.perSecond * (t - ramp / 2);
    return std::clamp(std::uint64_t(area) + 1, next_, pace_.messagesMax) - next_;
}

std::optional<Elapsed> Pacer::nextDue() const
{
    if (!pace_.perSecond || next_ == pace_.messagesMax)
        return std::nullopt;
    return dueTime(next_);
}

Elapsed Pacer::dueTime(std::uint64_t number) const
{
    const double atFullRate = double(number) / *pace_.perSecond;
    const double ramp = Seconds(pace_.ramp).count();
    return std::chrono::duration_cast<Elapsed>(
        Seconds(atFullRate < ramp / 2 ? std::sqrt(2 * ramp * atFullRate) : atFullRate + ramp / 2));
}

std::uint64_t Pacer::skip(Elapsed now, Elapsed lagMax)
{
    if (!pace_.perSecond)
        return 0;
    const auto kept = std::uint64_t(std::max(1.0, *pace_.perSecond * Seconds(lagMax).count()));
    const std::uint64_t dropped = std::max(backlog(now), kept) - kept;
    next_ += dropped;
    return dropped;
}

bool Pacer::isOver(Elapsed now) const
{
    return next_ == pace_.messagesMax || (now >= pace_.duration && backlog(now) == 0);
}

} // namespace dsmsg::load
