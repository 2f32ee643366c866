// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>

namespace dsmsg::messaging {

/// The state of a job as users see it. It follows from its Job, the other jobs of its key, and the time.
enum class JobStatus : std::uint8_t
{
    Ready,
    Delayed, ///< not due yet
    Blocked, ///< due, and behind another job of its key
    Leased,
    Dead,
    Cancelled,
    Done,
    Failed, ///< its worker has ended it with a failure
    Purged  ///< it was open when a purge discarded it
};

/// The states before this one are those of open jobs.
inline constexpr std::size_t openStatuses = static_cast<std::size_t>(JobStatus::Cancelled);
inline constexpr std::size_t allStatuses = static_cast<std::size_t>(JobStatus::Purged) + 1;

/// Bit n stands for the JobStatus with the value n.
using StatusSet = std::bitset<allStatuses>;

inline StatusSet setOf(std::initializer_list<JobStatus> statuses)
{
    StatusSet set;
    for (const JobStatus status : statuses)
        set.set(static_cast<std::size_t>(status));
    return set;
}

} // namespace dsmsg::messaging
