// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node restarts with an older copy of its disk: a snapshot of its machine was restored, or the disk lied
// about syncs. No protocol survives that in general, because the node forgets promises that others rely on.
// So it happens only to a minority at once, and only if the others hold every forgotten entry. The core must
// keep that true.
#include <algorithm>

#include "app/sim/world/FaultPlan.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

bool FaultPlan::forgettingIsSurvivable(const SimNode& forgetful, const DiskCopy& copy) const
{
    const DiskImage& disk = forgetful.view().disk->durable;
    const DiskImage& old = copy.disk;
    const bool grewSince =
        old.lastIndex() < disk.lastIndex() &&
        (old.lastIndex() < disk.base.index || disk.termAt(old.lastIndex()) == old.termAt(old.lastIndex()));
    // A forgotten vote could be given again, and former voters could elect a leader of their own.
    if (copy.server != forgetful.server() || old.blank() || !grewSince || old.hardState != disk.hardState ||
        old.configuration().first != disk.configuration().first || !wipeIsSurvivable(forgetful))
        return false;
    const raft::Configuration& members = lab_.judge.committed().configuration();
    const LogIndex last = disk.lastIndex();
    const auto holders = std::ranges::count_if(victims_.nodes, [&](const auto& each) {
        const DiskImage& held = each->view().disk->durable;
        return each->server() != forgetful.server() && members.isVoter(each->server()) &&
               (last < held.base.index || held.termAt(last) == disk.termAt(last));
    });
    return static_cast<std::size_t>(holders) >= raft::majorityOf(members.voterSlots());
}

void FaultPlan::setBack()
{
    SimNode& each = node(static_cast<int>(random_.below(victims_.nodes.size())));
    if (!each.up())
        return;
    healAfter(lasting(milliseconds(50), seconds(2)), [this, &each, copy = each.copyDisk()] {
        if (!each.up() || !forgettingIsSurvivable(each, copy))
            return;
        lab_.coverage.seen(Kind::FaultSetBack);
        takeDown(each, true);
        each.setBack(copy);
        healAfter(downTime(), [this, &each] { restart(each); });
    });
}

void FaultPlan::beginAnew(int slot)
{
    // Not from within its own step.
    lab_.events.after(lasting(Duration(1), milliseconds(50)), [this, slot, server = node(slot).server()] {
        SimNode& each = node(slot);
        if (!each.up() || each.server() != server)
            return;
        if (setYearsBack_ && !healed_) // a blank node could not detect the wrong clock
            return beginAnew(slot);
        lab_.coverage.seen(Kind::BegunAnew);
        endYearsAhead();
        takeDown(each, false);
        each.setAside();
        lab_.events.after(lasting(milliseconds(1), seconds(1)), [this, &each] { restart(each); });
    });
}

} // namespace dsmsg::sim
