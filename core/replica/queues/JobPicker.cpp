// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/JobPicker.h"

namespace dsmsg::replica {

std::optional<JobPicker::Pick> JobPicker::peek()
{
    while (!next_ || taken_(next_->at)) {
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
        if (const auto seq = index_.next(queue_, next_->lane, next_->at))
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
    if (next_->lane.group.empty())
        rotation_.erase(next_->lane.priority);
    else
        rotation_[next_->lane.priority] = next_->lane.group;
    waiting_.push_back(std::move(*next_));
    next_.reset();
}

bool JobPicker::beginPriority()
{
    const auto lane =
        below_ > -messaging::priorityMax ? index_.firstLane(queue_, suspicion_, below_ - 1) : std::nullopt;
    if (!lane) {
        below_ = -messaging::priorityMax;
        return false;
    }
    below_ = int{lane->priority};
    const auto last = rotation_.find(lane->priority);
    start_ = last != rotation_.end() ? last->second : std::string();
    met_ = {suspicion_, lane->priority, start_};
    round_ = Round::AfterStart;
    return true;
}

std::optional<JobPicker::Cursor> JobPicker::discover()
{
    if (round_ == Round::Over)
        return std::nullopt;
    auto lane = index_.laneAfter(queue_, met_);
    if (!lane && round_ == Round::AfterStart) {
        round_ = Round::UpToStart;
        lane = index_.firstLane(queue_, suspicion_, below_);
    }
    // The index sorts groups by their lengths first.
    const auto rank = [](const std::string& group) {
        return std::pair(group.size(), std::string_view(group));
    };
    if (!lane || (round_ == Round::UpToStart && rank(lane->group) > rank(start_))) {
        round_ = Round::Over;
        return std::nullopt;
    }
    met_ = *lane;
    return Cursor{std::move(*lane)};
}

} // namespace dsmsg::replica
