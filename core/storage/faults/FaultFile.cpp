// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/faults/FaultFile.h"

#include <algorithm>
#include <cerrno>

#include "core/storage/sqlite/Holes.h"

namespace dsmsg::storage {

namespace {

const sqlite3_io_methods& methodsBelow(sqlite3_file* file)
{
    return *fileBelow(file)->pMethods;
}

int closeFile(sqlite3_file* file)
{
    if (const FaultFile& self = *faultFile(file); self.pages != nullptr) {
        delete self.pages;
        delete self.log;
        delete self.ahead;
    }
    return methodsBelow(file).xClose(fileBelow(file));
}

bool quotaIsUsedUp(sqlite3_file* file)
{
    int number = 0;
    return methodsBelow(file).xFileControl(fileBelow(file), SQLITE_FCNTL_LAST_ERRNO, &number) == SQLITE_OK &&
           number == EDQUOT;
}

int writeThrough(sqlite3_file* file, const void* from, int bytes, sqlite3_int64 at)
{
    DiskFaults& faults = *faultFile(file)->faults;
    if (faults.dead())
        return SQLITE_IOERR_WRITE;
    if (faults.boundsGrowth()) {
        sqlite3_int64 size = 0;
        if (const int code = methodsBelow(file).xFileSize(fileBelow(file), &size); code != SQLITE_OK)
            return code;
        const sqlite3_int64 growth = at + bytes - size;
        if (growth > 0 && !faults.mayGrow(static_cast<std::uint64_t>(growth)))
            return SQLITE_FULL;
    }
    const int code = methodsBelow(file).xWrite(fileBelow(file), from, bytes, at);
    return code == SQLITE_IOERR_WRITE && quotaIsUsedUp(file) ? SQLITE_FULL : code;
}

int writeFile(sqlite3_file* file, const void* from, int bytes, sqlite3_int64 at)
{
    const FaultFile& self = *faultFile(file);
    if (self.pages != nullptr)
        return self.pages->write(file, writeThrough, from, bytes, at);
    if (self.log != nullptr)
        return self.log->write(file, writeThrough, from, bytes, at);
    return writeThrough(file, from, bytes, at);
}

int finishLog(sqlite3_file* file)
{
    const FaultFile& self = *faultFile(file);
    const bool isLog = self.log != nullptr && self.pages == nullptr;
    return isLog ? self.log->finish(file, writeThrough) : SQLITE_OK;
}

/// Flushes the buffered writes that SQLite regards as done.
int finishWrites(sqlite3_file* file)
{
    PageWrites* pages = faultFile(file)->pages;
    return pages != nullptr ? pages->owed().finish(file, writeThrough) : finishLog(file);
}

int readThrough(sqlite3_file* file, void* to, int bytes, sqlite3_int64 at)
{
    const FaultFile& self = *faultFile(file);
    // What the file has in the place of owed pages must not be kept until they are written.
    if (self.ahead == nullptr || (self.pages != nullptr && self.pages->owed().any()))
        return methodsBelow(file).xRead(fileBelow(file), to, bytes, at);
    const auto kind = self.pages != nullptr ? ReadAhead::File::Database : ReadAhead::File::Wal;
    return self.ahead->read(kind, fileBelow(file), to, bytes, at);
}

int readFile(sqlite3_file* file, void* to, int bytes, sqlite3_int64 at)
{
    if (const int code = finishLog(file); code != SQLITE_OK)
        return code;
    // os_unix.c turns EIO into SQLITE_IOERR_CORRUPTFS, and SQLite turns that into SQLITE_CORRUPT.
    const int code =
        faultFile(file)->faults->mayRead() ? readThrough(file, to, bytes, at) : SQLITE_IOERR_CORRUPTFS;
    if (PageWrites* pages = faultFile(file)->pages)
        pages->owed().cover(to, bytes, at);
    return code == SQLITE_IOERR_CORRUPTFS ? SQLITE_IOERR_READ : code;
}

int truncateFile(sqlite3_file* file, sqlite3_int64 size)
{
    if (faultFile(file)->faults->dead())
        return SQLITE_IOERR_TRUNCATE;
    if (const int code = finishWrites(file); code != SQLITE_OK)
        return code;
    return methodsBelow(file).xTruncate(fileBelow(file), size);
}

int syncFile(sqlite3_file* file, int flags)
{
    if (const int code = finishWrites(file); code != SQLITE_OK)
        return code;
    return faultFile(file)->faults->maySync() ? methodsBelow(file).xSync(fileBelow(file), flags)
                                              : SQLITE_IOERR_FSYNC;
}

int fileSize(sqlite3_file* file, sqlite3_int64* size)
{
    if (const int code = finishLog(file); code != SQLITE_OK)
        return code;
    const int code = methodsBelow(file).xFileSize(fileBelow(file), size);
    if (PageWrites* pages = faultFile(file)->pages; pages != nullptr && code == SQLITE_OK)
        *size = std::max(*size, pages->owed().end());
    return code;
}

int lockFile(sqlite3_file* file, int level)
{
    return methodsBelow(file).xLock(fileBelow(file), level);
}

int unlockFile(sqlite3_file* file, int level)
{
    return methodsBelow(file).xUnlock(fileBelow(file), level);
}

int checkReservedLock(sqlite3_file* file, int* held)
{
    return methodsBelow(file).xCheckReservedLock(fileBelow(file), held);
}

/// Makes no holes while growth is limited: the limit counts the file size, which holes do not reduce.
int holeControl(sqlite3_file* file, int operation, void* argument)
{
    const DiskFaults& faults = *faultFile(file)->faults;
    if (operation == punchControl && (faults.dead() || faults.boundsGrowth()))
        return SQLITE_NOTFOUND;
    const int code = methodsBelow(file).xFileControl(fileBelow(file), operation, argument);
    return code == SQLITE_NOTFOUND ? controlHoles(fileBelow(file), operation, argument) : code;
}

int fileControl(sqlite3_file* file, int operation, void* argument)
{
    if (operation == punchControl || operation == holeBytesControl)
        return holeControl(file, operation, argument);
    if (operation == SQLITE_FCNTL_CKPT_START) {
        faultFile(file)->pages->beginCopying();
        faultFile(file)->ahead->restart(ReadAhead::File::Wal);
    }
    if (operation == SQLITE_FCNTL_CKPT_DONE) {
        faultFile(file)->pages->endCopying(file, writeThrough);
        faultFile(file)->ahead->restart(ReadAhead::File::None);
    }
    return methodsBelow(file).xFileControl(fileBelow(file), operation, argument);
}

int sectorSize(sqlite3_file* file)
{
    return methodsBelow(file).xSectorSize(fileBelow(file));
}

int deviceCharacteristics(sqlite3_file* file)
{
    return methodsBelow(file).xDeviceCharacteristics(fileBelow(file));
}

int mapShared(sqlite3_file* file, int region, int bytes, int extend, void volatile** to)
{
    return methodsBelow(file).xShmMap(fileBelow(file), region, bytes, extend, to);
}

int lockShared(sqlite3_file* file, int offset, int count, int flags)
{
    if (offset == 0 && (flags & SQLITE_SHM_UNLOCK) != 0) // the WAL's write lock is released
        faultFile(file)->log->drop();
    const int code = faultFile(file)->locks.change(fileBelow(file), offset, count, flags);
    if ((flags & SQLITE_SHM_SHARED) != 0) { // only a transaction holds a shared lock
        const bool begins = (flags & SQLITE_SHM_LOCK) != 0 && code == SQLITE_OK;
        faultFile(file)->ahead->restart(begins ? ReadAhead::File::Database : ReadAhead::File::None);
    }
    return code;
}

void sharedBarrier(sqlite3_file* file)
{
    methodsBelow(file).xShmBarrier(fileBelow(file));
}

int unmapShared(sqlite3_file* file, int remove)
{
    return methodsBelow(file).xShmUnmap(fileBelow(file), remove);
}

int fetchPage(sqlite3_file* file, sqlite3_int64 at, int bytes, void** page)
{
    return methodsBelow(file).xFetch(fileBelow(file), at, bytes, page);
}

int unfetchPage(sqlite3_file* file, sqlite3_int64 at, void* page)
{
    return methodsBelow(file).xUnfetch(fileBelow(file), at, page);
}

} // namespace

const sqlite3_io_methods faultMethods = {faultMethodsVersion,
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

} // namespace dsmsg::storage
