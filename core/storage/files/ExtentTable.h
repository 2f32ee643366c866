// SPDX-License-Identifier: GPL-3.0-or-later
//
// The extents to which rows of the state refer, by position. Unlisted extents are freed, so a missing row
// would lose messages. Therefore a second table has a checksum of each file's rows.
#pragma once

#include <set>

#include "core/storage/files/EntryFile.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

class ExtentTable
{
public:
    explicit ExtentTable(Database& database);

    // Inside a transaction.
    Result<void> add(const FileExtent& extent);
    Result<void> remove(const FileExtent& extent);

    /// The extents in `file`, ascending. Corrupt: they do not match the file's checksum.
    Result<std::vector<FileExtent>> of(std::uint32_t file);
    Result<std::uint64_t> bytesFrom(FilePlace place);

    /// The removals since the last takeRemoved(), including those that were rolled back.
    struct Removed
    {
        std::set<std::uint32_t> files;
        std::uint64_t bytes = 0;
    };
    std::uint64_t removedBytes() const { return removed_.bytes; }
    Removed takeRemoved() { return std::exchange(removed_, {}); }

private:
    Result<void> addToSum(std::uint32_t file, std::int64_t change);

    Database& database_;
    Statement insert_;
    Statement remove_;
    Statement between_;
    Statement bytesFrom_;
    Statement sum_;
    Statement addToSum_;
    Statement removeSum_;
    Removed removed_;
};

} // namespace dsmsg::storage
