// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/files/EntryCatalog.h"

#include <algorithm>

namespace dsmsg::storage {

void EntryCatalog::logHas(LogIndex base, LogIndex kept, std::span<const FiledEntry> added)
{
    const std::lock_guard lock(mutex_);
    for (; !entries_.empty() && entries_.back().index > kept; entries_.pop_back())
        entryBytes_ -= entries_.back().extent.bytes;
    for (const FiledEntry& entry : added) {
        entries_.push_back(entry);
        entryBytes_ += entry.extent.bytes;
    }
    for (; !entries_.empty() && entries_.front().index <= base; entries_.pop_front())
        entryBytes_ -= entries_.front().extent.bytes;
}

void EntryCatalog::logRestsAt(FilePlace next)
{
    const std::lock_guard lock(mutex_);
    logsFrom_ = entries_.empty() ? next : entries_.front().extent.place;
}

void EntryCatalog::stateShares(std::uint64_t bytes)
{
    const std::lock_guard lock(mutex_);
    sharedBytes_ = bytes;
}

void EntryCatalog::fileTakes(std::uint32_t file, std::optional<std::uint64_t> room)
{
    const std::lock_guard lock(mutex_);
    std::uint64_t& noted = rooms_[file];
    room_ = room_ - noted + room.value_or(0);
    if (room)
        noted = *room;
    else
        rooms_.erase(file);
}

std::optional<FileExtent> EntryCatalog::find(LogIndex index, Term term) const
{
    const std::lock_guard lock(mutex_);
    const auto found = std::ranges::lower_bound(entries_, index, {}, &FiledEntry::index);
    if (found == entries_.end() || found->index != index || found->term != term)
        return std::nullopt;
    return found->extent;
}

FilePlace EntryCatalog::logsFrom() const
{
    const std::lock_guard lock(mutex_);
    return logsFrom_;
}

std::vector<std::uint32_t> EntryCatalog::files(std::uint32_t first, std::uint32_t last) const
{
    const std::lock_guard lock(mutex_);
    std::vector<std::uint32_t> found;
    for (auto each = rooms_.lower_bound(first); each != rooms_.end() && each->first <= last; ++each)
        found.push_back(each->first);
    return found;
}

EntryCatalog::Room EntryCatalog::room() const
{
    const std::lock_guard lock(mutex_);
    const std::uint64_t log = std::min(room_, entryBytes_ - std::min(entryBytes_, sharedBytes_));
    return {log, room_ - log};
}

} // namespace dsmsg::storage
