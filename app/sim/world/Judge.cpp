// SPDX-License-Identifier: GPL-3.0-or-later
//
// CommittedLog comes first, because the others compare with it.
#include "app/sim/world/Judge.h"

#include "app/sim/checkers/Applicable.h"
#include "app/sim/checkers/Bounds.h"
#include "app/sim/checkers/Clocks.h"
#include "app/sim/checkers/Configurations.h"
#include "app/sim/checkers/Delivery.h"
#include "app/sim/checkers/Durability.h"
#include "app/sim/checkers/Elections.h"
#include "app/sim/checkers/IdConflicts.h"
#include "app/sim/checkers/Inboxes.h"
#include "app/sim/checkers/JobAttempts.h"
#include "app/sim/checkers/JobCounts.h"
#include "app/sim/checkers/JobGraphs.h"
#include "app/sim/checkers/JobLimits.h"
#include "app/sim/checkers/JobOrder.h"
#include "app/sim/checkers/KnownTokens.h"
#include "app/sim/checkers/Linearizability.h"
#include "app/sim/checkers/Logs.h"
#include "app/sim/checkers/Rights.h"
#include "app/sim/checkers/RoomUse.h"
#include "app/sim/checkers/Snapshots.h"

namespace dsmsg::sim {

Judge::Judge(const ClusterView& cluster)
    : cluster_(cluster)
{
    auto committed = std::make_unique<CommittedLog>();
    committed_ = committed.get();
    checkers_.push_back(std::move(committed));
    checkers_.push_back(std::make_unique<Applicable>());
    checkers_.push_back(std::make_unique<ElectionSafety>());
    checkers_.push_back(std::make_unique<VoteOnce>());
    checkers_.push_back(std::make_unique<CommitRule>());
    checkers_.push_back(std::make_unique<NoStalledLeader>());
    checkers_.push_back(std::make_unique<ConfigurationInForce>());
    checkers_.push_back(std::make_unique<LeaderCompleteness>(*committed_));
    checkers_.push_back(std::make_unique<Monotone>());
    checkers_.push_back(std::make_unique<LogMatching>());
    checkers_.push_back(std::make_unique<WriteDiscipline>(*committed_));
    checkers_.push_back(std::make_unique<HonestAcknowledgement>());
    checkers_.push_back(std::make_unique<DurableCommit>(*committed_));
    checkers_.push_back(std::make_unique<StateMachineSafety>(*committed_));
    checkers_.push_back(std::make_unique<ExactlyOnce>(*committed_));
    auto foresight = std::make_unique<Foresight>(*committed_);
    foresight_ = foresight.get();
    checkers_.push_back(std::move(foresight));
    checkers_.push_back(std::make_unique<DeliveryByTime>(*committed_));
    checkers_.push_back(std::make_unique<SingleCluster>(*committed_));
    checkers_.push_back(std::make_unique<ConfigurationSafety>(*committed_));
    checkers_.push_back(std::make_unique<SnapshotDiscipline>(*committed_));
    checkers_.push_back(std::make_unique<Linearizability>(*committed_));
    checkers_.push_back(std::make_unique<EstimatesHold>());
    checkers_.push_back(std::make_unique<WallClockFollowed>());
    checkers_.push_back(std::make_unique<ClusterTimeAgrees>());
    checkers_.push_back(std::make_unique<ClusterTimeSlews>());
    checkers_.push_back(std::make_unique<StampsNeverGoBack>(*committed_));
    auto removals = std::make_unique<Removals>(*committed_);
    removals_ = removals.get();
    checkers_.push_back(std::move(removals));
    checkers_.push_back(std::make_unique<InboxCursors>(*committed_, *removals_));
    checkers_.push_back(std::make_unique<RoomUse>(removals_->room()));
    auto jobs = std::make_unique<Jobs>(*committed_);
    jobs_ = jobs.get();
    checkers_.push_back(std::move(jobs));
    checkers_.push_back(std::make_unique<JobAttempts>(*committed_));
    checkers_.push_back(std::make_unique<JobLimits>(*committed_));
    checkers_.push_back(std::make_unique<JobGraphs>(*committed_));
    auto flows = std::make_unique<JobFlows>(*committed_);
    flows_ = flows.get();
    checkers_.push_back(std::move(flows));
    auto groups = std::make_unique<JobGroups>(*committed_);
    groups_ = groups.get();
    checkers_.push_back(std::move(groups));
    checkers_.push_back(std::make_unique<JobOrder>(*committed_));
    checkers_.push_back(std::make_unique<JobCounts>(*committed_));
    auto ticks = std::make_unique<Ticks>(*committed_);
    ticks_ = ticks.get();
    checkers_.push_back(std::move(ticks));
    auto tokenHistory = std::make_unique<TokenHistory>(*committed_);
    tokenHistory_ = tokenHistory.get();
    checkers_.push_back(std::move(tokenHistory));
    checkers_.push_back(std::make_unique<Rights>(*committed_, *tokenHistory_));
    checkers_.push_back(std::make_unique<IdConflicts>(*committed_, *removals_));
    checkers_.push_back(std::make_unique<KnownTokens>(*tokenHistory_));
    checkers_.push_back(std::make_unique<BoundedMemory>());
}

void Judge::condemn(Violation violation)
{
    if (!violation_)
        violation_ = std::move(violation);
}

} // namespace dsmsg::sim
