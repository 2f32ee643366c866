// SPDX-License-Identifier: GPL-3.0-or-later
//
// FileCalls that inject DiskFaults, for the files of a data directory that SQLite does not write. Only the
// entry files are large, and their writer counts them against a limit on growth.
#pragma once

#include <cerrno>
#include <memory>

#include <fcntl.h>

#include "core/storage/directory/FileCalls.h"
#include "core/storage/faults/DiskFaults.h"

namespace dsmsg::storage {

class FaultCalls final : public FileCalls
{
public:
    FaultCalls(std::shared_ptr<FileCalls> disk, std::shared_ptr<DiskFaults> faults)
        : disk_(std::move(disk))
        , faults_(std::move(faults))
    {
    }

    int open(const QByteArray& path, int flags) override
    {
        return (flags & O_CREAT) != 0 && faults_->dead() ? failed() : disk_->open(path, flags);
    }
    void close(int file) override { disk_->close(file); }
    ssize_t read(int file, char* to, std::size_t bytes, off_t at) override
    {
        return disk_->read(file, to, bytes, at);
    }
    ssize_t write(int file, const char* from, std::size_t bytes, off_t at) override
    {
        return faults_->dead() ? failed() : disk_->write(file, from, bytes, at);
    }
    int truncate(int file, off_t bytes) override
    {
        return faults_->dead() ? failed() : disk_->truncate(file, bytes);
    }
    int punch(int file, off_t at, off_t bytes) override
    {
        return faults_->dead() ? failed() : disk_->punch(file, at, bytes);
    }
    int sync(int file) override { return faults_->maySync() ? disk_->sync(file) : failed(); }
    int lock(int file) override { return disk_->lock(file); }
    int makeDirectory(const QByteArray& path) override
    {
        return faults_->dead() ? failed() : disk_->makeDirectory(path);
    }
    int rename(const QByteArray& from, const QByteArray& to) override
    {
        return faults_->dead() ? failed() : disk_->rename(from, to);
    }
    int remove(const QByteArray& path) override { return faults_->dead() ? failed() : disk_->remove(path); }
    int find(const QByteArray& path, struct stat& found) override { return disk_->find(path, found); }
    int list(const QByteArray& path, std::vector<std::string>& names) override
    {
        return disk_->list(path, names);
    }

private:
    static int failed()
    {
        errno = EIO;
        return -1;
    }

    const std::shared_ptr<FileCalls> disk_;
    const std::shared_ptr<DiskFaults> faults_;
};

} // namespace dsmsg::storage
