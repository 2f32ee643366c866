// SPDX-License-Identifier: GPL-3.0-or-later
//
// The layout of a database as an ordered list of steps; the last step's number is the layout's version, kept
// in SQLite's user_version. A file from a newer program is refused, never guessed at. A node takes the
// missing steps when it opens a database. Programs that only read one find it in any earlier layout.
#pragma once

#include <span>

#include <QLatin1String>

#include "core/base/Result.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

struct Migration
{
    int version = 0;   ///< ascending in the list, the first is 1
    QLatin1String sql; ///< statements, each ended by a semicolon; they must change the tables
    /// Only for the last steps: they wait for takeDeferredSteps(), so that earlier releases can open the
    /// file.
    bool isDeferred = false;
};

/// The version of the file, 0 without tables. The number has no checksum, so the tables must confirm it.
/// Refused: the number is higher than any in the list, and the tables are of none of its versions. Corrupt:
/// number and tables disagree in another way, or Database::checkHeader() fails. Writes nothing.
Result<std::int64_t> checkedVersion(Database& database, std::span<const Migration> migrations);
/// Applies every step after checkedVersion(), in one transaction.
Result<void> migrate(Database& database, std::span<const Migration> migrations);

/// Applies the deferred steps up to the version `through`, in the caller's transaction. From then on earlier
/// releases refuse the file as too new, instead of mistaking unknown fields for damage.
Result<void> takeDeferredSteps(Database& database, std::span<const Migration> migrations, int through);

/// From markTombstones() on, a state gives its tombstones the Marks of their messages.
Result<void> markTombstones(Database& database);
Result<bool> marksTombstones(Database& database);

std::span<const Migration> raftMigrations();
std::span<const Migration> stateMigrations();

} // namespace dsmsg::storage
