// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/sqlite/EarlyWrites.h"

#include <cerrno>
#include <fcntl.h>
#include <initializer_list>
#include <sys/types.h>
#include <utility>

#include <sqlite3.h>

namespace dsmsg::storage {

namespace {

constexpr off_t stretchBytes = 512 * 1024;

/// The range that a thread has written to one file, in ascending order, and whose writeback has not started.
struct Stretch
{
    int file = -1;
    off_t from = 0;
    off_t to = 0;
    off_t bytes = 0;
};

using Write = ssize_t (*)(int, const void*, size_t, off_t);
Write writeBelow = nullptr;

thread_local Stretch stretch;
thread_local bool awaitsWriteback = false;

/// Starts writeback. False if the disk has failed: the kernel may report that only once, so that a later sync
/// would succeed.
bool send(const Stretch& written)
{
    const unsigned flags =
        awaitsWriteback ? SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER : SYNC_FILE_RANGE_WRITE;
    return ::sync_file_range(written.file, written.from, written.to - written.from, flags) == 0 ||
           (errno != EIO && errno != ENOSPC && errno != EDQUOT); // other errors mean "not supported here"
}

ssize_t writeAt(int file, const void* from, size_t bytes, off_t at)
{
    const ssize_t written = writeBelow(file, from, bytes, at);
    if (written <= 0)
        return written;
    if (file != stretch.file || at < stretch.to)
        stretch = {file, at, at, 0};
    stretch.to = at + written;
    stretch.bytes += written;
    if (stretch.bytes < stretchBytes)
        return written;
    return send(std::exchange(stretch, {})) ? written : -1;
}

} // namespace

void sendWritesEarly(sqlite3_vfs& vfs)
{
    // SQLite was built with one of these calls. With neither, its writes stay unchanged.
    for (const char* call : {"pwrite", "pwrite64"}) {
        const sqlite3_syscall_ptr below = vfs.xGetSystemCall(&vfs, call);
        if (below == nullptr)
            continue;
        writeBelow = reinterpret_cast<Write>(below);
        vfs.xSetSystemCall(&vfs, call, reinterpret_cast<sqlite3_syscall_ptr>(writeAt));
    }
}

BlockingWriteback::BlockingWriteback()
{
    awaitsWriteback = true;
}

BlockingWriteback::~BlockingWriteback()
{
    awaitsWriteback = false;
}

} // namespace dsmsg::storage
