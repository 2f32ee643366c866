// SPDX-License-Identifier: GPL-3.0-or-later
//
// A consistent picture of one node at one moment, as a value.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/messaging/Store.h"
#include "core/node/DiskOutlook.h"
#include "core/node/Faults.h"
#include "core/node/MembershipStatus.h"
#include "core/raft/Raft.h"
#include "core/replica/CatchUpStatus.h"
#include "core/replica/Redundancy.h"
#include "core/replica/Settings.h"
#include "core/replica/Submission.h"
#include "core/replica/TimeStatus.h"

namespace dsmsg::node {

struct PeerHealth
{
    std::string url;
    std::string id; ///< empty until it is known
    bool alive = false;
    std::optional<UnixTime> lastOk; ///< last sign of life
    std::string problem;            ///< why the link is down or refused, in words; empty when up
};

struct RecentDelivery
{
    std::string msgId;
    std::string sender;
    UnixTime correctedTs{};
    std::string recipient{};
};

struct DiskStatus
{
    std::uint64_t freeBytes = 0;
    std::uint64_t reserveBytes = 0;
    bool sufficient = true;
    Duration lastSync{}; ///< duration of the newest group commit
    std::string failure; ///< why this node stopped writing; empty while it writes
    DiskOutlook outlook{};
};

struct NodeStatus
{
    std::string nodeId;
    ServerId incarnation; ///< of its data directory
    std::string host;
    std::uint16_t port = 0;
    std::string version;
    std::vector<PeerHealth> peers; ///< the others, by URL
    replica::ReplicationMode mode = replica::ReplicationMode::Async;
    std::uint32_t quorum = 2; ///< as configured
    std::uint32_t effectiveQuorum = 2;
    replica::ReplicationMode effectiveMode = replica::ReplicationMode::Async; ///< the safest among the voters
    std::optional<replica::Redundancy> redundancy;                            ///< see ClusterHealth
    Seq committedSeq;
    DeliverySeq deliveredSeq;     ///< given out; as many as `committedSeq` once nothing waits
    messaging::KeptMessages kept; ///< what retention and ttl have left
    std::shared_ptr<const messaging::BridgeRegistry::Bridges> bridges =
        std::make_shared<const messaging::BridgeRegistry::Bridges>();
    Bits128 stateHash;            ///< running hash at raft.applied
    raft::Status raft;
    MembershipStatus::Kind membership = MembershipStatus::Kind::Outside;
    replica::CatchUpStatus catchUp;
    std::string leaderId;                         ///< empty when none is known
    std::string leaderUrl;                        ///< same
    Duration averageStoreLatency{};               ///< submit to acknowledgement, over the last 1000
    std::optional<UnixTime> lastRecoveryTime;     ///< when this node last caught up after a start or a cut
    std::vector<RecentDelivery> recentDeliveries; ///< newest last, up to 5
    DiskStatus disk;
    std::vector<ActiveFault> faults; ///< injected on purpose; `remaining` as of their last change
    replica::TimeStatus time;
    std::size_t pendingSubmissions = 0;
    Duration oldestPending{};
    std::string explain; ///< why no leader, or why the oldest pending write waits; empty when all is well
};

} // namespace dsmsg::node
