// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/files/EntryFileWriter.h"

#include <algorithm>
#include <cerrno>

#include <fcntl.h>

#include "core/messaging/compat/CommandVersions.h"
#include "core/storage/directory/DirectoryWatch.h"
#include "core/storage/faults/FaultVfs.h"
#include "core/storage/files/Seals.h"

namespace dsmsg::storage {

namespace {

constexpr std::uint32_t offsetMax = 1U << 31;

} // namespace

Result<bool> EntryFileWriter::load(const raft::Restored& log, std::span<const FiledEntry> filed)
{
    const auto numbers = files_.list();
    if (!numbers)
        return numbers.error();
    FilePlace last;
    for (const FiledEntry& entry : filed) {
        const FilePlace place = entry.extent.place;
        if (!std::ranges::binary_search(*numbers, place.file))
            return Error{Error::Kind::Corrupt, files_.pathOf(place.file).toStdString() + " is missing"};
        if (place <= std::exchange(last, place))
            return Error{Error::Kind::Corrupt,
                         "The place of entry " + std::to_string(entry.index.value) + " is damaged"};
    }
    for (const std::uint32_t number : *numbers)
        catalog_.fileTakes(number, sizeOf(files_.pathOf(number)).value_or(FileSize()).room);
    catalog_.logHas(log.base.index, LogIndex(), filed);
    committed_ = {numbers->empty() ? 1 : numbers->back() + 1, 0};
    return !numbers->empty();
}

void EntryFileWriter::begin(LogIndex last)
{
    if (committed_.offset >= settings_.fileBytes) {
        committed_ = {committed_.file + 1, 0};
        file_ = {};
        hasName_ = false;
        lastFiled_ = {};
    }
    next_ = committed_;
    kept_ = last;
    added_.clear();
}

bool EntryFileWriter::takes(const raft::Entry& entry) const
{
    return entry.kind == raft::EntryKind::Command && entry.data.size() >= settings_.entryBytesLeast &&
           entry.data.size() <= extentBytesMax && next_.offset < offsetMax && !isShortOfSpace_;
}

Result<std::optional<FileExtent>> EntryFileWriter::append(const raft::Entry& entry)
{
    const std::optional<FileExtent> none;
    if (!takes(entry))
        return none;
    const QString path = files_.pathOf(next_.file);
    if (!file_.valid())
        file_ = Descriptor(path, O_WRONLY | O_CREAT);
    const auto faults = FaultVfs::faultsOf(path);
    if (!file_.valid() || (faults && !faults->mayGrow(entry.data.size())))
        return none;
    if (!file_.writeAll(entry.data, next_.offset)) {
        const Error error = systemError("write", path, errno);
        if (error.kind != Error::Kind::DiskFull)
            return error;
        file_.truncate(next_.offset); // frees the partial write, because the database needs the space
        return none;
    }
    const FileExtent extent{next_, static_cast<std::uint32_t>(entry.data.size())};
    next_.offset = static_cast<std::uint32_t>(extent.end());
    added_.push_back({entry.index, entry.term, extent});
    return std::optional(extent);
}

bool EntryFileWriter::canSeal(const raft::Entry& entry) const
{
    // Release 1.0 does not look for seals after a power cut.
    return lastFiled_ && committed_.offset < settings_.fileBytes && takes(entry) && isSealable(entry) &&
           !messaging::allowsDowngrade(entry.data);
}

bool EntryFileWriter::seal(const raft::Entry& entry, Term nodeTerm)
{
    return !added_.empty() &&
           file_.writeAll(sealOf(entry, nodeTerm), off_t{committed_.offset} + added_.back().extent.bytes);
}

void EntryFileWriter::truncateAfter(LogIndex last)
{
    kept_ = std::min(kept_, last);
    std::erase_if(added_, [last](const FiledEntry& entry) { return entry.index > last; });
}

/// Fails with Io even on a full disk, to prevent a retry: a second sync may succeed without the data.
Result<void> EntryFileWriter::sync()
{
    if (next_ == committed_)
        return {};
    const QString path = files_.pathOf(next_.file);
    if (file_.sync() != 0)
        return Error{Error::Kind::Io, systemError("sync", path, errno).text};
    catalog_.fileTakes(next_.file, sizeOf(path).value_or(FileSize()).room);
    if (hasName_)
        return {};
    if (const auto synced = syncDirectory(files_.directory()); !synced)
        return Error{Error::Kind::Io, synced.error().text};
    hasName_ = true;
    return {};
}

void EntryFileWriter::committed(LogIndex base)
{
    if (!added_.empty() && added_.back().extent.end() == next_.offset)
        lastFiled_ = added_.back().index;
    else if (next_ != committed_ || kept_ < lastFiled_)
        lastFiled_ = {};
    lastFiled_ = lastFiled_ > base ? lastFiled_ : LogIndex();
    committed_ = next_;
    catalog_.logHas(base, kept_, added_);
}

Result<void> EntryFileWriter::check() const
{
    const QString path = files_.pathOf(committed_.file);
    if (const auto there = file_.valid() ? exists(path) : true; there && !*there)
        return replacedUnderneath(path);
    return {};
}

} // namespace dsmsg::storage
