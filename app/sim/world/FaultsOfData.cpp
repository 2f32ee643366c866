// SPDX-License-Identifier: GPL-3.0-or-later
//
// Disks that cannot be read for a while, and damaged data, on any number of nodes at once. A read error must
// never make a node discard its data. A damaged node asks the others and decides by the product's own rule
// (replica/ReseedPolicy.h).
#include <algorithm>

#include "app/sim/world/FaultPlan.h"
#include "core/replica/ReseedPolicy.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// Fails reads on one, two or all nodes. A node that hits the error stays down until its disk is back.
void FaultPlan::failReads()
{
    const std::array struck{1, 2, count()};
    const std::size_t which = random_.below(struck.size());
    constexpr std::array kinds{Kind::FaultReadFails, Kind::FaultReadsFailOnTwo, Kind::FaultReadsFailOnAll};
    lab_.coverage.seen(kinds[which]);
    const int first = victim().slot();
    const Duration duration = lasting(milliseconds(200), seconds(3));
    for (int i = 0; i < std::min(struck[which], count()); ++i) {
        SimNode& each = node((first + i) % count());
        each.setReadsFail(true);
        if (random_.chance(1, 2))
            lab_.events.after(lasting(Duration(1), duration), [this, &each] {
                if (!healed_)
                    takeDown(each, false);
            });
        healAfter(duration + milliseconds(1), [this, &each] {
            each.setReadsFail(false);
            restart(each);
        });
    }
}

void FaultPlan::damage()
{
    SimNode& each = victim();
    if (!each.up())
        return;
    lab_.coverage.seen(Kind::FaultDamage);
    lab_.trace.line(nameOfSlot(each.slot()), " finds its data damaged");
    takeDown(each, random_.chance(1, 2));
    damaged_.insert(each.slot());
    askOthers(each, random_.chance(1, 8));
}

void FaultPlan::askOthers(SimNode& each, bool markIsLost)
{
    lab_.events.after(lasting(milliseconds(50), seconds(1)), [this, &each, markIsLost] {
        if (!damaged_.contains(each.slot()))
            return;
        if (setYearsBack_ && !healed_) // a blank node could not detect the wrong clock
            return askOthers(each, markIsLost);
        const DiskImage& disk = each.view().disk->durable;
        replica::Promised own{each.identity().url, each.server(), {}};
        if (!markIsLost)
            own.log = {disk.hardState.term, disk.lastIndex(), disk.termAt(disk.lastIndex())};
        const std::string why = replica::waitsFor(own, reportsTo(each));
        if (!why.empty()) {
            lab_.coverage.seen(Kind::DamageWaits);
            lab_.trace.line(nameOfSlot(each.slot()), " keeps its damaged data: ", why);
            return askOthers(each, markIsLost);
        }
        lab_.coverage.seen(Kind::DamageSetAside);
        endYearsAhead();
        damaged_.erase(each.slot());
        each.setAside();
        restart(each);
    });
}

std::vector<replica::PeerReport> FaultPlan::reportsTo(const SimNode& asking) const
{
    std::vector<replica::PeerReport> reports;
    for (const auto& each : victims_.nodes) {
        const bool answers = each.get() != &asking && each->up() && !each->frozen() &&
                             !victims_.network.isCut(each->slot(), asking.slot()) &&
                             !victims_.network.isCut(asking.slot(), each->slot());
        if (!answers)
            continue;
        const raft::Status status = each->process()->status();
        const raft::Member* leader = status.configuration.find(status.leader);
        reports.push_back({each->identity().url, each->server(), status.term,
                           status.role == raft::Role::Leader && status.serving,
                           leader != nullptr ? leader->url : std::string(), status.applied, status.commit,
                           false, status.configuration});
    }
    return reports;
}

/// Damaged nodes that still wait when all faults are healed get their data back. The exception is a single
/// node that the others can do without: it must recover by itself.
void FaultPlan::repairDamaged()
{
    const bool comesBack = damaged_.size() == 1 && wipeIsSurvivable(node(*damaged_.begin()));
    if (!comesBack)
        damaged_.clear();
}

} // namespace dsmsg::sim
