// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/backup/Mounts.h"

#include <array>
#include <cstdio>
#include <optional>

#include <mntent.h>

#include <QFile>
#include <QFileInfo>

namespace dsmsg::backup {

namespace {

/// The deepest mount point of the table at or above `path`. None: the table is missing, or has no such row.
std::optional<QString> mountPointOf(const QString& path, const char* table,
                                    QString (*resolve)(const QString&))
{
    FILE* rows = ::setmntent(table, "re");
    if (rows == nullptr)
        return std::nullopt;
    std::optional<QString> deepest;
    mntent row{};
    std::array<char, 8192> buffer{};
    while (::getmntent_r(rows, &row, buffer.data(), int{buffer.size()}) != nullptr) {
        const QString point = row.mnt_dir[0] == '/' ? resolve(QFile::decodeName(row.mnt_dir)) : QString();
        const bool covers = point == u"/" || (!point.isEmpty() && (path + u'/').startsWith(point + u'/'));
        if (covers && (!deepest || point.size() > deepest->size()))
            deepest = point;
    }
    ::endmntent(rows);
    return deepest;
}

} // namespace

Result<void> checkMounted(const QString& directory)
{
    const auto withoutLinks = [](const QString& path) { return QFileInfo(path).canonicalFilePath(); };
    const QString path = withoutLinks(directory);
    const auto wanted = mountPointOf(path, "/etc/fstab", withoutLinks);
    const auto actual = mountPointOf(path, "/proc/self/mounts", [](const QString& point) { return point; });
    // A deeper mount is right, too: systemd gives a service its directory as a mount of its own.
    if (!wanted || !actual || actual->size() >= wanted->size())
        return {};
    return Error{Error::Kind::Io,
                 "The disk that /etc/fstab has for " + wanted->toStdString() +
                     " is not mounted, so the backup would be written to another disk. Mount it"};
}

} // namespace dsmsg::backup
