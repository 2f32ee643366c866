// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kernel keeps SQLite's unsynced writes for many seconds, and the next sync of any file then waits for
// all of them. So writeback starts for each half megabyte as soon as it is written.
#pragma once

struct sqlite3_vfs;

namespace dsmsg::storage {

/// Turns on early writeback for all files that the process writes through `vfs`, or through a VFS that shares
/// its system calls. Call it once.
void sendWritesEarly(sqlite3_vfs& vfs);

/// While this object lives, its thread waits for the writeback of each piece, so that the disk stays
/// responsive for other threads.
class BlockingWriteback
{
public:
    BlockingWriteback();
    ~BlockingWriteback();
    BlockingWriteback(const BlockingWriteback&) = delete;
    BlockingWriteback& operator=(const BlockingWriteback&) = delete;
};

} // namespace dsmsg::storage
