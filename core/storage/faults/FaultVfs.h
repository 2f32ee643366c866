// SPDX-License-Identifier: GPL-3.0-or-later
//
// A pass-through sqlite3_vfs (sqlite.org/vfs.html) between every database and the system, for four reasons.
//
// SQLite's own VFS treats a read that fails with EIO as a corrupt file system, and SQLite reports
// SQLITE_CORRUPT: a disk that was unavailable for a second would look like damaged data. It also reports an
// exhausted quota as an I/O error. This VFS reports SQLITE_IOERR_READ and SQLITE_FULL instead.
//
// SQLite writes one page at a time. This VFS writes adjacent pages in one call (GatheredWrites.h).
//
// SQLite may reset a write-ahead log during a checkpoint. This VFS prevents that (WalLocks.h).
//
// It injects DiskFaults into the files of one data directory, so that the error paths of SQLite, Qt and the
// node run as on a failing disk. SQLite's VFS registry is global to the process, so each VFS with faults is
// named after its data directory. Database::open picks the VFS by the directory of the file, and the
// functions of SystemFiles.h find their calls in the same way. A node that was started without fault
// injection has no such VFS.
#pragma once

#include <memory>

#include <QByteArray>
#include <QString>

#include "core/base/Result.h"
#include "core/storage/directory/FileCalls.h"
#include "core/storage/faults/DiskFaults.h"

struct sqlite3_vfs;

namespace dsmsg::storage {

class FaultVfs
{
public:
    /// The storage below a data directory: SQLite reaches it through `vfs`, all other code through `calls`.
    /// Both must outlive their use.
    struct Disk
    {
        sqlite3_vfs* vfs;
        std::shared_ptr<FileCalls> calls;
        bool parallel = true; ///< several threads may use it at once
    };
    /// The real disk of this machine.
    static Disk machine();

    /// Applies to files that are opened in `directory` from now on. Refused: the directory has a FaultVfs.
    static Result<std::unique_ptr<FaultVfs>> install(const QString& directory, Disk disk = machine());
    /// After every database in the directory is closed.
    ~FaultVfs();
    FaultVfs(const FaultVfs&) = delete;
    FaultVfs& operator=(const FaultVfs&) = delete;

    const std::shared_ptr<DiskFaults>& faults() const { return faults_; }
    sqlite3_vfs* below() const { return disk_.vfs; }

    /// The name of the VFS for a database at that path; empty where no faults are injected. Any thread.
    static QByteArray nameFor(const QString& file);
    /// The name of the VFS without faults, which all other databases use. Any thread.
    static QByteArray usual();
    /// The faults of the directory that the file is in; null where none are injected. Any thread.
    static std::shared_ptr<DiskFaults> faultsOf(const QString& file);
    /// Whether several threads may use the disk of that file at once. Any thread.
    static bool isParallel(const QString& file);
    /// The calls for a directory with injected faults, or for a file in it; otherwise null. Any thread.
    static std::shared_ptr<FileCalls> filesOf(const QString& path);

private:
    FaultVfs(QByteArray name, Disk disk);
    static Result<std::unique_ptr<FaultVfs>> registered(const QByteArray& name, Disk disk);

    const QByteArray name_;
    const Disk disk_;
    const std::shared_ptr<DiskFaults> faults_ = std::make_shared<DiskFaults>();
    const std::shared_ptr<FileCalls> calls_; ///< the disk's calls, with faults injected
    std::unique_ptr<sqlite3_vfs> vfs_;       ///< its application data is this object
};

} // namespace dsmsg::storage
