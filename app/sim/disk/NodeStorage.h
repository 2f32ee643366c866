// SPDX-License-Identifier: GPL-3.0-or-later
//
// All stores of a node, opened on a Disk in the way a real node opens them. The disk outlives the simulated
// processes.
#pragma once

#include <memory>

#include "app/sim/disk/Disk.h"
#include "app/sim/disk/DiskMount.h"
#include "core/storage/directory/DataDirectory.h"
#include "core/storage/log/LogStore.h"
#include "core/storage/repair/Verify.h"
#include "core/storage/state/StateStore.h"

namespace dsmsg::testing {

class NodeStorage
{
public:
    /// Objects that exist at the same time need different seeds.
    explicit NodeStorage(std::uint64_t seed);
    ~NodeStorage() { kill(); }
    NodeStorage(const NodeStorage&) = delete;
    NodeStorage& operator=(const NodeStorage&) = delete;

    /// Starts a process, which opens all stores. After an error no process runs.
    Result<void> start();
    void stop(); ///< a clean shutdown
    void kill();
    void cutPower();
    /// Replaces the disk's contents with `copy`. No process may be running.
    void setBack(const Disk& copy) { disk_.become(copy); }
    /// What `dsmsg verify` finds, while no process runs.
    Result<storage::Verification> verify();
    bool runs() const { return mount_ != nullptr; }

    Disk& disk() { return disk_; }
    // While a process runs:
    const storage::DataDirectory& directory() const { return *directory_; }
    storage::LogStore& log() { return *log_; }
    /// The log as it was restored at the start.
    const raft::Restored& restored() const { return restored_; }
    storage::StateStore& state() { return *state_; }
    messaging::MessageReader& reader() { return *reader_; }
    /// Stages all of another state for installation, unless it is staged already.
    Result<void> stage(messaging::Store& whole);
    /// The staged state becomes the one in use, unless it is that already.
    Result<void> install(LogIndex index);

private:
    Result<void> open();
    Result<void> openState();

    const QString path_;
    Disk disk_;
    std::unique_ptr<DiskMount> mount_;
    std::unique_ptr<storage::DataDirectory> directory_;
    std::unique_ptr<storage::LogStore> log_;
    raft::Restored restored_;
    std::unique_ptr<storage::StateStore> state_;
    std::unique_ptr<messaging::MessageReader> reader_;
};

} // namespace dsmsg::testing
