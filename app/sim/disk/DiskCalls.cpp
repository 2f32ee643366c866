// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/disk/DiskCalls.h"

#include <cerrno>

#include <fcntl.h>

namespace dsmsg::testing {

namespace {

int failed(int number)
{
    errno = number;
    return -1;
}

std::string nameIn(const QByteArray& path)
{
    return path.mid(path.lastIndexOf('/') + 1).toStdString();
}

} // namespace

int DiskCalls::open(const QByteArray& path, int flags)
{
    Disk::File file;
    if (path != path_) {
        file = disk_.find(nameIn(path));
        if (!file && (flags & O_CREAT) == 0)
            return failed(ENOENT);
        if (!file && !disk_.mayWrite())
            return failed(EIO);
        if (!file)
            file = disk_.create(nameIn(path));
        if ((flags & O_TRUNC) != 0)
            file->resize(0);
    }
    open_.emplace(++last_, file);
    return last_;
}

ssize_t DiskCalls::read(int file, char* to, std::size_t bytes, off_t at)
{
    if (!disk_.mayRead())
        return failed(EIO);
    return static_cast<ssize_t>(open_.at(file)->read(to, bytes, static_cast<std::size_t>(at)));
}

ssize_t DiskCalls::write(int file, const char* from, std::size_t bytes, off_t at)
{
    DiskFile& content = *open_.at(file);
    if (!disk_.mayWrite())
        return failed(EIO);
    if (!disk_.mayGrow(content, bytes, static_cast<std::size_t>(at)))
        return failed(ENOSPC);
    content.write({from, bytes}, static_cast<std::size_t>(at));
    return static_cast<ssize_t>(bytes);
}

int DiskCalls::truncate(int file, off_t bytes)
{
    if (!disk_.mayWrite())
        return failed(EIO);
    open_.at(file)->resize(static_cast<std::size_t>(bytes));
    return 0;
}

/// Simulates punching a hole by writing zeros, so a power cut may keep any part of the hole.
int DiskCalls::punch(int file, off_t at, off_t bytes)
{
    const auto inside = std::min(bytes, static_cast<off_t>(open_.at(file)->size()) - at);
    const std::string zeros(static_cast<std::size_t>(std::max<off_t>(inside, 0)), '\0');
    return zeros.empty() || write(file, zeros.data(), zeros.size(), at) >= 0 ? 0 : -1;
}

int DiskCalls::sync(int file)
{
    if (!disk_.mayWrite())
        return failed(EIO);
    if (const Disk::File& content = open_.at(file))
        content->sync();
    else
        disk_.syncNames();
    return 0;
}

int DiskCalls::makeDirectory(const QByteArray&)
{
    return failed(EPERM); // the disk holds one directory, which already exists
}

int DiskCalls::rename(const QByteArray& from, const QByteArray& to)
{
    if (!disk_.mayWrite())
        return failed(EIO);
    return disk_.rename(nameIn(from), nameIn(to)) ? 0 : failed(ENOENT);
}

int DiskCalls::remove(const QByteArray& path)
{
    if (!disk_.mayWrite())
        return failed(EIO);
    return disk_.remove(nameIn(path)) ? 0 : failed(ENOENT);
}

int DiskCalls::find(const QByteArray& path, struct stat& found)
{
    found = {};
    found.st_mode = path == path_ ? S_IFDIR : S_IFREG;
    const Disk::File file = disk_.find(nameIn(path));
    found.st_size = file ? static_cast<off_t>(file->size()) : 0;
    found.st_blocks = (found.st_size + 4095) / 4096 * 8;
    return path == path_ || file ? 0 : failed(ENOENT);
}

int DiskCalls::list(const QByteArray&, std::vector<std::string>& names)
{
    if (!disk_.mayRead())
        return failed(EIO);
    names = disk_.names();
    return 0;
}

} // namespace dsmsg::testing
