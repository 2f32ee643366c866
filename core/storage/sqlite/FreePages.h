// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives the free pages of a database back to the file system, as holes. SQLite never reads a leaf of its free
// list, and fills it like any other page. So the file keeps its length and its format, and no page has to
// move.
//
// Only a checkpoint writes the database file. After a complete one, the file is the state of a durable
// commit, and no reader is behind it. Until the next checkpoint its free pages are unused, whatever the
// writer does meanwhile: a page that it fills again lies in the WAL.
#pragma once

#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

class FreePages
{
public:
    enum class Need : std::uint8_t
    {
        Usual,
        Urgent ///< the disk is below its reserve
    };

    /// Reports the current page counts of the database. Call it about once a second.
    void look(const Database::Pages& pages, Need need);
    /// Whether many pages have been free for a while. Pages that are reused within seconds are not released.
    bool areSpare() const;
    /// Punches holes for some free pages. Call it only between a complete checkpoint and the next one.
    void release(Database& database);

private:
    int looksWithSpare_ = 0;
    std::uint64_t freeBytes_ = 0;    ///< at the last look
    std::uint64_t freeWhenDone_ = 0; ///< at the end of the last release
    std::size_t releasedTrunks_ = 0; ///< from the end of the free list
};

} // namespace dsmsg::storage
