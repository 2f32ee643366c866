// SPDX-License-Identifier: GPL-3.0-or-later
//
// A lone large entry is durable after the sync of its file, because a seal at the end of its last block
// proves it. Its row in the log is committed without a second sync. If a power cut takes such rows, their
// entries are found again: each lies directly behind the previous entry that has a file.
//
// A seal is the entry's index (u64), length (u32) and a checksum (u32); little-endian. The checksum also
// covers the entry's term and the node's. A log is truncated only in a later term, so no truncated entry
// comes back.
#pragma once

#include "core/raft/Entry.h"
#include "core/storage/files/EntryCatalog.h"

namespace dsmsg::storage {

/// Whether its last block has room, and a second sync would be a noticeable part of its time.
bool isSealable(const raft::Entry& entry);
/// What follows the data of the entry, up to the end of the block.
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

/// The entries that continue the rows. `filed`: those of the rows that lie in files.
Result<std::vector<SealedEntry>> sealedAfter(const LogEnd& end, std::span<const FiledEntry> filed,
                                             const EntryFiles& files);

} // namespace dsmsg::storage
