// SPDX-License-Identifier: GPL-3.0-or-later
//
// Handles a data directory that seems damaged: the node reads it once more, sets it aside for an operator to
// inspect, and starts again as a new incarnation.
#pragma once

#include <atomic>
#include <optional>

#include "core/base/Clock.h"
#include "core/storage/directory/DataDirectory.h"
#include "core/storage/log/MarkFile.h"

namespace dsmsg::storage {

/// Evicts the files of the directory from the page cache, as far as possible, so that the next read comes
/// from the disk. No database in it may be open in this process: SQLite would lose its locks.
void forgetCached(const QString& path);

/// Describes the damage after a start has `found` some. A start confirms its own findings by a second read.
/// Damage that a running node noted is unconfirmed, so this function reads all data again, which is slow.
/// None: the data is sound, and the note is withdrawn. An error leaves the question open: the directory
/// cannot be read, or `stopped` is true.
Result<std::optional<std::string>> examine(const QString& path, const std::string& found,
                                           const std::atomic<bool>& stopped);

/// Whether setAside() would lose nothing: the directory has no data, or a crash interrupted setAside().
Result<bool> holdsNothing(const QString& path);

/// The identity and the mark of a damaged directory. A field is unset if its file is missing or damaged.
struct Remains
{
    std::optional<ServerId> server;
    std::optional<Mark> mark;
};
/// Reads the Remains. Io: a file cannot be read at present, so the result would be incomplete.
Result<Remains> remainsOf(const QString& path);

/// Moves everything in the directory into `damaged-<n>/` inside it, with a file that says why and when,
/// removes older ones of the kind, and makes a fresh identity that joinsOnly(). Nothing may be open on it.
/// May be called again after a crash or a full disk: until it is done, DataDirectory::open() goes on saying
/// Corrupt. Refused: it is locked, or another node's.
Result<void> setAside(const QString& path, const std::string& nodeId, const std::string& why, UnixTime when);

} // namespace dsmsg::storage
