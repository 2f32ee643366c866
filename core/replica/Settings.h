// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/Clock.h"
#include "core/base/Constant.h"
#include "core/messaging/Token.h"
#include "core/raft/Settings.h"
#include "core/replica/ApplyPacer.h"
#include "core/replica/LogGauge.h"
#include "core/replica/Timekeeper.h"

namespace dsmsg::replica {

enum class ReplicationMode : std::uint8_t
{
    Async,
    SyncQuorum
};

constexpr const char* toString(ReplicationMode mode)
{
    return mode == ReplicationMode::Async ? "async" : "sync_quorum";
}

/// See raft::Identity::syncs.
constexpr ReplicationMode modeOf(bool syncs)
{
    return syncs ? ReplicationMode::SyncQuorum : ReplicationMode::Async;
}

/// The room of a new cluster (FirstRoom.h). All zero: it gets none.
struct RoomOption
{
    std::uint64_t bytes = 0;
    std::uint64_t nodesOnDisk = 0; ///< not 0: the size follows from the free space, which so many nodes share
};

/// The configuration of a replica, which is fixed at start.
struct Settings
{
    ReplicationMode mode = ReplicationMode::SyncQuorum;
    std::uint32_t quorum = 2;
    raft::Settings raft;
    TimeOptions time;
    ApplyPacer::Times applying;
    RoomOption firstRoom{};
    /// The leader gives these to a cluster without tokens. The first one administers.
    Constant<std::vector<messaging::Token>> firstTokens{};
    Milliseconds writeTimeout{5000};
    std::uint64_t diskReserveBytes = 64u << 20;
    LogGauge::Keep logKept;                            ///< how much of the log a compaction keeps
    Duration orderingWindow = std::chrono::seconds(5); ///< how long a message waits for those sent before it
    std::uint64_t orderingBufferMax = 1'000'000; ///< waiting messages; the leader delivers early beyond it
    Milliseconds retentionInterval{1000};        ///< between two looks for messages that are to go
    /// How long the messages of MQTT clients stay, and their sessions without a connection.
    Duration mqttKeep = std::chrono::hours(7 * 24);
    Duration sessionTimeout = std::chrono::seconds(6); ///< see ExchangedSessions
    std::size_t ordersPerEntryMax = 1000;              ///< cursors that one entry moves
    std::size_t inboxAcksWaitingMax = 16384;           ///< acknowledgements of inboxes without an answer
    /// A batch of the queues that hands out this many messages does not delay the next batch.
    std::size_t queueBatchLarge = 100;
    std::size_t queueRequestsWaitingMax = 16384; ///< requests to queues without an answer
    std::size_t ordersInFlightMax = 64; ///< entries of orders that somebody waits for, as forced deliveries
    std::size_t readsWaitingMax = 4096;
    std::size_t batchBytesMax = 256 * 1024;
    std::size_t batchMessagesMax = 2048;
    /// The most entries that are proposed but not committed or answered. Further messages share one entry.
    std::size_t entriesInFlightMax = 3;
    /// Replaces `entriesInFlightMax` once the waiting messages fill an entry, and gain nothing by waiting.
    std::size_t bytesInFlightMax = 4U << 20;
};

} // namespace dsmsg::replica
