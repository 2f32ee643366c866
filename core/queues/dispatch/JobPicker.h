// SPDX-License-Identifier: GPL-3.0-or-later
//
// The order in which one batch hands out the ready jobs of a queue: the higher priority first; within a
// priority the groups take turns; within a group the lower seq first.
//
// A round serves each group once, in the order of the index. A group whose first job was sent after the round
// began waits for the next one. Otherwise new groups with rising names would keep a round from ending.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "core/queues/state/JobIndex.h"

namespace dsmsg::queues {

class JobPicker
{
public:
    struct Round
    {
        std::string group; ///< served last
        Seq newest;        ///< when the round began
    };
    /// The current round of each suspicion and priority. Rounds outlast the batch.
    using Rounds = std::map<std::pair<Suspicion, std::int8_t>, Round>;
    struct Pick
    {
        Seq seq;
        std::int8_t priority = 0;
    };

    /// Picks the jobs of one suspicion, except those that are `taken`, as every popped job must be. `newest`:
    /// the last seq that is applied. All references outlive the picker, and the index does not change
    /// meanwhile.
    JobPicker(const JobIndex& index, const TrackedQueue& queue, Suspicion suspicion, Rounds& rounds,
              Seq newest, std::function<bool(Seq)> taken)
        : index_(index)
        , queue_(queue)
        , suspicion_(suspicion)
        , rounds_(rounds)
        , newest_(newest)
        , taken_(std::move(taken))
    {
    }

    /// The next job, until pop() is called.
    std::optional<Pick> peek();
    void pop();
    /// Leaves out the rest of that job's lane.
    void skipLane() { next_.reset(); }

private:
    struct Cursor
    {
        JobIndex::Lane lane;
        Seq at{};
    };

    bool beginPriority();
    /// The next group: first those left of the round that an earlier batch began, then all from the first.
    std::optional<Cursor> discover();
    /// Whether the job waits for the next round.
    bool postpones(Seq seq);

    const JobIndex& index_;
    const TrackedQueue& queue_;
    const Suspicion suspicion_;
    Rounds& rounds_;
    const Seq newest_;
    const std::function<bool(Seq)> taken_;

    int below_ = messaging::priorityMax + 1; ///< the priority that is being served
    std::optional<Seq> earlierRound_;        ///< Round::newest, while that round goes on
    std::optional<JobIndex::Lane> met_;      ///< the last group found; none: all were found
    std::size_t postponable_ = 1024;         ///< groups that may still be skipped; bounds a batch's time
    std::deque<Cursor> waiting_;             ///< groups that this batch has served, and may have more
    /// The group and the job that peek() has found; none after pop().
    std::optional<Cursor> next_;
};

} // namespace dsmsg::queues
