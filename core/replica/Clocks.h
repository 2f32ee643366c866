// SPDX-License-Identifier: GPL-3.0-or-later
//
// Drives the Timekeeper (Timekeeper.h): ticks it each second, reports its events, and stores a note for the
// next start.
#pragma once

#include "core/replica/Engine.h"
#include "core/replica/Part.h"
#include "core/replica/Requests.h"
#include "core/replica/Timekeeper.h"

namespace dsmsg::replica {

class Clocks final : public Part
{
public:
    Clocks(Engine& engine, Timekeeper& time);

    void handle(const GetTime&, const AnswerTo<GetTime>& answer) { answer(time_.status()); }
    void handle(const SyncTime&, AnswerTo<SyncTime> answer) { time_.syncNow(std::move(answer)); }
    void handle(const ResetTimeFigures&, const AnswerTo<ResetTimeFigures>& answer);
    void handle(const CorrectTime& request, const AnswerTo<CorrectTime>& answer)
    {
        answer(time_.correctRecent(request.timestamp));
    }
    /// Called before a clean shutdown.
    void leaveNote();

    void stepped(const raft::Ready&) override;
    Instant deadline() const override { return next_; }
    void timePassed() override;
    void stop(const std::string&) override { time_.stop(); }

private:
    Engine& engine_;
    Timekeeper& time_;
    Instant next_;
    std::optional<Instant> notedAt_;
    std::uint64_t membersVersion_ = UINT64_MAX; ///< the version that the timekeeper knows
};

} // namespace dsmsg::replica
