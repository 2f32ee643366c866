// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/tables/PartTable.h"

#include "core/base/Hash.h"
#include "core/base/Releases.h"
#include "core/storage/sqlite/Bytes.h"
#include "core/storage/sqlite/Migrations.h"

namespace dsmsg::storage {

PartTable::PartTable(Database& database)
    : database_(database)
    , replace_(database, QLatin1String("INSERT OR REPLACE INTO part (name, value, crc) VALUES (?, ?, ?)"))
    , remove_(database, QLatin1String("DELETE FROM part WHERE name = ?"))
    , between_(database,
               QLatin1String("SELECT name, value, crc FROM part WHERE name BETWEEN ? AND ? ORDER BY name"))
{
}

Result<bool> PartTable::exists()
{
    if (there_)
        return true;
    const auto there = database_.hasTable(QStringLiteral("part"));
    there_ = there && *there;
    return there;
}

Result<void> PartTable::set(const messaging::StatePart& part)
{
    if (part.value.empty())
        return remove_.run(rawBlob(part.key));
    if (const auto* mark = std::ranges::find(messaging::releaseMarks, part.key, &messaging::ReleaseMark::key);
        mark != messaging::releaseMarks.end()) {
        const int layout = formatsOf(mark->release).state;
        if (auto marked = takeDeferredSteps(database_, stateMigrations(), layout); !marked)
            return marked;
    }
    return replace_.run(rawBlob(part.key), rawBlob(part.value), qint64(crc32(part.value, crc32(part.key))));
}

Result<std::vector<messaging::StatePart>> PartTable::all()
{
    return between(std::string(1, '\0'), "\xff");
}

Result<std::vector<messaging::StatePart>> PartTable::between(const std::string& first,
                                                             const std::string& last)
{
    const auto there = exists();
    if (!there)
        return there.error();
    if (!*there)
        return std::vector<messaging::StatePart>();
    return rowsOf<messaging::StatePart>(
        between_,
        [this]() -> Result<messaging::StatePart> {
            const QByteArray key = between_.bytes(0);
            const QByteArray value = between_.bytes(1);
            if (between_.integer(2) != std::int64_t{crc32(viewOf(value), crc32(viewOf(key)))})
                return Error{Error::Kind::Corrupt,
                             database_.path().toStdString() + ": the stored state of queues is damaged"};
            return messaging::StatePart{std::string(viewOf(key)), std::string(viewOf(value))};
        },
        rawBlob(first), rawBlob(last));
}

} // namespace dsmsg::storage
