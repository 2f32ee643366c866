// SPDX-License-Identifier: GPL-3.0-or-later
//
// SQLite has no call that gives the descriptor of a file, and closing a second one would release the locks
// that this process has on it. So the descriptor is noted when SQLite asks for the size of the file.
#include "core/storage/sqlite/Holes.h"

#include <algorithm>

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/stat.h>

namespace dsmsg::storage {

namespace {

using Stat = int (*)(int, void*);
Stat statBelow = nullptr;
thread_local int lastAsked = -1;

int noteAndStat(int file, void* found)
{
    lastAsked = file;
    return statBelow(file, found);
}

} // namespace

void watchDescriptors(sqlite3_vfs& vfs)
{
    statBelow = reinterpret_cast<Stat>(vfs.xGetSystemCall(&vfs, "fstat"));
    if (statBelow != nullptr)
        vfs.xSetSystemCall(&vfs, "fstat", reinterpret_cast<sqlite3_syscall_ptr>(noteAndStat));
}

int controlHoles(sqlite3_file* file, int operation, void* argument)
{
    constexpr std::int64_t blockBytes = 512; // the unit of st_blocks
    lastAsked = -1;
    sqlite3_int64 size = 0;
    if (file->pMethods->xFileSize(file, &size) != SQLITE_OK || lastAsked < 0)
        return SQLITE_NOTFOUND;
    if (operation == punchControl) {
        const ByteRange& range = *static_cast<const ByteRange*>(argument);
        const int failed =
            ::fallocate(lastAsked, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, range.at, range.bytes);
        return failed == 0 ? SQLITE_OK : SQLITE_NOTFOUND;
    }
    struct stat found = {};
    if (::fstat(lastAsked, &found) != 0)
        return SQLITE_NOTFOUND;
    *static_cast<std::int64_t*>(argument) = std::max<std::int64_t>(size - found.st_blocks * blockBytes, 0);
    return SQLITE_OK;
}

} // namespace dsmsg::storage
