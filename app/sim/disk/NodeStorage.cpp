// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/disk/NodeStorage.h"

#include "core/state/snapshots/SnapshotSource.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/snapshots/SnapshotInstall.h"
#include "core/storage/snapshots/SnapshotStaging.h"

namespace dsmsg::testing {

NodeStorage::NodeStorage(std::uint64_t seed)
    : path_(QStringLiteral("/dsmsg-simulated-disk/%1").arg(seed, 16, 16, QLatin1Char('0')))
    , disk_(seed)
{
}

Result<void> NodeStorage::start()
{
    mount_ = std::make_unique<DiskMount>(disk_, path_);
    auto opened = open();
    if (!opened)
        stop();
    return opened;
}

Result<void> NodeStorage::open()
{
    auto directory = storage::DataDirectory::open(path_, "n1");
    if (!directory)
        return directory.error();
    directory_ = std::move(*directory);
    // Simulated entries are small and runs are short: about half of the entries go to files, a few to each.
    storage::LogStore::Options options;
    options.files = {.entryBytesLeast = 256, .fileBytes = 16U << 10};
    auto log = storage::LogStore::open(*directory_, options);
    if (!log)
        return log.error();
    log_ = std::move(*log);
    restored_ = log_->takeRestored();
    if (auto completed = storage::completeInstall(*directory_, restored_.base); !completed)
        return completed;
    return openState();
}

Result<void> NodeStorage::openState()
{
    auto state = storage::StateStore::open(*directory_);
    if (!state)
        return state.error();
    state_ = std::move(*state);
    auto reader = storage::openMessageReader(*directory_);
    if (!reader)
        return reader.error();
    reader_ = std::move(*reader);
    return {};
}

void NodeStorage::stop()
{
    reader_.reset();
    state_.reset();
    log_.reset();
    directory_.reset();
    mount_.reset();
}

void NodeStorage::kill()
{
    if (mount_)
        mount_->kill();
    stop();
}

void NodeStorage::cutPower()
{
    kill();
    disk_.cutPower();
}

Result<void> NodeStorage::stage(messaging::Store& whole)
{
    const auto staged = storage::exists(directory_->stagedFile(whole.applied().index));
    if (!staged || *staged)
        return staged ? Result<void>() : staged.error();
    if (auto discarded = storage::SnapshotStaging::discard(*directory_); !discarded)
        return discarded;
    auto staging = storage::SnapshotStaging::open(*directory_);
    if (!staging)
        return staging.error();
    const messaging::RecentRemovals none(0);
    messaging::SnapshotSource source(whole, none);
    for (storage::SnapshotStaging::Stored stored; !stored.finishedAt;) {
        const auto chunk = source.read(stored.position, messaging::chunkBytes);
        if (!chunk)
            return chunk.error();
        auto added = (*staging)->store(stored.position, messaging::encodeChunk(*chunk));
        if (!added)
            return added.error();
        stored = *added;
    }
    return {};
}

Result<void> NodeStorage::install(LogIndex index)
{
    if (directory_->stateIndex() == index)
        return {};
    reader_.reset();
    state_.reset();
    if (auto installed = storage::installStaged(*directory_, index); !installed)
        return installed;
    return openState();
}

Result<storage::Verification> NodeStorage::verify()
{
    const DiskMount mount(disk_, path_);
    return storage::verifyDirectory(path_);
}

} // namespace dsmsg::testing
