// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the log and the state tell each other about the entry files. The log writes them, and lists where its
// entries lie. The state looks an entry up when it applies it. Only the state frees anything, and only before
// the place from which the log needs the files.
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
    /// The base of the log is durable, and its next entry goes to `next` or later.
    void logRestsAt(FilePlace next);
    /// The state refers to this many bytes from logsFrom() on.
    void stateShares(std::uint64_t bytes);
    /// Records the disk space that a file uses. None: the file is gone.
    void fileTakes(std::uint32_t file, std::optional<std::uint64_t> room);

    std::optional<FileExtent> find(LogIndex index, Term term) const;
    /// The log will never read or write before this place. File 0 until the first logRestsAt().
    FilePlace logsFrom() const;
    /// The numbers in [first, last] that have a file.
    std::vector<std::uint32_t> files(std::uint32_t first, std::uint32_t last) const;

    struct Room
    {
        std::uint64_t log = 0; ///< what only the log needs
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
    std::uint64_t room_ = 0; ///< their sum
};

} // namespace dsmsg::storage
