// SPDX-License-Identifier: GPL-3.0-or-later
//
// The few file operations whose durability matters and that Qt does not offer: making a name durable means
// syncing the directory that holds it (fsync(2)).
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include <QLatin1String>
#include <QString>
#include <QStringList>

#include "core/base/Result.h"
#include "core/storage/directory/FileCalls.h"

namespace dsmsg::storage {

/// An Io or DiskFull error with errno's text: "Cannot <action> <path>: <reason>".
Error systemError(const char* action, const QString& path, int errorNumber);

Result<void> syncDirectory(const QString& path);
/// Makes the directory and its missing parents, mode 0700, each one durable.
Result<void> createDirectory(const QString& path);
/// Replaces the file's contents so that after a crash there is the old file or the new one, nothing between.
Result<void> replaceFile(const QString& path, std::string_view contents);
/// Renames a file or directory over whatever has the name; durable after syncDirectory().
Result<void> renameFile(const QString& from, const QString& to);
/// Deletes a file, durably only after syncDirectory(). NotFound: there is no such file.
Result<void> removeFile(const QString& path);
/// A database with its -wal and -shm, as far as they are there.
Result<void> removeDatabase(const QString& path);
/// NotFound when there is no such file.
Result<QByteArray> readSmallFile(const QString& path, qint64 bytesMax);

// QFile::exists() and QDir report "missing" and "empty" after an I/O error, without permission, or without
// file descriptors. These functions return the error, so that a node does not take its data for lost.

/// Whether a file or directory of that name exists.
Result<bool> exists(const QString& path);
/// The names in the directory that have this prefix and suffix, sorted.
Result<QStringList> namesIn(const QString& directory, QLatin1String prefix = {}, QLatin1String suffix = {});

struct FileSize
{
    std::uint64_t length = 0;
    std::uint64_t room = 0; ///< allocated disk space, without holes
};
/// None: the file is missing, or the system cannot tell.
std::optional<FileSize> sizeOf(const QString& path);

/// An open file that closes itself. Its calls fail as those of the system do, with errno.
class Descriptor
{
public:
    Descriptor() = default;
    /// `flags` as for open(2). On failure, valid() is false and errno is set.
    Descriptor(const QString& path, int flags);
    ~Descriptor();
    Descriptor(Descriptor&& other) noexcept;
    Descriptor& operator=(Descriptor&& other) noexcept;

    int get() const { return file_; }
    bool valid() const { return file_ >= 0; }
    ssize_t read(char* to, std::size_t bytes, off_t at) const { return calls_->read(file_, to, bytes, at); }
    ssize_t write(const char* from, std::size_t bytes, off_t at) const
    {
        return calls_->write(file_, from, bytes, at);
    }
    /// Returns the number of bytes read, which is less than `bytes` only at the end of the file.
    ssize_t readAll(char* to, std::size_t bytes, off_t at) const;
    bool writeAll(std::string_view bytes, off_t at) const;
    int punch(off_t at, off_t bytes) const { return calls_->punch(file_, at, bytes); }
    int truncate(off_t bytes) const { return calls_->truncate(file_, bytes); }
    int sync() const { return calls_->sync(file_); }
    int lock() const { return calls_->lock(file_); }

private:
    std::shared_ptr<FileCalls> calls_;
    int file_ = -1;
};

} // namespace dsmsg::storage
