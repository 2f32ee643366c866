// SPDX-License-Identifier: GPL-3.0-or-later
//
// What os_unix.c of SQLite answers: SQLITE_IOERR_CORRUPTFS for a read that fails with EIO, SQLITE_FULL for
// ENOSPC, SQLITE_IOERR_SHMSIZE for any failure to extend the shared index. It syncs the name of a new journal
// or write-ahead log with its first content, and that of no other file.
#include "app/sim/disk/DiskVfs.h"
#include "core/storage/sqlite/Holes.h"

#include <cerrno>
#include <cstring>
#include <new>

#include <sqlite3.h>

namespace dsmsg::testing {

namespace {

/// The state of an open sqlite3_file.
struct OpenFile
{
    DiskVfs& vfs;
    Disk::File file;
    std::shared_ptr<DiskLocks> locks;
    std::string removedAtClose; ///< the name to delete on close; empty: the file stays
    bool nameIsNew = false;     ///< a new journal or log, whose first sync also syncs its name
    int lastError = 0;          ///< errno

    Disk& disk() const { return vfs.disk(); }
};

struct Handle
{
    sqlite3_file base; ///< first: SQLite sees only this
    OpenFile* open;
};

OpenFile& opened(sqlite3_file* file)
{
    return *reinterpret_cast<Handle*>(file)->open;
}

int closeFile(sqlite3_file* file)
{
    const std::unique_ptr<OpenFile> open(&opened(file));
    open->locks->forget(file);
    if (!open->removedAtClose.empty())
        open->disk().remove(open->removedAtClose);
    return SQLITE_OK;
}

int readFile(sqlite3_file* file, void* to, int bytes, sqlite3_int64 at)
{
    const OpenFile& open = opened(file);
    if (!open.disk().mayRead())
        return SQLITE_IOERR_CORRUPTFS;
    const auto wanted = static_cast<std::size_t>(bytes);
    const std::size_t got = open.file->read(static_cast<char*>(to), wanted, static_cast<std::size_t>(at));
    std::memset(static_cast<char*>(to) + got, 0, wanted - got);
    return got == wanted ? SQLITE_OK : SQLITE_IOERR_SHORT_READ;
}

int writeFile(sqlite3_file* file, const void* from, int bytes, sqlite3_int64 at)
{
    OpenFile& open = opened(file);
    const std::string_view content(static_cast<const char*>(from), static_cast<std::size_t>(bytes));
    if (!open.disk().mayWrite()) {
        open.lastError = EIO;
        return SQLITE_IOERR_WRITE;
    }
    if (!open.disk().mayGrow(*open.file, content.size(), static_cast<std::size_t>(at)))
        return SQLITE_FULL;
    open.file->write(content, static_cast<std::size_t>(at));
    return SQLITE_OK;
}

int truncateFile(sqlite3_file* file, sqlite3_int64 size)
{
    const OpenFile& open = opened(file);
    if (!open.disk().mayWrite())
        return SQLITE_IOERR_TRUNCATE;
    open.file->resize(static_cast<std::size_t>(size));
    return SQLITE_OK;
}

int syncFile(sqlite3_file* file, int)
{
    OpenFile& open = opened(file);
    if (!open.disk().mayWrite())
        return SQLITE_IOERR_FSYNC;
    open.file->sync();
    if (std::exchange(open.nameIsNew, false))
        open.disk().syncNames();
    return SQLITE_OK;
}

int fileSize(sqlite3_file* file, sqlite3_int64* size)
{
    *size = static_cast<sqlite3_int64>(opened(file).file->size());
    return SQLITE_OK;
}

int lockFile(sqlite3_file* file, int level)
{
    return opened(file).locks->lock(file, level) ? SQLITE_OK : SQLITE_BUSY;
}

int unlockFile(sqlite3_file* file, int level)
{
    opened(file).locks->unlock(file, level);
    return SQLITE_OK;
}

int checkReservedLock(sqlite3_file* file, int* held)
{
    *held = opened(file).locks->isReserved() ? 1 : 0;
    return SQLITE_OK;
}

int fileControl(sqlite3_file* file, int operation, void* argument)
{
    if (operation == storage::punchControl) { // punches a hole by writing zeros, which a power cut may tear
        const auto& range = *static_cast<const storage::ByteRange*>(argument);
        const std::string zeros(static_cast<std::size_t>(range.bytes), '\0');
        return writeFile(file, zeros.data(), static_cast<int>(range.bytes), range.at);
    }
    if (operation != SQLITE_FCNTL_LAST_ERRNO)
        return SQLITE_NOTFOUND;
    *static_cast<int*>(argument) = opened(file).lastError;
    return SQLITE_OK;
}

int sectorSize(sqlite3_file*)
{
    return 4096;
}

int deviceCharacteristics(sqlite3_file*)
{
    return SQLITE_IOCAP_POWERSAFE_OVERWRITE;
}

int mapShared(sqlite3_file* file, int region, int bytes, int extend, void volatile** to)
{
    const OpenFile& open = opened(file);
    const auto number = static_cast<std::size_t>(region);
    const auto size = static_cast<std::size_t>(bytes);
    const bool grows = extend != 0 && !open.locks->hasRegion(number);
    if (grows && (!open.disk().mayWrite() || !open.disk().mayGrow(DiskFile(), size, 0)))
        return SQLITE_IOERR_SHMSIZE;
    *to = open.locks->region(file, number, size, extend != 0);
    return SQLITE_OK;
}

int lockShared(sqlite3_file* file, int first, int count, int flags)
{
    DiskLocks& locks = *opened(file).locks;
    if ((flags & SQLITE_SHM_UNLOCK) != 0)
        locks.unlockShared(file, first, count);
    else if (!locks.lockShared(file, first, count, (flags & SQLITE_SHM_EXCLUSIVE) != 0))
        return SQLITE_BUSY;
    return SQLITE_OK;
}

void sharedBarrier(sqlite3_file*)
{
}

int unmapShared(sqlite3_file* file, int)
{
    opened(file).locks->unmap(file);
    return SQLITE_OK;
}

int fetchPage(sqlite3_file*, sqlite3_int64, int, void** page)
{
    *page = nullptr; // not mapped: read it
    return SQLITE_OK;
}

int unfetchPage(sqlite3_file*, sqlite3_int64, void*)
{
    return SQLITE_OK;
}

constexpr sqlite3_io_methods diskMethods = {3,
                                            closeFile,
                                            readFile,
                                            writeFile,
                                            truncateFile,
                                            syncFile,
                                            fileSize,
                                            lockFile,
                                            unlockFile,
                                            checkReservedLock,
                                            fileControl,
                                            sectorSize,
                                            deviceCharacteristics,
                                            mapShared,
                                            lockShared,
                                            sharedBarrier,
                                            unmapShared,
                                            fetchPage,
                                            unfetchPage};

DiskVfs& vfsOf(sqlite3_vfs* vfs)
{
    return *static_cast<DiskVfs*>(vfs->pAppData);
}

/// The file name in `path`. The directory is ignored, because the disk holds only one.
std::string nameIn(const char* path)
{
    const char* slash = std::strrchr(path, '/');
    return slash != nullptr ? slash + 1 : path;
}

int openFile(sqlite3_vfs* vfs, const char* path, sqlite3_file* file, int flags, int* flagsOut)
{
    file->pMethods = nullptr;
    DiskVfs& self = vfsOf(vfs);
    Disk& disk = self.disk();
    auto open = std::make_unique<OpenFile>(OpenFile{self, nullptr, nullptr, {}});
    if (path == nullptr) {
        open->file = std::make_shared<DiskFile>(); // an anonymous file
    } else {
        const std::string name = nameIn(path);
        open->file = disk.find(name);
        if (!open->file && ((flags & SQLITE_OPEN_CREATE) == 0 || !disk.mayWrite()))
            return SQLITE_CANTOPEN;
        if (!open->file) {
            open->file = disk.create(name);
            open->nameIsNew =
                (flags & (SQLITE_OPEN_WAL | SQLITE_OPEN_MAIN_JOURNAL | SQLITE_OPEN_SUPER_JOURNAL)) != 0;
        }
        if ((flags & SQLITE_OPEN_DELETEONCLOSE) != 0)
            open->removedAtClose = name;
    }
    open->locks = self.locksOf(*open->file);
    reinterpret_cast<Handle*>(file)->open = open.release();
    file->pMethods = &diskMethods;
    if (flagsOut != nullptr)
        *flagsOut = flags;
    return SQLITE_OK;
}

int deleteFile(sqlite3_vfs* vfs, const char* path, int syncDirectory)
{
    Disk& disk = vfsOf(vfs).disk();
    if (!disk.mayWrite())
        return SQLITE_IOERR_DELETE;
    if (!disk.remove(nameIn(path)))
        return SQLITE_IOERR_DELETE_NOENT;
    if (syncDirectory != 0)
        disk.syncNames();
    return SQLITE_OK;
}

/// An empty file counts as missing, as in SQLite's own VFS.
int accessFile(sqlite3_vfs* vfs, const char* path, int flags, int* result)
{
    const Disk::File file = vfsOf(vfs).disk().find(nameIn(path));
    *result = file && (flags != SQLITE_ACCESS_EXISTS || file->size() > 0) ? 1 : 0;
    return SQLITE_OK;
}

int fullPathname(sqlite3_vfs*, const char* path, int bytes, char* out)
{
    sqlite3_snprintf(bytes, out, "%s", path);
    return SQLITE_OK;
}

/// Randomness, sleep and time come from the default VFS: SQLite asks no other VFS for them.
sqlite3_vfs* machine()
{
    return sqlite3_vfs_find(nullptr);
}

int randomness(sqlite3_vfs*, int bytes, char* out)
{
    return machine()->xRandomness(machine(), bytes, out);
}

int sleepFor(sqlite3_vfs*, int microseconds)
{
    return machine()->xSleep(machine(), microseconds);
}

int currentTime(sqlite3_vfs*, double* days)
{
    return machine()->xCurrentTime(machine(), days);
}

int lastError(sqlite3_vfs*, int, char*)
{
    return 0;
}

} // namespace

DiskVfs::DiskVfs(Disk& disk)
    : disk_(disk)
    , vfs_(std::make_unique<sqlite3_vfs>())
{
    vfs_->iVersion = 1;
    vfs_->szOsFile = sizeof(Handle);
    vfs_->mxPathname = 512;
    vfs_->zName = "dsmsg-simulated-disk"; // never registered: FaultVfs calls it directly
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

DiskVfs::~DiskVfs() = default;

std::shared_ptr<DiskLocks> DiskVfs::locksOf(const DiskFile& file)
{
    auto locks = locks_[&file].lock();
    if (!locks)
        locks_[&file] = locks = std::make_shared<DiskLocks>();
    return locks;
}

} // namespace dsmsg::testing
