// SPDX-License-Identifier: GPL-3.0-or-later
//
// Mounts a Disk for the life of one simulated process: every file that core/storage opens in the directory is
// on that disk. The directory exists nowhere else.
#pragma once

#include <QString>

#include "app/sim/disk/DiskVfs.h"
#include "core/storage/faults/FaultVfs.h"

namespace dsmsg::testing {

class DiskMount
{
public:
    /// `path` must be absolute, and not used by another mount in this program. `disk` outlives the mount.
    DiskMount(Disk& disk, QString path);

    const QString& path() const { return path_; }
    /// Cuts off all access to the disk, so that open files can be closed as if the process had been killed.
    /// Destroy this object next.
    void kill() { faults_->faults()->die(); }

private:
    const QString path_;
    DiskVfs vfs_;
    std::unique_ptr<storage::FaultVfs> faults_;
};

} // namespace dsmsg::testing
