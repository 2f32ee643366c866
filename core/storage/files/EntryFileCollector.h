// SPDX-License-Identifier: GPL-3.0-or-later
//
// Garbage collection of the entry files: deletes a file, or punches holes into it, where neither the log nor
// the state refers to it.
//
// Garbage is found first, and freed after the next complete checkpoint of the state. Then no power cut brings
// back a row that refers to it. And no reader has such a row, because a reader holds up the checkpoint.
#pragma once

#include <deque>

#include "core/storage/files/EntryCatalog.h"
#include "core/storage/files/ExtentTable.h"
#include "core/storage/sqlite/WalUpkeep.h"

namespace dsmsg::storage {

/// Use the collector only between transactions of the state.
class EntryFileCollector
{
public:
    EntryFileCollector(EntryFiles files, EntryCatalog& catalog, ExtentTable& extents, WalUpkeep& wal)
        : files_(std::move(files))
        , catalog_(catalog)
        , extents_(extents)
        , wal_(wal)
    {
    }

    /// Looks for garbage in some of the files that have changed; about once a second.
    Result<void> look();
    bool hasWork() const;
    /// Frees some garbage of one file. If none is known and much was removed, calls look() instead.
    Result<void> step();

private:
    struct Garbage
    {
        std::uint32_t file = 0;
        std::optional<ByteRange> hole; ///< none: the whole file
    };

    Result<void> lookAt(std::uint32_t file);
    void free(const Garbage& garbage);

    const EntryFiles files_;
    EntryCatalog& catalog_;
    ExtentTable& extents_;
    WalUpkeep& wal_;
    FilePlace logsFrom_; ///< at the last look
    std::set<std::uint32_t> changed_;
    std::deque<Garbage> garbage_;
    WalUpkeep::Ticket checkpoint_ = 0; ///< `garbage_` is freed after this checkpoint
};

} // namespace dsmsg::storage
