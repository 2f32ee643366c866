// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/TimeNote.h"

#include <QFile>
#include <QList>

#include "core/base/Hash.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/faults/FaultVfs.h"

namespace dsmsg::node {

namespace {

constexpr qint64 noteBytesMax = 256;

QString noteFile(const storage::DataDirectory& directory)
{
    return directory.path() + QStringLiteral("/time");
}

/// An id that changes with each boot; empty where the system has none.
QByteArray bootId()
{
    QFile file(QStringLiteral("/proc/sys/kernel/random/boot_id"));
    return file.open(QIODevice::ReadOnly) ? file.read(noteBytesMax).trimmed() : QByteArray();
}

} // namespace

Result<void> writeTimeNote(const storage::DataDirectory& directory, const timesync::ProvenTime::Note& note)
{
    if (const auto faults = storage::FaultVfs::faultsOf(directory.raftDatabase()); faults && faults->dead())
        return Error{Error::Kind::Io, "the node was killed"};
    const QByteArrayList fields{QByteArray::number(qint64(note.time.time_since_epoch().count())),
                                QByteArray::number(qint64(note.at.time_since_epoch().count())),
                                QByteArray::number(qint64(note.doubted.count())),
                                QByteArray::number(int(note.counted)), bootId()};
    const std::string text = fields.join(' ').toStdString();
    return storage::replaceFile(noteFile(directory), text + ' ' + std::to_string(crc32(text)) + '\n');
}

std::optional<replica::TimeNote> readTimeNote(const storage::DataDirectory& directory)
{
    const auto text = storage::readSmallFile(noteFile(directory), noteBytesMax);
    QByteArrayList fields = text ? text->trimmed().split(' ') : QByteArrayList();
    if (fields.size() != 6)
        return std::nullopt;
    const QByteArray checksum = fields.takeLast();
    if (checksum != QByteArray::number(crc32(fields.join(' ').toStdString())))
        return std::nullopt;
    qint64 figures[4] = {};
    for (qsizetype i = 0; i < 4; ++i) {
        bool isNumber = false;
        figures[i] = fields[i].toLongLong(&isNumber);
        if (!isNumber)
            return std::nullopt;
    }
    const QByteArray boot = bootId();
    return replica::TimeNote{{UnixTime(Duration(figures[0])), Instant(Duration(figures[1])),
                              Duration(figures[2]), figures[3] != 0},
                             !boot.isEmpty() && fields[4] == boot};
}

} // namespace dsmsg::node
