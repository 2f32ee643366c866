// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides which writes of SQLite are buffered and combined: those to a write-ahead log until their
// transaction commits, and those to a database during a checkpoint. SQLite gets every error in time: before
// it counts a transaction as committed, or a page as copied.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>

#include "core/storage/sqlite/WriteRun.h"

namespace dsmsg::storage {

/// Buffers the writes of one connection to a write-ahead log (sqlite.org/fileformat2.html, 4).
class LogWrites
{
public:
    int write(sqlite3_file* file, WriteRun::Write write, const void* from, int bytes, sqlite3_int64 at);
    /// Flushes the buffer. Call it before any other operation on the file.
    int finish(sqlite3_file* file, WriteRun::Write write);
    /// Discards the buffer of an abandoned transaction, before another connection may write.
    void drop() { run_.drop(); }

private:
    WriteRun run_;
    sqlite3_int64 end_ = -1; ///< the end offset of the last write
    bool commits_ = false;   ///< the frame that was begun last completes a transaction
};

/// The last pages of a checkpoint, if writing them failed. SQLite does not get that error: it counts them as
/// copied, and reads them from the database file. All connections of the process to a database share one
/// instance.
class OwedPages
{
public:
    static std::shared_ptr<OwedPages> of(const std::string& database);

    bool any() const { return any_.load(std::memory_order_acquire); }
    void keep(WriteRun pages);
    /// Retries the write.
    int finish(sqlite3_file* file, WriteRun::Write write);
    void cover(void* to, int bytes, sqlite3_int64 at);
    sqlite3_int64 end(); ///< the file offset at which the pages end; 0 without pages

private:
    std::mutex mutex_;
    std::atomic<bool> any_ = false;
    WriteRun pages_;
};

/// Buffers the writes of one connection to a database file.
class PageWrites
{
public:
    explicit PageWrites(const std::string& database)
        : owed_(OwedPages::of(database))
    {
    }

    void beginCopying() { copies_ = true; }
    void endCopying(sqlite3_file* file, WriteRun::Write write);

    int write(sqlite3_file* file, WriteRun::Write write, const void* from, int bytes, sqlite3_int64 at);
    /// The pages whose write failed. Reads must include them; write them before a sync or a truncation.
    OwedPages& owed() { return *owed_; }

private:
    WriteRun run_;
    bool copies_ = false;
    std::shared_ptr<OwedPages> owed_;
};

} // namespace dsmsg::storage
