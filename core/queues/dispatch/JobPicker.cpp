// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/JobPicker.h"

namespace dsmsg::queues {

std::optional<JobPicker::Pick> JobPicker::peek()
{
    while (!next_ || !next_->at || taken_(next_->at)) {
        if (!next_)
            next_ = discover();
        if (!next_ && !waiting_.empty()) {
            next_ = std::move(waiting_.front());
            waiting_.pop_front();
        }
        if (!next_) {
            if (!beginPriority())
                return std::nullopt;
            continue;
        }
        const auto seq = index_.next(queue_, next_->lane, next_->at);
        if (seq && !postpones(*seq))
            next_->at = *seq;
        else
            next_.reset();
    }
    return Pick{next_->at, next_->lane.priority};
}

void JobPicker::pop()
{
    if (!next_)
        return;
    rounds_[{suspicion_, next_->lane.priority}] = {next_->lane.group, earlierRound_.value_or(newest_)};
    if (!earlierRound_)
        waiting_.push_back(std::move(*next_));
    next_.reset();
}

bool JobPicker::beginPriority()
{
    auto lane =
        below_ > -messaging::priorityMax ? index_.firstLane(queue_, suspicion_, below_ - 1) : std::nullopt;
    if (!lane) {
        below_ = -messaging::priorityMax;
        return false;
    }
    below_ = int{lane->priority};
    met_ = lane;
    if (const auto round = rounds_.find({suspicion_, lane->priority}); round != rounds_.end()) {
        earlierRound_ = round->second.newest;
        met_->group = round->second.group;
    } else {
        next_ = Cursor{std::move(*lane)};
    }
    return true;
}

std::optional<JobPicker::Cursor> JobPicker::discover()
{
    if (met_)
        met_ = index_.laneAfter(queue_, *met_);
    if (!met_ && std::exchange(earlierRound_, std::nullopt))
        met_ = index_.firstLane(queue_, suspicion_, below_);
    if (met_ && met_->priority != below_) // all groups of this priority have reached a limit meanwhile
        met_.reset();
    return met_ ? std::optional(Cursor{*met_}) : std::nullopt;
}

bool JobPicker::postpones(Seq seq)
{
    if (!earlierRound_ || seq <= *earlierRound_ || postponable_ == 0)
        return false;
    --postponable_;
    return true;
}

} // namespace dsmsg::queues
