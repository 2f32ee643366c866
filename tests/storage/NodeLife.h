// SPDX-License-Identifier: GPL-3.0-or-later
//
// The storage of a node that works, dies and starts again, and a record of what must be there. It writes as
// the core does: a log of growing terms that is truncated only above what is committed, and compacted only up
// to a state that a power cut leaves.
#pragma once

#include <optional>
#include <string>

#include "app/sim/disk/NodeStorage.h"
#include "app/sim/memory/MemoryStore.h"
#include "app/sim/world/View.h"
#include "core/state/StateMachine.h"

namespace dsmsg::storage::testing {

class NodeLife
{
public:
    explicit NodeLife(std::uint64_t seed);

    /// Runs `steps` steps, or until one fails. A full disk does not end the run, because a node waits for
    /// space.
    Result<void> work(int steps);
    void kill();
    void cutPower();
    void stop();
    Result<void> start() { return storage_.start(); }

    /// Call after a start. Describes how the data differs from the record; empty: it matches. An error: the
    /// data cannot be read.
    Result<std::string> trouble();
    /// What `dsmsg verify` finds wrong; the node must not run.
    std::string verified();
    /// For tests that damage the disk: the state may lose everything, and be replayed from the log.
    void forgiveState() { leastApplied_ = {}; }

    dsmsg::testing::Disk& disk() { return storage_.disk(); }
    std::uint64_t entries() const { return history_.size() - 1; } ///< applied, in its whole life

private:
    Result<void> step();
    Result<void> append();
    Result<void> compact();
    Result<void> perform(const std::vector<raft::Write>& writes);
    Result<void> apply();
    raft::EntryPtr nextEntry(LogIndex index, Term term);
    std::string command();
    void learn(const raft::EntryPtr& entry);
    Result<std::string> logTrouble();
    Result<std::string> stateTrouble();

    Random random_;
    dsmsg::testing::NodeStorage storage_;
    std::optional<messaging::StateMachine> machine_; ///< of the state in use

    sim::DiskImage written_;                 ///< what the log must hold
    std::optional<sim::DiskImage> inFlight_; ///< what it may hold instead, after a write that failed

    dsmsg::testing::MemoryStore memory_; ///< what the state is once everything is applied
    messaging::StateMachine remembered_{memory_};
    std::vector<messaging::AppliedState> history_{1}; ///< by the index of the last entry applied
    LogIndex leastApplied_;
    LogIndex durable_; ///< the most that the state store has reported
};

} // namespace dsmsg::storage::testing
