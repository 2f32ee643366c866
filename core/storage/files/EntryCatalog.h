// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bookkeeping of the entry files, shared by the log and the state. The log writes the files, and records
// the location of each entry. The state looks an entry up when it applies it. Only the state frees space, and
// only before logsFrom().
#pragma once

#include <deque>
#include <map>
#include <mutex>
#include <span>

#include "core/base/Ids.h"
#include "core/storage/files/EntryFile.h"

namespace dsmsg::storage {

struct FiledEntry
{
    LogIndex index;
    Term term;
    FileExtent extent;
};

/// Any thread.
class EntryCatalog
{
public:
    /// After a commit of the log: its entries in (base, kept] remain, and `added` follow them.
    void logHas(LogIndex base, LogIndex kept, std::span<const FiledEntry> added);
    /// Reports that the base of the log is durable, and that its next entry goes to `next` or later.
    void logRestsAt(FilePlace next);
    /// Reports how many bytes from logsFrom() on the state refers to.
    void stateShares(std::uint64_t bytes);
    /// Records the disk space that a file uses. None: the file is gone.
    void fileTakes(std::uint32_t file, std::optional<std::uint64_t> room);

    std::optional<FileExtent> find(LogIndex index, Term term) const;
    /// The log will never read or write before this place. File 0 until the first logRestsAt().
    FilePlace logsFrom() const;
    /// The numbers of the existing files in [first, last].
    std::vector<std::uint32_t> files(std::uint32_t first, std::uint32_t last) const;

    struct Room
    {
        std::uint64_t log = 0; ///< bytes that only the log needs
        std::uint64_t state = 0;
    };
    Room room() const;

private:
    mutable std::mutex mutex_;
    std::deque<FiledEntry> entries_; ///< ascending in index and in place
    std::uint64_t entryBytes_ = 0;
    std::uint64_t sharedBytes_ = 0;
    FilePlace logsFrom_;
    std::map<std::uint32_t, std::uint64_t> rooms_;
    std::uint64_t room_ = 0; ///< the sum of `rooms_`
};

} // namespace dsmsg::storage
