// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the disk will be full at the present rate, what takes its space, and what helps. The rate is the lower
// one of the two halves of the last ten minutes, so that one large file that is copied makes no trend.
#pragma once

#include <deque>
#include <optional>
#include <string>

#include "core/base/Clock.h"
#include "core/messaging/Store.h"
#include "core/messaging/room/Room.h"

namespace dsmsg::node {

/// One sample of the disk's usage, in bytes.
struct DiskLook
{
    std::uint64_t free = 0; ///< on the file system
    std::uint64_t log = 0;
    std::uint64_t state = 0;
    std::uint64_t reusableInLog = 0;
    std::uint64_t reusableInState = 0;
    std::uint64_t fileSystem = 0; ///< all files on it
    std::uint64_t extras = 0;     ///< in the data directory, beside log and state
    std::string largestExtra{};   ///< its name
    std::uint64_t spooled = 0;    ///< by BackupReadings, in files without a name
};

/// The facts that decide which messages are kept.
struct Keeping
{
    messaging::RetentionLimits rule; ///< of the cluster
    std::uint64_t openJobs = 0;      ///< which no rule removes
    messaging::Room room{};
};

struct DiskOutlook
{
    // What takes the space, in bytes.
    std::uint64_t messages = 0;
    std::uint64_t removedIds = 0; ///< an estimate
    std::uint64_t log = 0;
    std::uint64_t reusable = 0; ///< free pages that are not given back yet, and the spools of backups
    std::uint64_t extras = 0;   ///< see DiskLook
    std::uint64_t others = 0;   ///< files outside the data directory

    double growth = 0;              ///< of the whole file system, in bytes a second
    std::optional<Duration> fullIn; ///< the time until only the reserve is free; none: not filling
    std::string advice;             ///< with `fullIn`: what grows, and what helps
    std::string command;            ///< the command that `advice` suggests; empty: there is none
    std::string warning;            ///< `fullIn` and `advice` in words; empty unless it is soon
    std::string
        smallerRoom; ///< the command for a room that fits; empty unless the disk is too small for the room
};

class DiskTrend
{
public:
    /// Adds a sample of the disk's usage. It may be called at any rate.
    void note(const DiskLook& look, Instant now);
    /// `isFull`: the node takes no messages. Then there is advice even without a trend.
    DiskOutlook outlook(const messaging::AppliedState& state, const Keeping& keeping,
                        std::uint64_t reserveBytes, bool isFull = false) const;

private:
    struct Sample
    {
        Instant at;
        double space = 0; ///< free or reusable
        double used = 0; ///< by the log and the state
        double extras = 0;
    };

    /// Advice for a disk that removing messages would not free; otherwise empty.
    std::string adviseAboutFiles(const DiskOutlook& outlook, std::uint64_t reserveBytes, bool isFull) const;
    /// Whether the room is full before `spare` more bytes of the file system are taken.
    bool roomEndsGrowth(const DiskOutlook& outlook, const messaging::Room& room, double spare) const;

    DiskLook last_;
    std::deque<Sample> samples_;
};

} // namespace dsmsg::node
