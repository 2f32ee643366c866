// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/GroupGates.h"

namespace dsmsg::queues {

namespace {

/// The most runs of a queue. Only takes join them, so a queue without workers would collect them.
constexpr std::size_t runsMax = 250'000;

std::string endOfLane(const std::string& lane)
{
    return withSeq(lane, Seq(UINT64_MAX));
}

} // namespace

std::uint64_t GroupGates::leased(const std::string& group) const
{
    const auto found = leased_.find(group);
    return found != leased_.end() ? found->second : 0;
}

void GroupGates::leaseEnded(const std::string& group)
{
    if (--leased_[group] == 0)
        leased_.erase(group);
    open(group);
}

GroupGates::Runs::iterator GroupGates::runAt(std::string_view key)
{
    const auto after = runs_.upper_bound(key);
    return after != runs_.begin() && key < std::prev(after)->second ? std::prev(after) : runs_.end();
}

void GroupGates::close(const std::string& prefix, const std::string& group, UnixTime until)
{
    prefixes_.insert(prefix);
    if (until != UnixTime::max())
        openings_.emplace(until, group);
    const std::string lane = withName(prefix, group);
    const auto after = runs_.upper_bound(lane);
    std::string& end =
        after != runs_.begin() && lane <= std::prev(after)->second ? std::prev(after)->second : runs_[lane];
    end = std::max(end, endOfLane(lane));
}

void GroupGates::open(const std::string& group)
{
    for (const std::string& prefix : prefixes_) {
        const std::string lane = withName(prefix, group);
        const auto run = runAt(lane);
        if (run == runs_.end())
            continue;
        if (std::string rest = endOfLane(lane); rest < run->second)
            runs_[rest] = run->second;
        run->second = lane;
        if (run->first == lane)
            runs_.erase(run);
    }
    if (runs_.size() > runsMax)
        runs_.clear();
}

UnixTime GroupGates::openDue(UnixTime now)
{
    for (; !openings_.empty() && openings_.begin()->first <= now; openings_.erase(openings_.begin()))
        open(openings_.begin()->second);
    return openings_.empty() ? UnixTime::max() : openings_.begin()->first;
}

/// Also lengthens each run up to the next lane, and joins the runs that no lane parts.
std::optional<QueueRows::Item> GroupGates::first(const QueueRows& rows, const std::string& from,
                                                 std::size_t prefixBytes)
{
    const std::size_t sharedBytes = prefixes_.empty() ? 0 : prefixes_.begin()->size();
    auto last = runs_.upper_bound(from);
    last = last != runs_.begin() && from <= std::prev(last)->second ? std::prev(last) : runs_.end();
    while (const auto row = rows.first(last != runs_.end() ? last->second : from, prefixBytes)) {
        const auto run = runAt(row->key);
        const bool isOpen = run == runs_.end();
        if (last == runs_.end() ||
            !row->key.starts_with(std::string_view(last->first).substr(0, sharedBytes))) {
            last = run;
        } else if (isOpen) {
            last->second = row->key.substr(0, row->key.size() - sizeof(Seq));
            runs_.erase(std::next(last), runs_.lower_bound(last->second));
        } else {
            last->second = run->second;
            runs_.erase(std::next(last), std::next(run));
        }
        if (isOpen)
            return row;
    }
    return std::nullopt;
}

} // namespace dsmsg::queues
