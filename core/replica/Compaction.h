// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much of the log is kept: it is compacted when it has grown long behind a state that is on disk, and
// further when the disk is nearly full, or when a state that removes messages has become smaller than the
// log. With a room, it keeps at most about half of that.
#pragma once

#include "core/replica/Engine.h"
#include "core/replica/LogGauge.h"
#include "core/replica/Part.h"
#include "core/replica/Requests.h"
#include "core/replica/Settings.h"
#include "core/replica/SpaceGauge.h"

namespace dsmsg::replica {

class Compaction final : public Part
{
public:
    Compaction(Engine& engine, const Settings& settings, LogGauge gauge, const StateReport& found)
        : engine_(engine)
        , settings_(settings)
        , gauge_(std::move(gauge))
        , space_(settings.diskReserveBytes)
        , room_(found.room)
        , durable_(found.durable)
    {
    }

    void handle(const CompactLog&, AnswerTo<CompactLog> answer);
    void spaceIs(const SpaceGauge::Free& free);

    void applied(const StateReport& report) override;
    void endTurn() override;

private:
    void compact(LogIndex through);
    void compactAsFarAsDurable(LogIndex target);
    void compactForSpace();
    void compactToState();
    void compactToRoom();
    void compactWhenDurable(LogIndex through);
    void syncState(std::function<void(const Result<LogIndex>&)> then);

    Engine& engine_;
    const Settings& settings_;
    LogGauge gauge_;
    SpaceGauge space_;
    messaging::Room room_;
    LogIndex durable_;     ///< the applied state is on disk up to here
    bool syncing_ = false; ///< the state is being synced to free space
    LogIndex marked_;      ///< applied at `markedAt_`
    Instant markedAt_{};
    LogIndex aged_; ///< the previous value of `marked_`
};

} // namespace dsmsg::replica
