// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's machine: its place in the network, its clock and disk, and the program that runs on it, or not.
// What a crash takes and what it leaves is decided here.
#pragma once

#include <memory>
#include <vector>

#include "app/sim/world/SimProcess.h"

namespace dsmsg::sim {

/// What a machine's disk held at one moment.
struct DiskCopy
{
    ServerId server;
    DiskImage disk;
    testing::MemoryStore state;
    std::shared_ptr<const testing::Disk> files; ///< of the product's stores; null where there are none
};

class SimNode
{
public:
    struct Options
    {
        int slot = 0;
        std::string url;
        std::vector<std::string> initialUrls; ///< empty: the node waits to be taken in
        replica::Settings settings;
        queues::QueueLimits queueLimits{};
        bool tendsQueues = false;             ///< the node updates the queue index when idle
        std::uint8_t level = raft::nodeLevel; ///< the release level at the first start
        std::uint64_t diskBytes = 0;          ///< see Machine
        std::size_t snapshotChunkBytes = 1000;
        Duration wallError{};       ///< of its wall clock, at first
        std::int64_t clockRate = 0; ///< ppm that its clocks run too fast
        bool realStorage = false;   ///< the product's stores run beside the model
    };

    SimNode(Lab& lab, NodeHost& host, const Options& options);

    void start();
    /// The process dies; the machine and its clock go on, what the operating system was given stays.
    void kill();
    /// The machine loses power: the state store falls back to its last checkpoint, the boot-time clock starts
    /// anew.
    void cutPower();
    /// The data directory is gone; the next start is a new incarnation. The node must be down.
    void wipe();
    /// As wipe(), but the new data directory never takes part in forming a cluster (storage::setAside).
    void setAside();
    DiskCopy copyDisk() const;
    /// Restores the disk from `copy`. The node must be down.
    void setBack(const DiskCopy& copy);
    /// The node runs the newest version from its next start on.
    void upgrade() { machine_.identity.level = raft::nodeLevel; }
    void freeze();
    void thaw();

    bool up() const { return process_ != nullptr; }
    bool frozen() const { return frozen_; }
    bool leads() const { return up() && machine_.view.role == raft::Role::Leader; }
    bool everWiped() const { return !lostDisks_.empty(); }
    int slot() const { return machine_.view.slot; }
    const raft::Identity& identity() const { return machine_.identity; }
    const replica::Settings& settings() const { return machine_.settings; }
    ServerId server() const { return machine_.identity.server; }
    const NodeView& view() const { return machine_.view; }
    const messaging::AppliedState& applied() const { return machine_.view.state.applied; }
    SimProcess* process() const { return process_.get(); }
    SimDisk& disk() { return *machine_.disk; }

    void setDiskSpace(raft::DiskSpace space);
    void setReadsFail(bool fail) { machine_.readsFail = fail; }
    bool readsFail() const { return machine_.readsFail; }
    void setReadDelay(Duration max) { machine_.readDelayMax = max; }
    void setApplyDelay(Duration max) { machine_.applyDelayMax = max; }
    void setClockRate(std::int64_t ppm);
    void leapClock(Duration forward);
    void setWall(Duration forward); ///< negative: back
    void slewWall(std::int64_t ppm) { machine_.clock->slewWall(lab_.events.now(), ppm); }
    /// Whether the node has stored a time note, with which it can detect a wrong clock.
    bool knowsTime() const { return machine_.timeNote.has_value(); }
    /// What the state store holds now survives a power cut.
    void checkpoint() { machine_.state->checkpoint(); }

private:
    void newIncarnation();
    void down(bool powerCut);
    void restartStorage(bool powerCut);
    void expect(const char* what, const Result<void>& done);

    Lab& lab_;
    NodeHost& host_;
    const bool realStorage_;
    std::unique_ptr<testing::NodeStorage> storage_; ///< null: the model alone
    Machine machine_;
    std::shared_ptr<SimProcess> process_;
    bool frozen_ = false;
    std::vector<std::unique_ptr<SimDisk>> lostDisks_; ///< kept for the checkers
};

} // namespace dsmsg::sim
