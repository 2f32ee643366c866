// SPDX-License-Identifier: GPL-3.0-or-later
//
// The SQLite VFS for a Disk (sqlite.org/vfs.html). It returns the same error codes as SQLite's Unix VFS, even
// misleading ones, because the product's handling of them is under test, too.
#pragma once

#include <map>
#include <memory>

#include <QByteArray>

#include "app/sim/disk/Disk.h"
#include "app/sim/disk/DiskLocks.h"

struct sqlite3_vfs;

namespace dsmsg::testing {

class DiskVfs
{
public:
    /// `disk` outlives it.
    explicit DiskVfs(Disk& disk);
    ~DiskVfs();
    DiskVfs(const DiskVfs&) = delete;
    DiskVfs& operator=(const DiskVfs&) = delete;

    sqlite3_vfs* get() const { return vfs_.get(); }
    Disk& disk() const { return disk_; }
    /// Shared by all connections that have the file open.
    std::shared_ptr<DiskLocks> locksOf(const DiskFile& file);

private:
    Disk& disk_;
    std::map<const DiskFile*, std::weak_ptr<DiskLocks>> locks_;
    std::unique_ptr<sqlite3_vfs> vfs_;
};

} // namespace dsmsg::testing
