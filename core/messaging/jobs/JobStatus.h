// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
    Done ///< or purged
};

/// The states before this one are those of open jobs.
inline constexpr std::size_t openStatuses = static_cast<std::size_t>(JobStatus::Cancelled);

} // namespace dsmsg::messaging
