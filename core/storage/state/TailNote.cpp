// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/state/TailNote.h"

#include <fcntl.h>
#include <unistd.h>

#include "core/base/Hash.h"
#include "core/state/StateMachine.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

TailNote::TailNote(const DataDirectory& directory)
    : server_(directory.server())
    , file_(directory.path() + QLatin1String("/tail"), O_RDWR | O_CREAT)
{
}

std::string TailNote::noteOf(const raft::Entry& entry) const
{
    std::string note;
    for (const std::uint64_t value : {server_.value, entry.index.value, entry.term.value})
        appendLittle(note, value);
    appendLittle(note, crc32(note));
    return note;
}

void TailNote::write(const raft::Entry& applied) const
{
    // Bypasses FileCalls, so that no injected fault is spent on a write whose failure is ignored.
    const std::string note = noteOf(applied);
    std::ignore = ::pwrite(file_.get(), note.data(), note.size(), 0);
}

std::vector<raft::EntryPtr> TailNote::entriesAfter(LogIndex stored, LogStore& log) const
{
    constexpr std::size_t bytesMax = std::size_t{8} << 20; // more than a tail holds
    std::string note = noteOf({});
    std::ignore = ::pread(file_.get(), note.data(), note.size(), 0);
    const LogIndex index(loadLittle<std::uint64_t>(&note[sizeof server_.value]));
    if (index <= stored)
        return {};
    if (const auto last = log.read(index, index, 0); !last || noteOf(*last->front()) != note)
        return {};
    auto entries = log.read(stored.next(), index, bytesMax);
    return entries ? std::move(*entries) : std::vector<raft::EntryPtr>();
}

Result<void> replayTail(std::span<const raft::EntryPtr> entries, messaging::Store& store)
{
    if (entries.empty())
        return {};
    const auto applied = messaging::StateMachine(store).apply(entries, [] { return false; });
    return applied || applied.error().kind == Error::Kind::DiskFull ? Result<void>() : applied.error();
}

} // namespace dsmsg::storage
