// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's state store with what it needs to take a snapshot in: a staged state beside the one in use. A
// crash leaves both; a power cut leaves of each what was synced, which for a complete staged snapshot is the
// whole (storage::SnapshotStaging).
//
// In some seeds the StateStore of the product holds the state too (TwinStore). A snapshot that is complete is
// staged there as a whole, installed by the product, and completed by it after a crash.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include "app/sim/world/TwinStore.h"
#include "app/sim/world/View.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/storage/reading/TailReader.h"

namespace dsmsg::sim {

class SimState
{
public:
    struct Stored
    {
        std::uint64_t position = 0;
        LogIndex finishedAt; ///< not 0: complete and durable
        Seq through{};
        std::optional<Error> failure{};
        bool namedRemovals = false;
    };

    /// `real`: the product's storage; null in seeds without it.
    explicit SimState(StateView& view, testing::NodeStorage* real = nullptr, StorageComplaint complain = {})
        : view_(view)
        , real_(real)
        , complain_(complain)
        , store_(real, std::move(complain))
        , reader_(storage::withTail(std::make_unique<TwinReader>(real, store_), tail_))
    {
    }

    testing::MemoryStore& store() { return store_; }
    messaging::MessageReader& reader() { return *reader_; }
    messaging::SharedTail& tail() { return tail_; }
    /// To be called after the store was written to.
    void changed();
    void checkpoint();
    /// Drops what is lost with the process: the tail, and the bookmark of a staged snapshot, which stays.
    void endProcess();
    void cutPower();
    /// Checks the contents of the product's store after a start.
    void compare() const;

    /// Replaces the state with `store`.
    void setBack(const testing::MemoryStore& store);

    bool staging() const { return staged_ != nullptr; }
    void discard();
    std::uint64_t keptBytes() const
    {
        return store_.applied().kept.bytes + (staged_ ? staged_->applied().kept.bytes : 0);
    }
    Stored stage(std::uint64_t position, std::string_view chunk);
    /// The staged state becomes the one in use. False: none is staged for that index.
    bool install(LogIndex index);
    /// At start: finishes what a crash interrupted between the reset of the log and the install. False: the
    /// log begins after what any state covers.
    bool completeInstall(LogIndex base);

private:
    void expect(const char* what, const Result<void>& done) const;
    /// Whether the product's store has finished installing the staged snapshot during its start.
    bool isAhead() const;

    StateView& view_;
    testing::NodeStorage* const real_;
    const StorageComplaint complain_;
    TwinStore store_;
    messaging::SharedTail tail_;
    std::unique_ptr<messaging::MessageReader> reader_;
    std::unique_ptr<testing::MemoryStore> staged_;
    std::optional<messaging::SnapshotBuilder> builder_; ///< of `staged_`
};

} // namespace dsmsg::sim
