// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/torture/Usage.h"

#include <QDirIterator>
#include <QFile>
#include <algorithm>
#include <sys/stat.h>

#include "core/messaging/room/Room.h"

namespace dsmsg::torture {

namespace {

/// A node returns free space only when it has 8 MiB of it, and its two write-ahead logs fill after a start.
constexpr qint64 diskAllowanceKilobytes = 16 << 10;
constexpr qint64 memoryAllowanceKilobytes = test::NodeProcess::holdsFreedMemory ? 1 << 20 : 8 << 10;
constexpr std::size_t samplesMin = 8;
constexpr qint64 bytesOfLoneId = 220; ///< as docs/reference/retention.md says
constexpr QLatin1String diskSuffix(" disk, KiB");

/// As du counts, because free space is returned as holes.
qint64 kilobytesIn(const QString& directory)
{
    qint64 blocks = 0;
    for (QDirIterator files(directory, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        struct stat file = {};
        if (::stat(QFile::encodeName(files.next()).constData(), &file) == 0)
            blocks += file.st_blocks;
    }
    return blocks / 2;
}

} // namespace

qint64 Series::median(int quarter) const
{
    const auto count = std::ssize(samples);
    std::vector part(samples.begin() + count * (quarter - 1) / 4, samples.begin() + count * quarter / 4);
    std::ranges::sort(part);
    return part.empty() ? 0 : part[part.size() / 2];
}

QStringList checkFlat(const std::vector<Series>& all)
{
    QStringList findings;
    for (const Series& series : all) {
        if (series.samples.size() < samplesMin)
            findings << QStringLiteral("%1: too few samples; run for longer").arg(series.name);
        else if (series.median(4) > series.limit())
            findings << QStringLiteral("grown: %1 from %2 to %3, beyond %4")
                            .arg(series.name)
                            .arg(series.median(2))
                            .arg(series.median(4))
                            .arg(series.limit());
    }
    return findings;
}

Usage::Usage(test::ProcessCluster& cluster, int clients)
    : cluster_(cluster)
{
    // All connections may move to one node: a source and a device for each client, and those of the
    // consumers.
    const qint64 openFilesAllowance = 2 * clients + 32;
    for (const int node : cluster.members()) {
        const QString id = test::ProcessCluster::id(node);
        processes_.push_back(cluster.process(node).pid());
        series_.push_back({id + diskSuffix, diskAllowanceKilobytes});
        series_.push_back({id + QStringLiteral(" memory, KiB"), memoryAllowanceKilobytes});
        series_.push_back({id + QStringLiteral(" open files"), openFilesAllowance});
    }
}

void Usage::sample()
{
    auto series = series_.begin();
    for (const int node : cluster_.members()) {
        const test::NodeProcess& process = cluster_.process(node);
        for (const qint64 figure :
             {kilobytesIn(cluster_.dataDirectory(node)), process.residentKilobytes(), process.openFiles()})
            (series++)->samples.push_back(figure);
    }
}

void Usage::allowForIds(qint64 ids)
{
    // Half of the run lies between the two medians.
    const qint64 kilobytes = ids / 2 * (bytesOfLoneId - qint64(messaging::bytesPerRemovedId)) / 1024;
    for (Series& series : series_) {
        if (series.name.endsWith(diskSuffix))
            series.allowance += kilobytes;
    }
}

QStringList Usage::findings() const
{
    QStringList findings = checkFlat(series_);
    for (const int node : cluster_.members()) {
        if (cluster_.process(node).pid() != processes_[static_cast<std::size_t>(node)])
            findings << test::ProcessCluster::id(node) +
                            QStringLiteral(" was restarted while it was measured");
    }
    return findings;
}

} // namespace dsmsg::torture
