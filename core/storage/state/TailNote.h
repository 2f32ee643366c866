// SPDX-License-Identifier: GPL-3.0-or-later
//
// The file `tail` names the last entry that was applied in memory (state/Tail.h). So a killed node can
// replay all that its clients have seen, even without a leader. The note is not synced: if it is missing or
// damaged, the node waits for a leader's commit index.
//
// It holds the ServerId, the entry's index and term (u64 each), and a checksum (u32); little-endian.
#pragma once

#include "core/messaging/Store.h"
#include "core/storage/log/LogStore.h"

namespace dsmsg::storage {

class TailNote
{
public:
    explicit TailNote(const DataDirectory& directory);

    void write(const raft::Entry& applied) const;
    /// The entries that were applied after the last one that the state has stored.
    std::vector<raft::EntryPtr> entriesAfter(LogIndex stored, LogStore& log) const;

private:
    std::string noteOf(const raft::Entry& entry) const;

    ServerId server_;
    Descriptor file_;
};

/// Applies the entries of the lost tail to `store`, as far as the disk has room.
Result<void> replayTail(std::span<const raft::EntryPtr> entries, messaging::Store& store);

} // namespace dsmsg::storage
