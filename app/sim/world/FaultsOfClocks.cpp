// SPDX-License-Identifier: GPL-3.0-or-later
//
// The faults of clocks: drift, sleep, slew and jumps.
#include <algorithm>
#include <array>

#include "app/sim/world/FaultPlan.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

void FaultPlan::drift()
{
    lab_.coverage.seen(Kind::FaultClockDrift);
    if (wildClocks_)
        lab_.cluster.clocksKeepRate = false;
    const std::int64_t most = wildClocks_ ? 10000 : 250;
    for (const auto& each : victims_.nodes)
        each->setClockRate(random_.between(-most, most + 1));
}

/// Clocks go on while a machine sleeps: to its program that is a long pause.
void FaultPlan::sleep()
{
    SimNode& each = victim();
    if (!each.up() || each.frozen())
        return;
    lab_.coverage.seen(Kind::FaultSleep);
    hold(each, lasting(milliseconds(50), seconds(12)));
}

void FaultPlan::jump()
{
    lab_.coverage.seen(Kind::FaultClockJump);
    SimNode& each = victim();
    // Some too small to be noticed, some within a round trip, some that nobody could overlook.
    constexpr std::array<std::int64_t, 4> sizes{900, 20000, 500000, 4000000};
    const std::int64_t most = sizes[random_.below(sizes.size())];
    const Duration forward(random_.between(-most, most + 1));
    lab_.trace.line(nameOfSlot(each.slot()), "'s wall clock is set by ", forward.count(), " us");
    each.setWall(forward);
    // Often one clock after another is set, or one twice.
    if (random_.chance(1, 3))
        lab_.events.after(lasting(milliseconds(100), seconds(2)), [this] {
            if (!healed_)
                jump();
        });
}

/// Makes one node's wall clock run fast or slow for a while, as chrony does to correct an offset.
void FaultPlan::slew()
{
    lab_.coverage.seen(Kind::FaultClockSlew);
    SimNode& each = victim();
    const std::int64_t ppm = random_.chance(1, 2) ? 83333 : random_.between(-83333, 83334);
    lab_.trace.line(nameOfSlot(each.slot()), "'s wall clock is slewed by ", ppm, " ppm");
    each.slewWall(ppm);
    healAfter(lasting(seconds(1), seconds(15)), [&each] { each.slewWall(0); });
}

/// Sets the clock of one machine far ahead, or of all, as if they shared a host. A node that starts without
/// data meanwhile cannot detect the wrong clock.
void FaultPlan::jumpYears()
{
    const bool allKnow =
        std::ranges::all_of(victims_.nodes, [](const auto& each) { return each->knowsTime(); });
    if (setYearsBack_ || !allKnow)
        return;
    lab_.coverage.seen(Kind::FaultClockYears);
    const Duration forward = std::chrono::hours(random_.chance(1, 2) ? 2 : 24 * 400);
    std::vector<SimNode*> wrong;
    if (random_.chance(1, 2))
        wrong.push_back(&victim());
    else
        std::ranges::transform(victims_.nodes, std::back_inserter(wrong), &std::unique_ptr<SimNode>::get);
    lab_.trace.line("the wall clocks of ", wrong.size(), " nodes are set ", forward / std::chrono::hours(1),
                    " hours ahead");
    for (SimNode* each : wrong)
        each->setWall(forward);
    setYearsBack_ = [wrong, forward] {
        for (SimNode* each : wrong)
            each->setWall(-forward);
    };
    healAfter(lasting(seconds(1), seconds(12)), [this] { endYearsAhead(); });
}

/// After healEverything() the clocks stay ahead, until a node has to begin without data.
void FaultPlan::endYearsAhead()
{
    if (setYearsBack_)
        std::exchange(setYearsBack_, nullptr)();
}

void FaultPlan::leap()
{
    if (!wildClocks_)
        return sleep();
    lab_.cluster.clocksKeepRate = false;
    lab_.coverage.seen(Kind::FaultClockLeap);
    SimNode& each = victim();
    const Duration forward = lasting(milliseconds(50), seconds(20));
    lab_.trace.line(nameOfSlot(each.slot()), "'s clock leaps ", forward.count() / 1000, " ms");
    each.leapClock(forward);
}

} // namespace dsmsg::sim
