// SPDX-License-Identifier: GPL-3.0-or-later
//
// The backups that `dsmsg backup DIR --keep N` has written into a directory.
#pragma once

#include <functional>
#include <map>

#include <QDir>
#include <QStringList>

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/storage/directory/SystemFiles.h"

namespace dsmsg::cli {

struct BackupSeries
{
    /// The paths by their numbers, the newest first. Their times do not decide, because a clock may jump.
    using Files = std::multimap<qint64, QString, std::greater<>>;

    storage::Descriptor lock;
    Files earlier;
    QString next;
};

/// Locks the directory, and removes what killed backups have left.
Result<void> openSeries(const QDir& folder, BackupSeries& series);
/// The earlier backups of that cluster, the newest first. Only these are ever removed: an empty cluster must
/// not displace the backups of the one that was lost.
QStringList backupsOf(const ClusterId& cluster, const BackupSeries& series);
/// The path of the newest backup. Refused: there is none, or there are backups of several clusters.
Result<QString> latestBackupIn(const QDir& folder);

} // namespace dsmsg::cli
