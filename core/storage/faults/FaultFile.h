// SPDX-License-Identifier: GPL-3.0-or-later
//
// A file of a FaultVfs is a FaultFile followed by the file of the VFS below, to which every call goes on:
// SQLite allocates both at once (szOsFile).
#pragma once

#include <sqlite3.h>

#include "core/storage/faults/DiskFaults.h"
#include "core/storage/sqlite/GatheredWrites.h"
#include "core/storage/sqlite/ReadAhead.h"
#include "core/storage/sqlite/WalLocks.h"

namespace dsmsg::storage {

struct FaultFile
{
    sqlite3_file base; ///< first: SQLite sees only this
    DiskFaults* faults;
    PageWrites* pages; ///< set for a database file; null for all other files
    LogWrites* log;    ///< shared by a database file, which owns it, and its write-ahead log
    ReadAhead* ahead;  ///< same
    WalLocks locks;    ///< used only for a database file
};
static_assert(sizeof(FaultFile) % 8 == 0, "the real file follows right behind, as SQLite would align it");

inline constexpr int faultMethodsVersion = 3; ///< the underlying file must support this version
extern const sqlite3_io_methods faultMethods;

inline FaultFile* faultFile(sqlite3_file* file)
{
    return reinterpret_cast<FaultFile*>(file);
}

inline sqlite3_file* fileBelow(sqlite3_file* file)
{
    return reinterpret_cast<sqlite3_file*>(faultFile(file) + 1);
}

} // namespace dsmsg::storage
