// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's log store on a disk that takes its time. Writes wait their turn, several are committed as one
// group, the report of a finished group comes later still. A crash keeps what was committed; the group under
// way is kept whole or not at all (a torn SQLite transaction is rolled back), the rest is gone.
//
// In some seeds the LogStore of the product writes every group too, on a disk in memory. What it reads back
// is what the core gets, and what it holds after a crash is compared with the image.
#pragma once

#include <deque>
#include <functional>
#include <optional>

#include "app/sim/world/Coverage.h"
#include "app/sim/world/EventQueue.h"
#include "app/sim/world/TwinStore.h"
#include "app/sim/world/View.h"
#include "core/base/Random.h"
#include "core/raft/Raft.h"

namespace dsmsg::sim {

class SimDisk
{
public:
    struct Speed
    {
        Duration syncMin = std::chrono::microseconds(200);
        Duration syncMax = std::chrono::milliseconds(4);
        Duration reportMax = std::chrono::microseconds(500); ///< from durable to reported
    };

    /// Called when the durable image moved, when a write is reported to the core, and when the product's
    /// store does something wrong.
    struct Hooks
    {
        std::function<void()> durable;
        std::function<void(WriteId)> persisted;
        StorageComplaint complain;
    };

    /// `real` may be null.
    SimDisk(EventQueue& events, Random random, Coverage& coverage, Hooks hooks, testing::NodeStorage* real);
    SimDisk(const SimDisk&) = delete;
    SimDisk& operator=(const SimDisk&) = delete;

    const DiskView& view() const { return view_; }
    /// True time at which the oldest unfinished write was handed in.
    std::optional<SimTime> oldestUnfinished() const
    {
        return queue_.empty() ? std::nullopt : std::optional(handedIn_.front());
    }
    bool idle() const { return queue_.empty() && !groupSize_; }

    /// Records a write that the replica has decided on.
    void decide(const raft::Write& write) { view_.written.perform(write); }
    /// Submits such a write to the disk.
    void write(const raft::Write& write);
    /// Entries of the durable log as LogStore::read gives them; empty when some are not there.
    std::vector<raft::EntryPtr> read(LogIndex first, LogIndex last, std::size_t bytesMax) const;
    Duration readDelay();

    void setSpeed(Speed speed) { speed_ = speed; }
    /// On a full disk, the product's store fails to write a group, and succeeds on its retry.
    void setFull(bool full) { full_ = full; }
    /// Nothing is finished before `until`.
    void stall(SimTime until);
    /// Makes the product's store fail partway through the group in flight. Call it before crash().
    void interrupt();
    /// The process or the machine went down, and the product's store is open again. Afterwards written equals
    /// durable.
    void crash();
    /// Replaces the disk's contents with `image`. Call it after crash().
    void setBack(const DiskImage& image) { view_ = {image, image}; }

private:
    void startGroup();
    void finish(std::uint64_t generation);
    void commitGroup();
    Result<void> writeGroup();
    std::vector<raft::Write> group() const;
    bool groupSurvived();

    EventQueue& events_;
    Random random_;
    Coverage& coverage_;
    Hooks hooks_;
    testing::NodeStorage* const real_;
    Speed speed_;
    bool full_ = false;
    SimTime stalledUntil_{};
    DiskView view_;
    std::deque<raft::Write> queue_;
    std::deque<SimTime> handedIn_; ///< when, for each of the queue
    std::size_t groupSize_ = 0;    ///< of the writes at the front that are being committed; 0: disk idle
    std::uint64_t generation_ = 0; ///< moves at a crash and voids what was under way
};

} // namespace dsmsg::sim
