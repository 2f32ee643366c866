// SPDX-License-Identifier: GPL-3.0-or-later
//
// Samples what a node uses, and judges whether that is flat. The first quarter of the samples is left out,
// because caches fill after a start. The median of the last quarter may then exceed that of the second by a
// tenth and a fixed allowance. Medians pass over the peak of a snapshot or a backup.
#pragma once

#include <QStringList>
#include <vector>

#include "tests/support/process/ProcessCluster.h"

namespace dsmsg::torture {

struct Series
{
    QString name;
    qint64 allowance = 0;
    std::vector<qint64> samples{};

    qint64 median(int quarter) const; ///< 1 to 4; 0 without a sample
    qint64 limit() const { return median(2) + median(2) / 10 + allowance; }
};

/// A finding for each series that has grown, or is too short to tell.
QStringList checkFlat(const std::vector<Series>& all);

/// Disk, memory and open files of each node, from now on.
class Usage
{
public:
    Usage(test::ProcessCluster& cluster, int clients);

    void sample();
    /// Allows for the ids that were remembered evenly over the run: on disk they take more than the room
    /// counts.
    void allowForIds(qint64 ids);
    const std::vector<Series>& series() const { return series_; }
    /// Those of checkFlat(), and the nodes that were restarted: a restart would hide a leak.
    QStringList findings() const;

private:
    test::ProcessCluster& cluster_;
    std::vector<qint64> processes_;
    std::vector<Series> series_;
};

} // namespace dsmsg::torture
