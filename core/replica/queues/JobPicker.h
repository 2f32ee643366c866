// SPDX-License-Identifier: GPL-3.0-or-later
//
// The order in which one turn hands out the ready jobs of a queue: the higher priority first; within a
// priority the groups take turns; within a group the lower seq first.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "core/messaging/queues/JobIndex.h"

namespace dsmsg::replica {

class JobPicker
{
public:
    /// For each priority, the group that was served last. It outlasts the turn.
    using Rotation = std::map<std::int8_t, std::string>;
    struct Pick
    {
        Seq seq;
        std::int8_t priority = 0;
    };

    /// Picks the jobs of one suspicion, except those that are `taken`. All references outlive the picker, and
    /// the index does not change meanwhile.
    JobPicker(const messaging::JobIndex& index, const messaging::TrackedQueue& queue,
              messaging::Suspicion suspicion, Rotation& rotation, std::function<bool(Seq)> taken)
        : index_(index)
        , queue_(queue)
        , suspicion_(suspicion)
        , rotation_(rotation)
        , taken_(std::move(taken))
    {
    }

    /// The next job, until pop() is called.
    std::optional<Pick> peek();
    void pop();

private:
    struct Cursor
    {
        messaging::JobIndex::Lane lane;
        Seq at{};
    };

    bool beginPriority();
    /// The next group that this turn has not met yet, going round from the one that was served last.
    std::optional<Cursor> discover();

    const messaging::JobIndex& index_;
    const messaging::TrackedQueue& queue_;
    const messaging::Suspicion suspicion_;
    Rotation& rotation_;
    const std::function<bool(Seq)> taken_;

    int below_ = messaging::priorityMax + 1; ///< the priority that is being served
    enum class Round : std::uint8_t
    {
        AfterStart,
        UpToStart,
        Over
    };
    Round round_ = Round::Over;
    std::string start_;
    messaging::JobIndex::Lane met_; ///< last
    std::deque<Cursor> waiting_;    ///< groups that were served in this turn, and may have more
    std::optional<Cursor> next_;
};

} // namespace dsmsg::replica
