// SPDX-License-Identifier: GPL-3.0-or-later
//
// A seal saves a sync when a transaction has only one large entry. It is a trailer in the entry's last block,
// which proves that the entry is complete. So only the file is synced, and not the row in the log. If a power
// cut loses such rows, recovery finds each entry directly after the previous one in the file.
//
// A seal is the entry's index (u64), length (u32) and a checksum (u32); little-endian. The checksum also
// covers the entry's term and the node's. A log is truncated only in a later term, so no truncated entry
// comes back.
#pragma once

#include "core/raft/Entry.h"
#include "core/storage/files/EntryCatalog.h"

namespace dsmsg::storage {

/// Whether the entry's last block has room for a seal, and the entry is so small that one sync matters.
bool isSealable(const raft::Entry& entry);
/// The padding and the seal that fill the entry's last block.
std::string sealOf(const raft::Entry& entry, Term nodeTerm);

struct SealedEntry
{
    raft::EntryPtr entry;
    FileExtent extent;
};

/// Where the rows of a log end.
struct LogEnd
{
    LogIndex index;
    Term term;
    Term nodeTerm;
};

/// Recovers the sealed entries after the log's last row. `filed`: the entries in files that have rows.
Result<std::vector<SealedEntry>> sealedAfter(const LogEnd& end, std::span<const FiledEntry> filed,
                                             const EntryFiles& files);

} // namespace dsmsg::storage
