// SPDX-License-Identifier: GPL-3.0-or-later
//
// Combines SQLite's writes of adjacent pages into one system call. Writing 30 pages at once takes as long as
// five single writes.
#pragma once

#include <string>

#include <sqlite3.h>

namespace dsmsg::storage {

class WriteRun
{
public:
    /// As sqlite3_io_methods::xWrite.
    using Write = int (*)(sqlite3_file* file, const void* from, int bytes, sqlite3_int64 at);

    bool empty() const { return bytes_.empty(); }
    /// The file offset at which the run ends.
    sqlite3_int64 end() const { return at_ + static_cast<sqlite3_int64>(bytes_.size()); }

    /// Appends to the run. A write that is not adjacent flushes the run and begins a new one. After an error
    /// nothing was added.
    int add(sqlite3_file* file, Write write, const void* from, int bytes, sqlite3_int64 at);
    /// Writes the run and empties it. After an error the run is unchanged.
    int finish(sqlite3_file* file, Write write);
    void drop() { bytes_.clear(); }

    /// Copies the part of the run that overlaps this range of the file into `to`.
    void cover(void* to, int bytes, sqlite3_int64 at) const;

private:
    std::string bytes_;
    sqlite3_int64 at_ = 0;
};

} // namespace dsmsg::storage
