// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/sqlite/WalLocks.h"

#include <sqlite3.h>

namespace dsmsg::storage {

int WalLocks::change(sqlite3_file* file, int offset, int count, int flags)
{
    constexpr int checkpointLock = 1;
    constexpr int firstLogReader = 4; // the reader before it uses only the database file
    const auto below = file->pMethods->xShmLock;
    const bool takes = (flags & SQLITE_SHM_LOCK) != 0;
    const bool isReset = offset == firstLogReader && offset + count == SQLITE_SHM_NLOCK;
    if (isReset && takes && purpose_ == Purpose::None) {
        const int code = below(file, checkpointLock, 1, SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE);
        if (code != SQLITE_OK)
            return code;
        purpose_ = Purpose::Reset;
    }
    const int code = below(file, offset, count, flags);
    const bool holds = takes && code == SQLITE_OK;
    if (isReset && !holds && purpose_ == Purpose::Reset) {
        below(file, checkpointLock, 1, SQLITE_SHM_UNLOCK | SQLITE_SHM_EXCLUSIVE);
        purpose_ = Purpose::None;
    }
    if (offset == checkpointLock)
        purpose_ = holds ? Purpose::Checkpoint : Purpose::None;
    return code;
}

} // namespace dsmsg::storage
