// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/files/ExtentTable.h"

#include <array>

#include "core/base/Hash.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

namespace {

/// An extent's share of its file's checksum. Never 0, so that only a file without rows has the sum 0.
std::int64_t checksum(const FileExtent& extent)
{
    std::array<char, 12> fields{};
    storeLittle(fields.data(), extent.place.packed());
    storeLittle(&fields[8], extent.bytes);
    return std::int64_t{crc32({fields.data(), fields.size()})} + 1;
}

qint64 keyOf(FilePlace place)
{
    return toSql(place.packed());
}

} // namespace

ExtentTable::ExtentTable(Database& database)
    : database_(database)
    , insert_(database, QLatin1String("INSERT INTO extent (place, bytes) VALUES (?, ?)"))
    , remove_(database, QLatin1String("DELETE FROM extent WHERE place = ?"))
    , between_(database, QLatin1String("SELECT place, bytes FROM extent WHERE place BETWEEN ? AND ?"
                                       " ORDER BY place"))
    , bytesFrom_(database, QLatin1String("SELECT total(bytes) FROM extent WHERE place >= ?"))
    , sum_(database, QLatin1String("SELECT crc FROM extent_sum WHERE file = ?"))
    , addToSum_(database, QLatin1String("INSERT INTO extent_sum (file, crc) VALUES (?, ?)"
                                        " ON CONFLICT (file) DO UPDATE SET crc = crc + excluded.crc"))
    , removeSum_(database, QLatin1String("DELETE FROM extent_sum WHERE file = ? AND crc = 0"))
{
}

Result<void> ExtentTable::add(const FileExtent& extent)
{
    if (auto inserted = insert_.run(keyOf(extent.place), qint64{extent.bytes}); !inserted)
        return inserted;
    return addToSum(extent.place.file, checksum(extent));
}

Result<void> ExtentTable::remove(const FileExtent& extent)
{
    removed_.files.insert(extent.place.file);
    removed_.bytes += extent.bytes;
    if (auto removed = remove_.run(keyOf(extent.place)); !removed)
        return removed;
    if (auto summed = addToSum(extent.place.file, -checksum(extent)); !summed)
        return summed;
    return removeSum_.run(qint64{extent.place.file});
}

Result<void> ExtentTable::addToSum(std::uint32_t file, std::int64_t change)
{
    return addToSum_.run(qint64{file}, qint64{change});
}

Result<std::vector<FileExtent>> ExtentTable::of(std::uint32_t file)
{
    std::vector<FileExtent> extents;
    if (const auto there = database_.hasTable(QStringLiteral("extent")); !there || !*there)
        return there ? Result<std::vector<FileExtent>>(extents) : there.error();
    std::int64_t sum = 0;
    const Finisher rows(between_);
    auto more = between_.first(keyOf({file, 0}), keyOf({file, UINT32_MAX}));
    for (; more && *more; more = between_.next()) {
        extents.push_back({FilePlace::unpack(fromSql(between_.integer(0))),
                           static_cast<std::uint32_t>(between_.integer(1))});
        sum += checksum(extents.back());
    }
    const Finisher row(sum_);
    const auto found = more ? sum_.first(qint64{file}) : more;
    if (!found)
        return found.error();
    if (sum != (*found ? sum_.integer(0) : 0))
        return Error{Error::Kind::Corrupt, database_.path().toStdString() + ": the list of entry file " +
                                               std::to_string(file) + " is damaged"};
    return extents;
}

Result<std::uint64_t> ExtentTable::bytesFrom(FilePlace place)
{
    const Finisher finisher(bytesFrom_);
    const auto there = database_.hasTable(QStringLiteral("extent"));
    const auto found = there && *there ? bytesFrom_.first(keyOf(place)) : there;
    if (!found)
        return found.error();
    return *found ? fromSql(bytesFrom_.integer(0)) : 0;
}

} // namespace dsmsg::storage
