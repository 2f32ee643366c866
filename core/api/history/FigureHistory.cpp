// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/history/FigureHistory.h"

#include <algorithm>
#include <utility>

namespace dsmsg::api {

using node::Figures;

UnixTime FigureHistory::Series::beginOf(std::size_t row) const
{
    return UnixTime((first + static_cast<std::int64_t>(row)) * step);
}

const Figures::Values* FigureHistory::Series::at(UnixTime time) const
{
    const auto row = static_cast<std::size_t>(time.time_since_epoch() / step - first);
    return row < rows.size() && rows[row] ? &*rows[row] : nullptr;
}

bool FigureHistory::note(UnixTime now, const Figures& sample)
{
    const bool hasEvents = sample.hasEvents();
    bool hasNews = false;
    for (std::size_t tier = 0; tier < tiers.size(); ++tier) {
        const std::int64_t step = now.time_since_epoch() / tiers.at(tier).step;
        Frame* last = frames_.at(tier).empty() ? nullptr : &frames_.at(tier).back();
        const bool isWithin = last != nullptr && step + 1 == last->first + last->steps;
        const bool isNext = last != nullptr && step == last->first + last->steps;
        Figures figures = sample;
        if (isWithin)
            figures.join(*last->figures);
        const bool isSame = last != nullptr ? !hasEvents && figures == *last->figures : sample.rows.empty();
        hasNews = hasNews || !isSame;
        if (isSame && (isWithin || isNext)) {
            last->steps += isWithin ? 0 : 1;
            last->isSaved = last->isSaved && isWithin;
        } else if (isWithin && last->steps == 1) {
            last->figures = std::make_shared<const Figures>(std::move(figures));
            last->isSaved = false;
        } else {
            if (isWithin) {
                --last->steps;
                last->isSaved = false;
            }
            add({++lastNumber_, tier, step, 1, std::make_shared<const Figures>(std::move(figures))});
        }
        trim(tier);
    }
    return hasNews;
}

void FigureHistory::add(const Frame& frame)
{
    frames_.at(frame.tier).push_back(frame);
}

void FigureHistory::trim(std::size_t tier)
{
    std::vector<Frame>& frames = frames_.at(tier);
    std::int64_t excess = -tiers.at(tier).steps;
    for (const Frame& frame : frames)
        excess += frame.steps;
    auto kept = frames.begin();
    for (; excess >= kept->steps; ++kept)
        excess -= kept->steps;
    kept->first += std::max<std::int64_t>(excess, 0);
    kept->steps -= std::max<std::int64_t>(excess, 0);
    frames.erase(frames.begin(), kept);
}

FigureHistory::Series FigureHistory::find(std::uint64_t key, UnixTime now, Duration last) const
{
    std::size_t tier = 0;
    while (tier + 1 < tiers.size() && last > (tiers.at(tier).steps - 1) * tiers.at(tier).step)
        ++tier;
    const auto [step, stepsMax] = tiers.at(tier);
    const std::int64_t end = now.time_since_epoch() / step + 1;
    Series series{step, std::max((now - last).time_since_epoch() / step, end - stepsMax)};
    series.rows.resize(static_cast<std::size_t>(end - series.first));
    for (const Frame& frame : frames_.at(tier)) {
        const Figures::Values* values = frame.figures->find(key);
        for (auto at = std::max(frame.first, series.first); at < std::min(frame.first + frame.steps, end);
             ++at) {
            series.isPartial = series.isPartial || (frame.figures->isPartial && key >= Figures::subjects);
            if (values != nullptr)
                series.rows[static_cast<std::size_t>(at - series.first)] = *values;
        }
    }
    return series;
}

std::vector<FigureHistory::Frame> FigureHistory::takeUnsaved(bool all)
{
    std::vector<Frame> unsaved;
    for (std::vector<Frame>& frames : frames_) {
        for (Frame& frame : frames) {
            if (!std::exchange(frame.isSaved, true) || all)
                unsaved.push_back(frame);
        }
    }
    return unsaved;
}

void FigureHistory::restore(const Frame& frame)
{
    std::vector<Frame>& frames = frames_.at(frame.tier);
    while (!frames.empty() && frames.back().number >= frame.number)
        frames.pop_back();
    add(frame);
    trim(frame.tier);
    lastNumber_ = std::max(lastNumber_, frame.number);
}

} // namespace dsmsg::api
