// SPDX-License-Identifier: GPL-3.0-or-later
//
// The file calls that reach a Disk without SQLite: for identity, mark, notes and the names of databases.
#pragma once

#include <map>

#include "app/sim/disk/Disk.h"
#include "core/storage/directory/FileCalls.h"

namespace dsmsg::testing {

class DiskCalls final : public storage::FileCalls
{
public:
    /// The directory at `path` is on `disk`, which outlives it.
    DiskCalls(Disk& disk, QByteArray path)
        : disk_(disk)
        , path_(std::move(path))
    {
    }

    int open(const QByteArray& path, int flags) override;
    void close(int file) override { open_.erase(file); }
    ssize_t read(int file, char* to, std::size_t bytes, off_t at) override;
    ssize_t write(int file, const char* from, std::size_t bytes, off_t at) override;
    int truncate(int file, off_t bytes) override;
    int punch(int file, off_t at, off_t bytes) override;
    int sync(int file) override;
    int lock(int) override { return 0; } ///< only one DiskMount uses the disk
    int makeDirectory(const QByteArray& path) override;
    int rename(const QByteArray& from, const QByteArray& to) override;
    int remove(const QByteArray& path) override;
    int find(const QByteArray& path, struct stat& found) override;
    int list(const QByteArray& path, std::vector<std::string>& names) override;

private:
    Disk& disk_;
    const QByteArray path_;
    std::map<int, Disk::File> open_; ///< null: the directory
    int last_ = 1 << 30;             ///< above any real descriptor
};

} // namespace dsmsg::testing
