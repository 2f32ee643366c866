// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps a writer from resetting the write-ahead log while another connection runs a checkpoint.
//
// Before 3.51.3, such a checkpoint counts frames of the new log as copied, and their pages never reach the
// database file (sqlite.org/wal.html#walresetbug). A reset needs the locks of all readers of the log
// (sqlite.org/walformat.html, 2.3.1). Here it also needs the checkpoint lock, which a checkpoint holds from
// before it reads the log's header. A writer that does not get the locks appends to the log without waiting.
#pragma once

#include <cstdint>

struct sqlite3_file;

namespace dsmsg::storage {

/// The locks of one connection on the WAL index.
class WalLocks
{
public:
    /// Like xShmLock of `file`.
    int change(sqlite3_file* file, int offset, int count, int flags);

private:
    /// Why this connection holds the checkpoint lock.
    enum class Purpose : std::uint8_t
    {
        None,
        Checkpoint, ///< SQLite has asked for it; such a checkpoint may reset the log itself
        Reset
    };

    Purpose purpose_ = Purpose::None;
};

} // namespace dsmsg::storage
