// SPDX-License-Identifier: GPL-3.0-or-later
//
// A consistent picture of one node at one moment, as a value.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/Histogram.h"
#include "core/messaging/Store.h"
#include "core/node/ClusterHealth.h"
#include "core/node/DiskOutlook.h"
#include "core/node/Faults.h"
#include "core/node/MembershipStatus.h"
#include "core/raft/Raft.h"
#include "core/replica/CatchUpStatus.h"
#include "core/replica/Requests.h"
#include "core/replica/Settings.h"
#include "core/replica/Submission.h"
#include "core/replica/TimeStatus.h"

namespace dsmsg::node {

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
    std::optional<UnixTime> lastBackup{}; ///< none since the start of the node
};

/// Since the start of the node.
struct Counters
{
    replica::SubmissionCounts submissions;
    std::uint64_t turnedAway = 0; ///< submissions that were redirected or refused before they were taken
    std::uint64_t proposed = 0;   ///< entries with messages, as leader
    std::uint64_t entriesApplied = 0;
    std::uint64_t messagesApplied = 0;
    std::uint64_t messagesDelivered = 0;
    std::uint64_t elections = 0; ///< that this node started
    std::uint64_t electionsWon = 0;
    std::uint64_t leaderChanges = 0; ///< another leader than before was recognised, this node included
    std::uint64_t steppedDown = 0;
    std::uint64_t votesGranted = 0;
    std::uint64_t diskStalls = 0;
    std::uint64_t snapshotsSending = 0;
    std::uint64_t snapshotsInstalled = 0;
};

/// What went between this node and one peer since the start.
struct PeerTraffic
{
    std::uint64_t append = 0; ///< sent, like those down to `other`
    std::uint64_t heartbeat = 0;
    std::uint64_t vote = 0;
    std::uint64_t prevote = 0;
    std::uint64_t snapshot = 0; ///< pieces
    std::uint64_t other = 0;
    std::uint64_t unsent = 0;   ///< of any kind: there was no link
    std::uint64_t ok = 0;       ///< answers heard: entries taken, votes granted
    std::uint64_t rejected = 0; ///< answers heard: refused
    std::uint64_t bytes = 0;    ///< of entries and of pieces of snapshots, sent
};

struct PeerSample
{
    std::string id; ///< the URL while the id is not known
    std::string url;
    bool alive = false;
    std::optional<UnixTime> lastOk;           ///< the last sign of life
    std::string problem;                      ///< why the link is down or refused; empty when up
    std::optional<raft::PeerStatus> progress; ///< on the leader
    std::optional<std::uint64_t> lag;         ///< same: entries that it lacks
    std::optional<Duration> roundTrip;
    std::optional<Duration> offset; ///< its clock minus the own one
    std::optional<Duration> offsetBound;
    PeerTraffic traffic;
};

/// Over the last one to two seconds.
struct Rates
{
    double acknowledged = 0;               ///< messages a second, as leader
    double applied = 0;                    ///< messages a second
    std::optional<Duration> p50, p95, p99; ///< from submission to acknowledgement; none: no message
    std::optional<Duration> fsync;         ///< p99 of the group commits
};

struct Queues
{
    std::size_t submissions = 0; ///< wait for their answer
    Duration oldest{};           ///< of those
    std::size_t logWrites = 0;   ///< handed to the disk, not durable
    std::size_t reads = 0;       ///< wait until they are fresh enough
    std::uint64_t apply = 0;     ///< entries committed and durable here, not applied
    std::uint64_t held = 0;      ///< messages that wait for their delivery
};

/// The figures that are cheap to collect. The history takes them each second, and observers more often.
struct Sample
{
    std::string nodeId;
    ServerId incarnation;  ///< of its data directory
    std::uint64_t run = 0; ///< another number after each start
    Instant at;
    UnixTime clusterTime{};
    std::optional<Duration> bound;
    raft::Status raft;
    std::string leaderId; ///< empty: none known
    std::string leaderUrl;
    Seq committedSeq;
    DeliverySeq deliveredSeq;      ///< given out; as many as `committedSeq` once nothing waits
    std::vector<PeerSample> peers; ///< the others, by URL
    Rates rates;
    Queues queues;
    DiskStatus disk;
    Counters counters;
    std::vector<ActiveFault> faults; ///< injected on purpose; `remaining` as of their last change
    std::string explain; ///< why no leader, or why the oldest pending write waits; empty when all is well
};

/// Bounds of the Raft thread's own.
struct Limits
{
    std::size_t readsWaiting = 0;
    std::uint64_t readsRefused = 0; ///< since the start
    std::uint64_t orderingBuffer = 0;
};

/// Counts of the stored objects that have a limit, as of a second ago.
struct Stocks
{
    std::uint64_t queues = 0;
    std::uint64_t schedules = 0;
    std::uint64_t leases = 0;
    std::uint64_t retentionRules = 0;
};

struct Latencies
{
    Histogram send;  ///< from submission to acknowledgement
    Histogram fsync; ///< of a group commit
    Histogram apply; ///< of a transaction of the applied state
};

/// All that a node reports of itself. Its status, metrics, concerns and readiness are views of this.
struct NodeStatus : Sample
{
    std::string host;
    std::uint16_t port = 0;
    std::string version;
    replica::ReplicationMode mode = replica::ReplicationMode::SyncQuorum;
    std::uint32_t quorum = 2; ///< as configured
    std::uint64_t effectiveQuorum = 2;
    ClusterHealth health;
    MembershipStatus::Kind membership = MembershipStatus::Kind::Outside;
    replica::CatchUpStatus catchUp;
    std::optional<UnixTime> lastRecoveryTime; ///< when this node last caught up after a start or a cut

    messaging::KeptMessages kept; ///< what retention and ttl have left
    std::shared_ptr<const messaging::RoomReport> room; ///< null unless this node leads a cluster with a room
    std::vector<messaging::QuotaUse> fullQuotas;       ///< empty unless this node leads
    Bits128 stateHash;                                 ///< running hash at raft.applied
    std::vector<RecentDelivery> recentDeliveries; ///< newest last, up to 5
    replica::GetBridges::Answer bridges = std::make_shared<const messaging::BridgeRegistry::Bridges>();
    messaging::BackupNote backup;
    messaging::SessionCounts sessions;
    Limits limits;
    Stocks stocks;

    replica::TimeStatus time;
    Duration removalLate{};         ///< how far the clocks are ahead of proven time
    Duration averageStoreLatency{}; ///< submit to acknowledgement, over the last 1000
    /// Never null. The histograms take 18 kB, so the copies of a status share them.
    std::shared_ptr<const Latencies> latencies = std::make_shared<const Latencies>();
};

} // namespace dsmsg::node
