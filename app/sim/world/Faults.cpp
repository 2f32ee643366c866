// SPDX-License-Identifier: GPL-3.0-or-later
//
// The faults of processes and disks, one function each.
#include <algorithm>
#include <array>

#include "app/sim/world/Administrator.h"
#include "app/sim/world/FaultPlan.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

void FaultPlan::crash()
{
    SimNode& each = victim();
    if (!each.up())
        return;
    lab_.coverage.seen(Kind::FaultCrash);
    takeDown(each, false);
    healAfter(downTime(), [this, &each] { restart(each); });
}

void FaultPlan::powerCut()
{
    SimNode& each = victim();
    if (!each.up())
        return;
    lab_.coverage.seen(Kind::FaultPowerCut);
    takeDown(each, true);
    healAfter(downTime(), [this, &each] { restart(each); });
}

/// Waits for a write to be under way, then strikes while the disk works on it.
void FaultPlan::crashMidWrite()
{
    SimNode& each = victim();
    lab_.events.after(Duration(random_.between(50, 500)), [this, &each] {
        if (healed_ || !each.up())
            return;
        if (each.disk().idle()) {
            if (random_.chance(999, 1000))
                crashMidWrite();
            return;
        }
        lab_.coverage.seen(Kind::FaultMidWrite);
        takeDown(each, random_.chance(1, 2));
        healAfter(downTime(), [this, &each] { restart(each); });
    });
}

void FaultPlan::powerCutAll()
{
    lab_.coverage.seen(Kind::FaultPowerCutAll);
    for (const auto& each : victims_.nodes) {
        takeDown(*each, true);
        healAfter(lasting(milliseconds(50), seconds(2)), [this, node = each.get()] { restart(*node); });
    }
}

/// The others can go on, and hold everything: they agree on who the members are, nothing is under way, and
/// enough of the voters remain.
bool FaultPlan::wipeIsSurvivable(const SimNode& wiped) const
{
    const raft::Configuration& members = lab_.judge.committed().configuration();
    if (!members.formed() || members.joint())
        return false;
    const bool belongs = members.find(wiped.server()) != nullptr;
    return std::ranges::all_of(victims_.nodes,
                               [&](const auto& each) {
                                   const raft::Configuration& seen = each->view().configuration;
                                   if (each->up() && each->process()->hasOpenOrder())
                                       return false;
                                   if (members.find(each->server()) != nullptr)
                                       return seen == members && each->view().commit;
                                   return belongs || seen.find(wiped.server()) == nullptr;
                               }) &&
           canRecover(lab_.cluster, members, wiped.server());
}

/// Before all have formed: nothing is lost by one disk, but the rest may not be able to go on.
bool FaultPlan::wipeIsEarly() const
{
    return std::ranges::all_of(victims_.nodes, [this](const auto& each) {
        const raft::Configuration& seen = each->view().configuration;
        const bool asAtFirst = !seen.joint() && seen.members.size() == lab_.cluster.initialSlots &&
                               std::ranges::all_of(seen.members, [](const raft::Member& member) {
                                   return member.role == raft::MemberRole::Voter;
                               });
        return !each->everWiped() && (asAtFirst || each->identity().joinsOnly);
    });
}

/// One of the first members must keep its data: if all were blank, nothing would keep them from forming anew.
bool FaultPlan::blankNodesStayFew(const SimNode& wiped) const
{
    if (wiped.identity().joinsOnly)
        return true;
    const auto blank = std::ranges::count_if(victims_.nodes, [&](const auto& each) {
        return !each->identity().joinsOnly && (each.get() == &wiped || each->view().disk->durable.blank());
    });
    return static_cast<std::size_t>(blank) < lab_.cluster.initialSlots;
}

void FaultPlan::wipe()
{
    SimNode& each = victim();
    if (!blankNodesStayFew(each) || lab_.cluster.initialSlots == 1 || setYearsBack_)
        return;
    if (!wipeIsSurvivable(each)) {
        if (!wipeIsEarly() || random_.chance(1, 2))
            return;
        lab_.coverage.seen(Kind::FaultWipeEarly);
        lab_.progressDue = false;
    }
    lab_.coverage.seen(Kind::FaultWipe);
    takeDown(each, true);
    each.wipe();
    damaged_.erase(each.slot());
    healAfter(lasting(milliseconds(50), seconds(3)), [this, &each] { restart(each); });
}

void FaultPlan::installing(int slot, InstallStage stage)
{
    const std::uint64_t outOf = stage == InstallStage::Staging ? 20 : 4;
    if (healed_ || !strikesInstalls_ || !random_.chance(1, outOf))
        return;
    constexpr std::array kinds{Kind::FaultInstallStaging, Kind::FaultInstallStaging, Kind::FaultInstallStaged,
                               Kind::FaultInstallReset, Kind::FaultInstallSwapped};
    SimNode* struck = &node(slot);
    Kind kind = kinds[static_cast<std::size_t>(stage)];
    if (stage < InstallStage::Staged && random_.chance(1, 2)) {
        const auto leading =
            std::ranges::find_if(victims_.nodes, [](const auto& each) { return each->leads(); });
        if (leading == victims_.nodes.end())
            return;
        struck = leading->get();
        kind = Kind::FaultInstallLeader;
    }
    // Not from within its own step.
    lab_.events.after(Duration(1), [this, struck, kind] {
        if (healed_ || !struck->up())
            return;
        lab_.coverage.seen(kind);
        takeDown(*struck, random_.chance(1, 2));
        healAfter(downTime(), [this, struck] { restart(*struck); });
    });
}

void FaultPlan::pause()
{
    SimNode& each = victim();
    if (!each.up() || each.frozen())
        return;
    lab_.coverage.seen(Kind::FaultPause);
    hold(each, lasting(milliseconds(100), seconds(4)));
}

void FaultPlan::hold(SimNode& each, Duration duration)
{
    lab_.trace.line(nameOfSlot(each.slot()), " freezes for ", duration.count() / 1000, " ms");
    each.freeze();
    healAfter(duration, [this, &each] {
        lab_.trace.line(nameOfSlot(each.slot()), " thaws");
        each.thaw();
    });
}

void FaultPlan::slowDisk()
{
    lab_.coverage.seen(Kind::FaultDiskSlow);
    SimNode& each = victim();
    SimDisk::Speed speed = victims_.usualDisk;
    speed.syncMin = lasting(milliseconds(1), milliseconds(50));
    speed.syncMax = speed.syncMin + lasting(milliseconds(1), milliseconds(300));
    speed.reportMax = lasting(milliseconds(1), milliseconds(50));
    each.disk().setSpeed(speed);
    healAfter(lasting(milliseconds(500), seconds(6)),
              [this, &each] { each.disk().setSpeed(victims_.usualDisk); });
}

void FaultPlan::stallDisk()
{
    lab_.coverage.seen(Kind::FaultDiskStall);
    SimNode& each = victim();
    const Duration duration = lasting(milliseconds(200), seconds(5));
    lab_.trace.line(nameOfSlot(each.slot()), "'s disk stalls for ", duration.count() / 1000, " ms");
    each.disk().stall(lab_.events.now() + duration);
}

void FaultPlan::fillDisk()
{
    lab_.coverage.seen(Kind::FaultDiskFull);
    SimNode& each = victim();
    const bool scarce = random_.chance(1, 2);
    lab_.trace.line(nameOfSlot(each.slot()), scarce ? "'s disk is nearly full" : "'s disk is full");
    each.setDiskSpace({false, scarce});
    healAfter(lasting(milliseconds(200), seconds(5)), [this, &each] {
        lab_.trace.line(nameOfSlot(each.slot()), "'s disk has space again");
        each.setDiskSpace({});
    });
}

void FaultPlan::delayReads()
{
    lab_.coverage.seen(Kind::FaultReadsLate);
    SimNode& each = victim();
    each.setReadDelay(lasting(milliseconds(10), seconds(3)));
    healAfter(lasting(milliseconds(500), seconds(6)), [&each] { each.setReadDelay(Duration{}); });
}

void FaultPlan::slowApply()
{
    lab_.coverage.seen(Kind::FaultSlowApply);
    SimNode& each = victim();
    each.setApplyDelay(lasting(milliseconds(10), milliseconds(600)));
    healAfter(lasting(milliseconds(200), seconds(5)), [&each] { each.setApplyDelay(milliseconds(2)); });
}

} // namespace dsmsg::sim
