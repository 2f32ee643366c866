// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/faults/FaultVfs.h"

#include <QDir>
#include <QFileInfo>

#include <sqlite3.h>

#include "core/storage/faults/FaultCalls.h"
#include "core/storage/faults/FaultFile.h"
#include "core/storage/sqlite/EarlyWrites.h"
#include "core/storage/sqlite/Holes.h"

namespace dsmsg::storage {

namespace {

const FaultVfs& faultVfs(const sqlite3_vfs* vfs)
{
    return *static_cast<const FaultVfs*>(vfs->pAppData);
}

DiskFaults* faultsOf(const sqlite3_vfs* vfs)
{
    return faultVfs(vfs).faults().get();
}

sqlite3_vfs* below(const sqlite3_vfs* vfs)
{
    return faultVfs(vfs).below();
}

/// Gives the file its buffers. A WAL shares those of its database, which is opened first.
void addBuffers(FaultFile& file, const char* name, int flags)
{
    if ((flags & SQLITE_OPEN_MAIN_DB) != 0) {
        file.pages = new PageWrites(name);
        file.log = new LogWrites;
        file.ahead = new ReadAhead;
    } else if ((flags & SQLITE_OPEN_WAL) != 0) {
        const FaultFile& database = *faultFile(sqlite3_database_file_object(name));
        file.log = database.log;
        file.ahead = database.ahead;
    }
}

int openFile(sqlite3_vfs* vfs, const char* name, sqlite3_file* file, int flags, int* flagsOut)
{
    *faultFile(file) = {{}, faultsOf(vfs), nullptr, nullptr, nullptr, {}};
    if (faultFile(file)->faults->dead())
        return SQLITE_CANTOPEN;
    const int code = below(vfs)->xOpen(below(vfs), name, fileBelow(file), flags, flagsOut);
    const sqlite3_io_methods* methods = fileBelow(file)->pMethods;
    if (methods != nullptr && methods->iVersion < faultMethodsVersion) {
        methods->xClose(fileBelow(file));
        return SQLITE_CANTOPEN;
    }
    if (methods != nullptr) {
        file->pMethods = &faultMethods;
        addBuffers(*faultFile(file), name, flags);
    }
    return code;
}

int deleteFile(sqlite3_vfs* vfs, const char* name, int syncDirectory)
{
    if (faultsOf(vfs)->dead())
        return SQLITE_IOERR_DELETE;
    return below(vfs)->xDelete(below(vfs), name, syncDirectory);
}

int accessFile(sqlite3_vfs* vfs, const char* name, int flags, int* result)
{
    return below(vfs)->xAccess(below(vfs), name, flags, result);
}

int fullPathname(sqlite3_vfs* vfs, const char* name, int bytes, char* out)
{
    return below(vfs)->xFullPathname(below(vfs), name, bytes, out);
}

int randomness(sqlite3_vfs* vfs, int bytes, char* out)
{
    return below(vfs)->xRandomness(below(vfs), bytes, out);
}

int sleepFor(sqlite3_vfs* vfs, int microseconds)
{
    return below(vfs)->xSleep(below(vfs), microseconds);
}

int currentTime(sqlite3_vfs* vfs, double* days)
{
    return below(vfs)->xCurrentTime(below(vfs), days);
}

int lastError(sqlite3_vfs* vfs, int bytes, char* text)
{
    return below(vfs)->xGetLastError(below(vfs), bytes, text);
}

/// "dsmsg-faults:/the/directory" for a file in it.
QByteArray nameOf(const QString& directory)
{
    return "dsmsg-faults:" + QFile::encodeName(QDir::cleanPath(QFileInfo(directory).absoluteFilePath()));
}

/// The FaultVfs of that directory; null if none is installed.
const FaultVfs* installedFor(const QString& directory)
{
    const sqlite3_vfs* vfs = sqlite3_vfs_find(nameOf(directory).constData());
    return vfs != nullptr ? &faultVfs(vfs) : nullptr;
}

} // namespace

FaultVfs::FaultVfs(QByteArray name, Disk disk)
    : name_(std::move(name))
    , disk_(std::move(disk))
    , calls_(std::make_shared<FaultCalls>(disk_.calls, faults_))
    , vfs_(std::make_unique<sqlite3_vfs>())
{
    vfs_->iVersion = 1;
    vfs_->szOsFile = static_cast<int>(sizeof(FaultFile)) + below()->szOsFile;
    vfs_->mxPathname = below()->mxPathname;
    vfs_->zName = name_.constData();
    vfs_->pAppData = this;
    vfs_->xOpen = openFile;
    vfs_->xDelete = deleteFile;
    vfs_->xAccess = accessFile;
    vfs_->xFullPathname = fullPathname;
    vfs_->xRandomness = randomness;
    vfs_->xSleep = sleepFor;
    vfs_->xCurrentTime = currentTime;
    vfs_->xGetLastError = lastError;
}

FaultVfs::Disk FaultVfs::machine()
{
    // "unix-excl" is like SQLite's default VFS, but keeps the WAL index on the heap; this process has locked
    // the directory. So the data can be read on a full disk, which has no room for a -shm file.
    static sqlite3_vfs* const vfs = [] {
        sqlite3_vfs* own = sqlite3_vfs_find("unix-excl");
        sendWritesEarly(*own);
        watchDescriptors(*own);
        return own;
    }();
    return {vfs, std::make_shared<FileCalls>()};
}

Result<std::unique_ptr<FaultVfs>> FaultVfs::install(const QString& directory, Disk disk)
{
    const QByteArray name = nameOf(directory);
    if (sqlite3_vfs_find(name.constData()) != nullptr)
        return Error{Error::Kind::Refused, "Faults are being injected into " + directory.toStdString() +
                                               " by another node already"};
    return registered(name, std::move(disk));
}

Result<std::unique_ptr<FaultVfs>> FaultVfs::registered(const QByteArray& name, Disk disk)
{
    std::unique_ptr<FaultVfs> self(new FaultVfs(name, std::move(disk)));
    if (sqlite3_vfs_register(self->vfs_.get(), 0) != SQLITE_OK)
        return Error{Error::Kind::Io, "SQLite does not take the VFS " + name.toStdString()};
    return self;
}

QByteArray FaultVfs::usual()
{
    // All nodes of the process share this VFS. Like SQLite's own, it is never unregistered.
    static const FaultVfs* const vfs = registered("dsmsg", machine()).value().release();
    return vfs->name_;
}

FaultVfs::~FaultVfs()
{
    sqlite3_vfs_unregister(vfs_.get());
}

QByteArray FaultVfs::nameFor(const QString& file)
{
    const QByteArray name = nameOf(QFileInfo(file).absolutePath());
    return sqlite3_vfs_find(name.constData()) != nullptr ? name : QByteArray();
}

std::shared_ptr<DiskFaults> FaultVfs::faultsOf(const QString& file)
{
    const FaultVfs* vfs = installedFor(QFileInfo(file).absolutePath());
    return vfs != nullptr ? vfs->faults() : nullptr;
}

bool FaultVfs::isParallel(const QString& file)
{
    const FaultVfs* vfs = installedFor(QFileInfo(file).absolutePath());
    return vfs == nullptr || vfs->disk_.parallel;
}

std::shared_ptr<FileCalls> FaultVfs::filesOf(const QString& path)
{
    const FaultVfs* vfs = installedFor(QFileInfo(path).absolutePath());
    if (vfs == nullptr)
        vfs = installedFor(path);
    return vfs != nullptr ? vfs->calls_ : nullptr;
}

} // namespace dsmsg::storage
