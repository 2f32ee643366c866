// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a leader knows of the room: it keeps the gate of the screening current, and answers what takes the
// room.
#pragma once

#include "core/replica/Leadership.h"
#include "core/replica/Screening.h"

namespace dsmsg::replica {

class RoomWatch final : public Part
{
public:
    RoomWatch(Engine& engine, const Leadership& leadership, Screening& screening)
        : engine_(engine)
        , leadership_(leadership)
        , screening_(screening)
    {
    }

    void handle(const ShowRoom& show, AnswerTo<ShowRoom> answer);
    void seen(const RoomLook& look);
    /// As of the last search. Null: this node does not lead, or the cluster has no room.
    const std::shared_ptr<const messaging::RoomReport>& report() const { return report_; }

    void leadershipChanged() override { seen({}); }
    void applied(const StateReport& report) override;
    Instant deadline() const override { return waiting_.empty() ? Instant::max() : restsUntil_; }
    void timePassed() override;
    void stop(const std::string& why) override;

private:
    struct Waiting
    {
        std::uint64_t previewed = 0;
        AnswerTo<ShowRoom> answer;
        bool isAsked = false; ///< the survey in flight answers it
    };

    void answerAsked(const messaging::RoomReport& report);

    Engine& engine_;
    const Leadership& leadership_;
    Screening& screening_;
    std::shared_ptr<const messaging::RoomReport> report_;
    std::vector<Waiting> waiting_;
    /// Surveys take a small part of the apply thread's time, however many clients ask. Max: one is in flight.
    Instant restsUntil_{};
};

} // namespace dsmsg::replica
