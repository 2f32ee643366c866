// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps removals from using up the disk reserve. A removal copies the rest of its rows, and their old space
// is freed only when the log has released it, which takes a moment. So when most of the reserve is used, a
// slice that has cost space is followed by a pause. The pause always ends: waiting for space that only
// removals free would be a deadlock.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/Clock.h"

namespace dsmsg::node {

class RemovalBrake
{
public:
    static constexpr Duration pause = std::chrono::seconds(2);

    explicit RemovalBrake(std::uint64_t reserveBytes)
        : reserveBytes_(reserveBytes)
    {
    }

    /// The bytes that one transaction may rewrite. They take space in both the write-ahead log and the
    /// database.
    std::size_t sliceBytes() const
    {
        return std::clamp<std::size_t>(reserveBytes_ / 16, 64U << 10, 4U << 20);
    }

    /// Whether the next slice may begin, when so many bytes are free.
    bool allows(std::uint64_t freeBytes, Instant now)
    {
        if (freeBytes < reserveBytes_ / 2 && freeBytes + sliceBytes() / 4 < freeBefore_ &&
            now < slicedAt_ + pause)
            return false;
        freeBefore_ = freeBytes;
        slicedAt_ = now;
        return true;
    }

private:
    const std::uint64_t reserveBytes_;
    std::uint64_t freeBefore_ = 0; ///< free bytes before the last slice
    Instant slicedAt_{};
};

} // namespace dsmsg::node
