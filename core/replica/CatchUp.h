// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tracks how a follower catches up: whether it is behind, and the progress of the snapshot that it receives.
// A snapshot that does not fit, or that the state refuses, is dropped and tried again after a pause.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/replica/CatchUpStatus.h"
#include "core/replica/Engine.h"
#include "core/replica/Part.h"

namespace dsmsg::replica {

class CatchUp final : public Part
{
public:
    /// A follower is behind while it needs longer than this to apply what its leader has committed.
    static constexpr Duration lagMax = std::chrono::seconds(5);

    explicit CatchUp(Engine& engine)
        : engine_(engine)
    {
    }

    void heard(const raft::Message& message);
    void pieceStored(const StoredPiece& piece);
    /// The engine has been told how much space the disk has.
    void spaceChecked();

    CatchUpStatus status() const;

    void stepped(const raft::Ready& ready) override;
    void settle() override;
    Instant deadline() const override { return held_ ? retryAt_ : Instant::max(); }
    void timePassed() override;

private:
    /// A commit index of the leader.
    struct Goal
    {
        LogIndex index;
        Instant heardAt;
    };

    void failed(const Error& why);

    Engine& engine_;
    std::optional<Goal> goal_; ///< the oldest that is not applied yet
    bool wasLate_ = true;      ///< the last goal was reached late, or none since the start
    std::optional<SnapshotIntake> snapshot_;
    bool pieceAtState_ = false;
    bool mayHaveStaged_ = true;                ///< true at start: the previous run may have staged one
    std::optional<raft::SnapshotStored> held_; ///< an answer that waits for `retryAt_`
    Instant retryAt_{};
};

} // namespace dsmsg::replica
