// SPDX-License-Identifier: GPL-3.0-or-later
//
// What open() must establish before a node may vote: that raft.db holds what it held. The log is whole, its
// terms are what the term runs say, the newest entries carry a right CRC, and nothing is behind the mark.
// Older entries' CRCs are checked when they are read and by the scrub.
#pragma once

#include "core/base/Result.h"
#include "core/raft/Raft.h"
#include "core/storage/files/Seals.h"
#include "core/storage/log/BaseRow.h"
#include "core/storage/log/EntryTable.h"
#include "core/storage/log/HardStateRow.h"
#include "core/storage/log/MarkFile.h"

namespace dsmsg::storage {

/// Migrates the log to the current layout. Migrating writes, and if SQLite sees only the beginning of a
/// damaged WAL, a write destroys the rest. So a log that holds less than its mark requires is Corrupt, and is
/// left unchanged.
Result<void> migrateLog(Database& database, const Mark& mark);

struct RecoveredLog : raft::Restored
{
    std::vector<FiledEntry> filed;   ///< the entries that have a row, and their data in a file
    std::vector<SealedEntry> sealed; ///< the last entries, which have no row
};

Result<RecoveredLog> recoverLog(EntryTable& entries, BaseRow& base, HardStateRow& hardState, const Mark& mark,
                                std::size_t tailBytesMax);

} // namespace dsmsg::storage
