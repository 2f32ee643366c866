// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

inline constexpr std::size_t jobNameBytesMax = 256; ///< of a name, and of a reference
inline constexpr std::size_t jobSummaryBytesMax = 1024;
inline constexpr std::size_t predecessorsMax = 200'000;                  ///< of all jobs of one request
inline constexpr std::size_t predecessorBytesMax = std::size_t{8} << 20; ///< of the ids of one job
inline constexpr std::size_t outputMessagesMax = 250'000;                ///< that one job returns
inline constexpr std::size_t entryMessagesMax = 10'000; ///< a larger output goes in OutputSteps

/// What a message asks of the queues that hand it out. A setting that is unset is that of the queue.
struct JobOptions
{
    std::string unique{}; ///< a name that only one open job of its recipient and its id space has
    bool replace = false; ///< cancels the waiting job of the same `unique`, instead of being its duplicate
    std::optional<std::uint32_t> attempts{};
    std::vector<Duration> backoff{};
    std::optional<Duration> maxTime{};
    // The labels: they describe the job, and change nothing about when it runs.
    std::string name{};    ///< its kind of work
    std::string ref{};     ///< by which its sender knows it; several jobs may have the same
    std::string summary{}; ///< a line that lists show instead of its payload

    std::vector<std::string> after{}; ///< the ids of its predecessors: it waits until they have ended
    std::string afterFailure{};       ///< "cancel" or "run", if one ends without success; else it is held
    std::string links{};              ///< the jobs that the leader has found for `after`; see JobLinks

    bool failFast = false;   ///< the first job of its flow that does not succeed cancels the others
    std::string uniqueFor{}; ///< "flow": `unique` holds until its flow has ended
    std::string flow{};      ///< the id of a job whose flow it joins

    bool isUniqueForFlow() const { return uniqueFor == "flow"; }
    bool hasFlowOptions() const { return failFast || !uniqueFor.empty() || !flow.empty(); }
    /// Whether an open job of its name keeps the message from being stored.
    bool yields() const { return !unique.empty() && !replace; }
    bool hasLabels() const { return !name.empty() || !ref.empty() || !summary.empty(); }
    bool hasOnlyLabels() const
    {
        return unique.empty() && !attempts && backoff.empty() && !maxTime && after.empty() &&
               !hasFlowOptions();
    }
    bool operator==(const JobOptions&) const = default;
    static const Table table;
};

} // namespace dsmsg::messaging
