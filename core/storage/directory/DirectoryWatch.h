// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes and syncs to a deleted or replaced file still succeed, but the data is lost when the process ends.
// So a running node checks that the names in its directory still refer to the files that it has open.
#pragma once

#include <map>

#include <sys/types.h>

#include "core/base/Result.h"
#include "core/storage/directory/DataDirectory.h"

namespace dsmsg::storage {

class DirectoryWatch
{
public:
    /// `directory` must outlive this object.
    explicit DirectoryWatch(const DataDirectory& directory)
        : directory_(directory)
    {
    }

    /// Checks the files, in a few system calls. Io: a file that an earlier call saw was deleted or replaced.
    Result<void> look();

private:
    struct File
    {
        dev_t device;
        ino_t number;
        bool operator==(const File&) const = default;
    };
    bool isThere(const QString& path);

    const DataDirectory& directory_;
    std::map<QString, File> seen_;
    LogIndex state_; ///< the index of the state file that is watched
};

/// The error for a file at `path` that was deleted or replaced while the node was using it.
Error replacedUnderneath(const QString& path);

} // namespace dsmsg::storage
