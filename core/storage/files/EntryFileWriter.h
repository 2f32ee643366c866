// SPDX-License-Identifier: GPL-3.0-or-later
//
// Appends the large entries of the log to the entry files. They are synced before their rows are committed,
// so a row never refers to data that a power cut can lose. A process never writes to a file of an earlier
// one. An entry that cannot go to a file for lack of space or of descriptors stays in the database.
#pragma once

#include "core/raft/Raft.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/files/EntryCatalog.h"
#include "core/storage/files/EntryFileSettings.h"

namespace dsmsg::storage {

class EntryFileWriter
{
public:
    EntryFileWriter(EntryFiles files, EntryCatalog& catalog, const EntryFileSettings& settings)
        : files_(std::move(files))
        , catalog_(catalog)
        , settings_(settings)
    {
    }

    /// `filed` are the entries of `log` that lie in files. Returns whether any entry files exist.
    Result<bool> load(const raft::Restored& log, std::span<const FiledEntry> filed);
    void setShortOfSpace(bool isShort) { isShortOfSpace_ = isShort; }

    /// Whether this entry, alone in the next transaction, can get a seal (Seals.h).
    bool canSeal(const raft::Entry& entry) const;

    // Begins a transaction of the log, whose last entry is now `last`. After a failure, call it again.
    void begin(LogIndex last);
    /// Writes the entry's data to a file, and returns where. None: the entry stays in the database.
    Result<std::optional<FileExtent>> append(const raft::Entry& entry);
    void truncateAfter(LogIndex last);
    /// Writes the seal, after append() and only if canSeal(). False: none was written, so sync the row.
    bool seal(const raft::Entry& entry, Term nodeTerm);
    Result<void> sync();
    void committed(LogIndex base);

    /// Lets the state free the space before the log's first entry. The base must be durable.
    void release() { catalog_.logRestsAt(committed_); }
    /// Fails with Io if the file that is being written was deleted.
    Result<void> check() const;

private:
    bool takes(const raft::Entry& entry) const;

    const EntryFiles files_;
    EntryCatalog& catalog_;
    const EntryFileSettings settings_;
    bool isShortOfSpace_ = false;
    Descriptor file_;      ///< the file of `committed_`, once it has an entry
    bool hasName_ = false; ///< the directory entry of `file_` is synced
    FilePlace committed_;  ///< where the next transaction begins
    FilePlace next_;       ///< where the next entry goes
    LogIndex kept_;        ///< the last old entry that this transaction has not truncated
    LogIndex lastFiled_;   ///< the entry of the log that ends at `committed_`; 0: none
    std::vector<FiledEntry> added_;
};

} // namespace dsmsg::storage
