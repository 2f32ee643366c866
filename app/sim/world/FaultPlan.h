// SPDX-License-Identifier: GPL-3.0-or-later
//
// Draws faults from the seed and takes them back after a while. Each seed uses its own selection of kinds and
// its own pace ("swarm testing": a run that mixes everything always hides what shows only without the rest).
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <vector>

#include "app/sim/world/Lab.h"
#include "app/sim/world/PeerLinks.h"
#include "app/sim/world/SimNetwork.h"
#include "app/sim/world/SimNode.h"
#include "core/replica/ReseedPolicy.h"

namespace dsmsg::sim {

/// The cluster as faults see it.
struct Victims
{
    std::vector<std::unique_ptr<SimNode>>& nodes;
    SimNetwork& network;
    PeerLinks& links;
    LinkQuality usualLink;
    SimDisk::Speed usualDisk;
};

class FaultPlan
{
public:
    FaultPlan(Lab& lab, Victims victims);

    /// Starts the nodes one after another, as operators do, and the faults.
    void begin();
    /// Kills all nodes. They stay down until healEverything().
    void stopEverything();
    /// Ends every fault: all nodes run, all links are whole, all disks are fast. Nothing new happens
    /// afterwards.
    void healEverything();
    /// Kills a node or cuts its power, and starts it at once. Also after healEverything().
    void restartOne();
    /// A node is at an interesting point of taking in a snapshot.
    void installing(int slot, InstallStage stage);
    /// The node has found out that its disk lost what it had promised: it sets everything aside and begins
    /// anew.
    void beginAnew(int slot);

private:
    using Fault = void (FaultPlan::*)();
    struct Weighted
    {
        Kind kind;
        Fault fault;
        std::uint64_t weight;
    };

    void chooseKinds();
    void next();
    Duration lasting(Duration low, Duration high);
    SimNode& victim();
    SimNode& node(int slot) { return *victims_.nodes[static_cast<std::size_t>(slot)]; }
    int count() const { return static_cast<int>(victims_.nodes.size()); }
    /// Runs `heal` after `duration`, unless everything was healed before.
    void healAfter(Duration duration, std::function<void()> heal);

    void takeDown(SimNode& node, bool powerCut);
    void hold(SimNode& node, Duration duration);
    void restart(SimNode& node);
    void upgrade(SimNode& node);
    Duration downTime();
    void cutLinks(const std::vector<std::pair<int, int>>& links, Duration duration);
    void spoilLinks(const std::function<void(LinkQuality&)>& spoil, Duration duration);
    bool wipeIsSurvivable(const SimNode& wiped) const;
    bool wipeIsEarly() const;
    bool blankNodesStayFew(const SimNode& wiped) const;
    void askOthers(SimNode& each, bool markIsLost);
    std::vector<replica::PeerReport> reportsTo(const SimNode& asking) const;
    void repairDamaged();
    bool forgettingIsSurvivable(const SimNode& forgetful, const DiskCopy& copy) const;

    void crash();
    void powerCut();
    void powerCutAll();
    void crashMidWrite();
    void wipe();
    void setBack();
    void pause();
    void isolate();
    void split();
    void oneWay();
    void bridge();
    void flap();
    void delayStorm();
    void loss();
    void duplication();
    void reorder();
    void slowDisk();
    void stallDisk();
    void fillDisk();
    void failReads();
    void damage();
    void delayReads();
    void slowApply();
    void drift();
    void leap();
    void sleep();
    void jump();
    void jumpYears();
    void endYearsAhead();
    void slew();

    Lab& lab_;
    Victims victims_;
    Random random_;
    std::vector<Weighted> chosen_;
    std::uint64_t totalWeight_ = 0;
    std::set<int> damaged_; ///< slots of nodes that are down and wait for the others
    Duration pace_{};
    bool strikesInstalls_ = false;
    bool wildClocks_ = false; ///< they may drift and leap beyond what bounds of time assume
    std::function<void()> setYearsBack_; ///< null: no clock is years ahead
    bool healed_ = false;
};

} // namespace dsmsg::sim
