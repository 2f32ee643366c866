// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/directory/FileCalls.h"

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace dsmsg::storage {

int FileCalls::open(const QByteArray& path, int flags)
{
    return ::open(path.constData(), flags | O_CLOEXEC, 0600);
}

void FileCalls::close(int file)
{
    ::close(file);
}

ssize_t FileCalls::read(int file, char* to, std::size_t bytes, off_t at)
{
    return ::pread(file, to, bytes, at);
}

ssize_t FileCalls::write(int file, const char* from, std::size_t bytes, off_t at)
{
    return ::pwrite(file, from, bytes, at);
}

int FileCalls::truncate(int file, off_t bytes)
{
    return ::ftruncate(file, bytes);
}

int FileCalls::punch(int file, off_t at, off_t bytes)
{
    return ::fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, at, bytes);
}

int FileCalls::sync(int file)
{
    return ::fsync(file);
}

/// flock belongs to the open file description, so a second opener in this process is refused as well, which
/// fcntl's record locks would not do.
int FileCalls::lock(int file)
{
    return ::flock(file, LOCK_EX | LOCK_NB);
}

int FileCalls::makeDirectory(const QByteArray& path)
{
    return ::mkdir(path.constData(), 0700);
}

int FileCalls::rename(const QByteArray& from, const QByteArray& to)
{
    return std::rename(from.constData(), to.constData());
}

int FileCalls::remove(const QByteArray& path)
{
    return ::unlink(path.constData());
}

int FileCalls::find(const QByteArray& path, struct stat& found)
{
    return ::stat(path.constData(), &found);
}

int FileCalls::list(const QByteArray& path, std::vector<std::string>& names)
{
    std::error_code failure;
    std::filesystem::directory_iterator each(path.toStdString(), failure);
    for (; !failure && each != std::filesystem::directory_iterator(); each.increment(failure))
        names.push_back(each->path().filename().string());
    errno = failure.value();
    return failure ? -1 : 0;
}

} // namespace dsmsg::storage
