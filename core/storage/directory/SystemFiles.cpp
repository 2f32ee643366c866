// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/directory/SystemFiles.h"

#include <cerrno>
#include <system_error>
#include <utility>

#include <QFile>
#include <QFileInfo>

#include <fcntl.h>

#include "core/storage/faults/FaultVfs.h"

namespace dsmsg::storage {

namespace {

/// The calls for the file or directory at `path`: with faults if they are injected there.
std::shared_ptr<FileCalls> callsOf(const QString& path)
{
    static const auto system = std::make_shared<FileCalls>();
    auto calls = FaultVfs::filesOf(path);
    return calls ? calls : system;
}

bool isDirectory(const QString& path)
{
    struct stat found = {};
    return callsOf(path)->find(QFile::encodeName(path), found) == 0 && S_ISDIR(found.st_mode);
}

} // namespace

Error systemError(const char* action, const QString& path, int errorNumber)
{
    const bool full = errorNumber == ENOSPC || errorNumber == EDQUOT;
    return {full ? Error::Kind::DiskFull : Error::Kind::Io, std::string("Cannot ") + action + " " +
                                                                path.toStdString() + ": " +
                                                                std::generic_category().message(errorNumber)};
}

Result<void> syncDirectory(const QString& path)
{
    const Descriptor directory(path, O_RDONLY | O_DIRECTORY);
    if (!directory.valid())
        return systemError("open", path, errno);
    if (directory.sync() != 0)
        return systemError("sync", path, errno);
    return {};
}

Result<void> createDirectory(const QString& path)
{
    if (isDirectory(path))
        return {};
    const QString parent = QFileInfo(path).absolutePath();
    if (parent != path) {
        if (auto made = createDirectory(parent); !made)
            return made;
    }
    if (callsOf(path)->makeDirectory(QFile::encodeName(path)) != 0 && errno != EEXIST)
        return systemError("create the directory", path, errno);
    if (!isDirectory(path))
        return systemError("use as a directory", path, ENOTDIR);
    return syncDirectory(parent);
}

Result<void> replaceFile(const QString& path, std::string_view contents)
{
    const QString temporary = path + QStringLiteral(".new");
    {
        const Descriptor file(temporary, O_WRONLY | O_CREAT | O_TRUNC);
        if (!file.valid())
            return systemError("create", temporary, errno);
        if (!file.writeAll(contents, 0))
            return systemError("write", temporary, errno);
        if (file.sync() != 0)
            return systemError("sync", temporary, errno);
    }
    if (auto renamed = renameFile(temporary, path); !renamed)
        return renamed;
    return syncDirectory(QFileInfo(path).absolutePath());
}

Result<void> renameFile(const QString& from, const QString& to)
{
    if (callsOf(from)->rename(QFile::encodeName(from), QFile::encodeName(to)) != 0)
        return systemError("rename to", to, errno);
    return {};
}

Result<void> removeFile(const QString& path)
{
    if (callsOf(path)->remove(QFile::encodeName(path)) == 0)
        return {};
    if (errno == ENOENT)
        return Error{Error::Kind::NotFound, "There is no file " + path.toStdString()};
    return systemError("remove", path, errno);
}

Result<void> removeDatabase(const QString& path)
{
    for (const char* suffix :
         {"", "-wal", "-shm"}) { // the database first: without its WAL it would look whole
        const auto removed = removeFile(path + QLatin1String(suffix));
        if (!removed && removed.error().kind != Error::Kind::NotFound)
            return removed;
    }
    return {};
}

Result<QByteArray> readSmallFile(const QString& path, qint64 bytesMax)
{
    const Descriptor file(path, O_RDONLY);
    if (!file.valid() && errno == ENOENT)
        return Error{Error::Kind::NotFound, "There is no file " + path.toStdString()};
    if (!file.valid())
        return systemError("open", path, errno);
    QByteArray text(bytesMax, Qt::Uninitialized);
    const ssize_t length = file.readAll(text.data(), static_cast<std::size_t>(text.size()), 0);
    if (length < 0)
        return systemError("read", path, errno);
    text.truncate(length);
    return text;
}

Result<bool> exists(const QString& path)
{
    struct stat found = {};
    if (callsOf(path)->find(QFile::encodeName(path), found) == 0)
        return true;
    if (errno == ENOENT)
        return false;
    return systemError("look for", path, errno);
}

Result<QStringList> namesIn(const QString& directory, QLatin1String prefix, QLatin1String suffix)
{
    std::vector<std::string> found;
    if (callsOf(directory)->list(QFile::encodeName(directory), found) != 0)
        return systemError("list", directory, errno);
    QStringList names;
    for (const std::string& each : found) {
        const QString name = QFile::decodeName(each.c_str());
        if (name.startsWith(prefix) && name.endsWith(suffix))
            names << name;
    }
    names.sort();
    return names;
}

Descriptor::Descriptor(const QString& path, int flags)
    : calls_(callsOf(path))
    , file_(calls_->open(QFile::encodeName(path), flags))
{
}

Descriptor::~Descriptor()
{
    if (valid())
        calls_->close(file_);
}

Descriptor::Descriptor(Descriptor&& other) noexcept
    : calls_(std::move(other.calls_))
    , file_(std::exchange(other.file_, -1))
{
}

Descriptor& Descriptor::operator=(Descriptor&& other) noexcept
{
    std::swap(calls_, other.calls_);
    std::swap(file_, other.file_);
    return *this;
}

ssize_t Descriptor::readAll(char* to, std::size_t bytes, off_t at) const
{
    std::size_t done = 0;
    while (done < bytes) {
        const ssize_t more = read(to + done, bytes - done, at + static_cast<off_t>(done));
        if (more < 0 && errno != EINTR)
            return more;
        if (more == 0)
            break;
        done += more > 0 ? static_cast<std::size_t>(more) : 0;
    }
    return static_cast<ssize_t>(done);
}

bool Descriptor::writeAll(std::string_view bytes, off_t at) const
{
    while (!bytes.empty()) {
        const ssize_t written = write(bytes.data(), bytes.size(), at);
        if (written < 0 && errno == EINTR)
            continue;
        if (written < 0)
            return false;
        bytes.remove_prefix(static_cast<std::size_t>(written));
        at += written;
    }
    return true;
}

std::optional<FileSize> sizeOf(const QString& path)
{
    constexpr std::uint64_t blockBytes = 512; // the unit of st_blocks
    struct stat found = {};
    if (callsOf(path)->find(QFile::encodeName(path), found) != 0)
        return std::nullopt;
    return FileSize{static_cast<std::uint64_t>(found.st_size),
                    static_cast<std::uint64_t>(found.st_blocks) * blockBytes};
}

} // namespace dsmsg::storage
