// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether there is room to write. SQLite keeps the pages of what was deleted for a while, and
// fills them first. A message goes into the log and into the state, so it finds room in the fewer free pages
// of the two, and on the file system. The journals (WAL) always grow on the file system; a quarter of the
// reserve is kept for them. Workers may use the reserve until two fifths are left; the rest is for removals.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/raft/Raft.h"

namespace dsmsg::replica {

class SpaceGauge
{
public:
    struct Free
    {
        std::uint64_t disk = 0;  ///< bytes free on the file system
        std::uint64_t log = 0;   ///< in free pages of raft.db
        std::uint64_t state = 0; ///< in free pages of the state's database
    };

    explicit SpaceGauge(std::uint64_t reserve)
        : reserve_(reserve)
    {
    }

    const raft::DiskSpace& judge(const Free& free, Instant now);
    const raft::DiskSpace& space() const { return space_; }
    /// The free space above the reserve at which messages are accepted again. It is capped at what retention
    /// can free at once.
    std::uint64_t margin() const { return std::min<std::uint64_t>(reserve_ / 8, 16U << 20); }

private:
    const std::uint64_t reserve_;
    raft::DiskSpace space_;
    Instant belowAt_; ///< when the space was last seen below the reserve
};

} // namespace dsmsg::replica
