// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/files/EntryFileCollector.h"

#include <fcntl.h>

#include "core/storage/directory/SystemFiles.h"
#include "core/storage/faults/FaultVfs.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

namespace {

constexpr int filesPerLook = 32;
constexpr int fileHolesPerStep = 32;
/// After so many removed bytes, garbage is collected early. A removal copies the rest of its rows into the
/// database, so their old space must be freed soon.
constexpr std::uint64_t muchRemovedBytes = 32U << 20;
/// Holes are punched into a file when they free at least 1/N of it.
constexpr std::uint64_t garbagePartLeast = 8;

} // namespace

Result<void> EntryFileCollector::look()
{
    const FilePlace logsFrom = catalog_.logsFrom();
    if (logsFrom.file == 0 || catalog_.files(logsFrom.file, logsFrom.file).empty())
        catalog_.stateShares(0);
    else if (const auto shared = extents_.bytesFrom(logsFrom))
        catalog_.stateShares(*shared);
    else
        return shared.error();
    if (!garbage_.empty())
        return {};
    changed_.merge(extents_.takeRemoved().files);
    if (logsFrom != logsFrom_) {
        const std::vector<std::uint32_t> passed = catalog_.files(logsFrom_.file, logsFrom.file);
        changed_.insert(passed.begin(), passed.end());
        logsFrom_ = logsFrom;
    }
    changed_.erase(changed_.upper_bound(logsFrom_.file), changed_.end()); // the log still needs these
    for (int files = 0; files < filesPerLook && !changed_.empty(); ++files) {
        if (auto looked = lookAt(changed_.extract(changed_.begin()).value()); !looked)
            return looked;
    }
    if (!garbage_.empty())
        checkpoint_ = wal_.askForCheckpoint();
    return {};
}

Result<void> EntryFileCollector::lookAt(std::uint32_t file)
{
    auto needed = extents_.of(file);
    if (!needed)
        return needed.error();
    const bool isLogs = file == logsFrom_.file;
    if (needed->empty() && !isLogs) {
        garbage_.push_back({file, std::nullopt});
        return {};
    }
    const FileSize size = sizeOf(files_.pathOf(file)).value_or(FileSize());
    const std::uint64_t end = isLogs ? logsFrom_.offset : wholeBlocks(size.length);
    std::vector<Garbage> holes;
    std::uint64_t at = 0;
    std::uint64_t neededBytes = wholeBlocks(size.length);
    const auto holeUntil = [&](std::uint64_t next) {
        if (next <= at)
            return;
        holes.push_back({file, ByteRange{toSql(at), toSql(next - at)}});
        neededBytes -= std::min(neededBytes, next - at);
    };
    for (const FileExtent& extent : *needed) {
        holeUntil(std::min(extent.begin(), end));
        at = extent.end();
    }
    holeUntil(end);
    if (size.room > neededBytes && size.room - neededBytes >= size.room / garbagePartLeast)
        garbage_.insert(garbage_.end(), holes.begin(), holes.end());
    return {};
}

bool EntryFileCollector::hasWork() const
{
    return garbage_.empty() ? extents_.removedBytes() >= muchRemovedBytes : wal_.hasMade(checkpoint_);
}

Result<void> EntryFileCollector::step()
{
    if (!hasWork())
        return {};
    if (garbage_.empty())
        return look();
    const std::uint32_t file = garbage_.front().file;
    const QString path = files_.pathOf(file);
    const std::uint64_t before = sizeOf(path).value_or(FileSize()).room;
    for (int holes = 0; holes < fileHolesPerStep && !garbage_.empty() && garbage_.front().file == file;
         ++holes) {
        free(garbage_.front());
        garbage_.pop_front();
    }
    const std::optional<FileSize> after = sizeOf(path);
    catalog_.fileTakes(file, after ? std::optional(after->room) : std::nullopt);
    if (const auto faults = FaultVfs::faultsOf(path))
        faults->giveBack(before - std::min(before, after.value_or(FileSize()).room));
    return {};
}

/// Deletes the file, or punches the hole. A failure only wastes disk space until the next start retries.
void EntryFileCollector::free(const Garbage& garbage)
{
    const QString path = files_.pathOf(garbage.file);
    if (!garbage.hole)
        static_cast<void>(removeFile(path));
    else if (const Descriptor file(path, O_WRONLY); file.valid())
        file.punch(garbage.hole->at, garbage.hole->bytes);
}

} // namespace dsmsg::storage
