// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the jobs of each name have ended, and how long the attempts of each queue and name have waited and run.
// The tallies are rows of the ledger, so they are the same on every node, and outlive a purge.
#pragma once

#include <array>
#include <map>

#include "core/queues/state/QueueHead.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

/// A histogram of durations. Its limits are a part of the stored format.
struct TimeSpread
{
    static constexpr std::array<std::int64_t, 13> millisecondLimits{
        10, 25, 100, 250, 1000, 2500, 10'000, 30'000, 60'000, 300'000, 900'000, 3'600'000, 21'600'000};

    /// For each limit, the durations that reach at most it and exceed the one before; then the longer ones.
    std::array<std::uint64_t, millisecondLimits.size() + 1> counts{};
    std::uint64_t microseconds = 0; ///< their sum

    /// Both ends may come from different clocks, so a negative duration counts as 0.
    void add(Duration time);
    std::uint64_t count() const;
    /// The lowest limit that `percent` of the durations do not exceed; none: there is no such limit.
    std::optional<Duration> limitOf(std::uint64_t percent) const;
};

struct Tally
{
    JobTotals totals{};   ///< of a name, without `expired`; a queue has its own in its head
    TimeSpread waiting{}; ///< from when a job was due until its attempt began
    TimeSpread running{};
    std::uint64_t streak = 0; ///< see FailureStreak
    UnixTime used{};          ///< when an attempt or a job of the name ended last
    // Only the tally of a queue has these.
    std::uint64_t names = 0; ///< that have a tally
    std::string inspected{}; ///< the name that was checked last for whether it is unused
};

class JobTallies
{
public:
    // Limits of the replicated state. A queue may have `namesGranted` even if the cluster has `allNamesMax`.
    static constexpr std::uint64_t namesMax = 1000;
    static constexpr std::uint64_t namesGranted = 10;
    static constexpr std::uint64_t allNamesMax = 100'000;
    /// At a limit, a new name takes the place of one that has been unused for so long.
    static constexpr Duration unusedTime = std::chrono::hours(24);

    /// `rows` outlives this.
    explicit JobTallies(QueueRows& rows)
        : rows_(rows)
    {
    }

    /// The tally of a name, or for the empty name that of the whole queue. None: it has none.
    std::optional<Tally> find(std::string_view queue, std::string_view name) const;
    /// The next name that has a tally; empty: none.
    std::string nameAfter(std::string_view queue, std::string_view after) const;

    /// The tally of a whole queue, for a change. It is valid until write(), reset() or forget().
    Tally& change(const std::string& queue) { return change(queue, {}); }
    /// Likewise for a name, which gets a tally if there is a place for it. Null: there is none.
    Tally* change(const std::string& queue, const std::string& name, UnixTime now);
    void forget(const std::string& queue);
    /// Puts the changed tallies into the rows.
    void write();
    /// Forgets the unwritten changes.
    void reset() { changed_.clear(); }

private:
    Tally& change(const std::string& queue, const std::string& name);
    std::string keyOf(std::string_view queue, std::string_view name) const;
    void put(std::string_view queue, std::string_view name, const Tally& tally);
    /// Erases the next name of the queue, in turn, if it is unused.
    bool eraseUnused(const std::string& queue, UnixTime now);
    void erase(const std::string& queue, const std::string& name);
    std::uint64_t allNames() const;
    void setAllNames(std::uint64_t count);

    QueueRows& rows_;
    /// The tallies that differ from their rows, by queue and name. Each name here has a row, so that the list
    /// of names does not depend on when a node writes.
    std::map<std::string, std::map<std::string, Tally, std::less<>>, std::less<>> changed_;
};

} // namespace dsmsg::queues
