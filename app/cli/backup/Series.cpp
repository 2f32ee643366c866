// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/backup/Series.h"

#include <cerrno>
#include <string>

#include <fcntl.h>

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "core/storage/snapshots/Backup.h"

namespace dsmsg::cli {

namespace seriesParts {

/// The files whose names are those of a series, followed by `suffix`.
Result<BackupSeries::Files> filesIn(const QDir& folder, QLatin1String suffix = {})
{
    const auto names = storage::namesIn(folder.path());
    if (!names)
        return names.error();
    const QRegularExpression own(uR"(\Adsmsg-(\d{6,15})-\d{8}T\d{6}Z\.backup(.*)\z)"_s);
    BackupSeries::Files files;
    for (const QString& name : *names) {
        if (const auto parts = own.match(name); parts.hasMatch() && parts.captured(2) == suffix)
            files.emplace(parts.captured(1).toLongLong(), folder.filePath(name));
    }
    return files;
}

} // namespace seriesParts

Result<void> openSeries(const QDir& folder, BackupSeries& series)
{
    series.lock = storage::Descriptor(folder.path(), O_RDONLY | O_DIRECTORY);
    if (!series.lock.valid() && errno == ENOENT)
        return Error{
            Error::Kind::Refused,
            filled("There is no directory %1. Mount its disk, or create it if it is new", folder.path())
                .toStdString()};
    if (!series.lock.valid())
        return storage::systemError("open", folder.path(), errno);
    if (series.lock.lock() != 0 && errno == EWOULDBLOCK)
        return Error{Error::Kind::Refused,
                     filled("Another backup is being written to %1", folder.path()).toStdString()};
    const auto partial = seriesParts::filesIn(folder, ".partial"_L1);
    const auto earlier = partial ? seriesParts::filesIn(folder) : partial;
    if (!earlier)
        return earlier.error();
    for (const auto& [number, path] : *partial)
        QFile::remove(path);
    series.earlier = *earlier;
    const qint64 number = earlier->empty() ? 1 : earlier->begin()->first + 1;
    series.next =
        folder.filePath(filled("dsmsg-%1-%2.backup", QString::number(number).rightJustified(6, u'0'),
                               QDateTime::currentDateTimeUtc().toString(u"yyyyMMddTHHmmss'Z'")));
    return {};
}

QStringList backupsOf(const ClusterId& cluster, const BackupSeries& series)
{
    QStringList own;
    for (const auto& [number, path] : series.earlier) {
        const QFileInfo file(path);
        if (file.isSymLink() || !file.isFile())
            continue;
        if (const auto backup = storage::BackupReader::open(path);
            backup && backup->header().cluster == cluster)
            own << path;
        else
            complain(filled("%1 is not a backup of this cluster, so it stays until you remove it", path));
    }
    return own;
}

Result<QString> latestBackupIn(const QDir& folder)
{
    const auto files = seriesParts::filesIn(folder);
    if (!files)
        return files.error();
    if (files->empty())
        return Error{Error::Kind::Refused,
                     filled("%1 has no backup that was written with --keep", folder.path()).toStdString()};
    QStringList clusters;
    QStringList newest;
    for (const auto& [number, path] : *files) {
        // A file that cannot be read may be of another cluster, too.
        const auto backup = storage::BackupReader::open(path);
        const QString cluster =
            backup ? filled("cluster %1", toHex(backup->header().cluster)) : u"unreadable"_s;
        if (clusters.contains(cluster))
            continue;
        clusters << cluster;
        const QFileInfo file(path);
        newest << filled("%1 (%2, %3 bytes)", file.fileName(), cluster, grouped(quint64(file.size())));
    }
    if (clusters.size() == 1)
        return files->begin()->second;
    return Error{
        Error::Kind::Refused,
        filled("%1 has backups of several clusters, and the newest may be of an empty one that began after "
               "a loss. Name the file to restore. The newest of each cluster: %2",
               folder.path(), newest.join(", "_L1))
            .toStdString()};
}

} // namespace dsmsg::cli
