// SPDX-License-Identifier: GPL-3.0-or-later
//
// The system calls that reach a data directory, except those of SQLite. They form one class, so that faults
// are injected in one place, and so that a test can substitute its own disk (FaultVfs::install).
#pragma once

#include <string>
#include <vector>

#include <QByteArray>

#include <sys/stat.h>
#include <sys/types.h>

namespace dsmsg::storage {

/// The real system calls. Each fails like the call of the same name: with a negative result and errno.
class FileCalls
{
public:
    virtual ~FileCalls() = default;

    virtual int open(const QByteArray& path, int flags); ///< a new file has mode 0600
    virtual void close(int file);
    virtual ssize_t read(int file, char* to, std::size_t bytes, off_t at);
    virtual ssize_t write(int file, const char* from, std::size_t bytes, off_t at);
    virtual int truncate(int file, off_t bytes);
    virtual int punch(int file, off_t at, off_t bytes); ///< makes a hole
    virtual int sync(int file);                         ///< also syncs the entries of a directory
    virtual int lock(int file);                         ///< exclusive and non-blocking

    virtual int makeDirectory(const QByteArray& path);
    virtual int rename(const QByteArray& from, const QByteArray& to);
    virtual int remove(const QByteArray& path);
    virtual int find(const QByteArray& path, struct stat& found);
    virtual int list(const QByteArray& path, std::vector<std::string>& names);
};

} // namespace dsmsg::storage
